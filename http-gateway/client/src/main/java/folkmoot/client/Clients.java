package folkmoot.client;

import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.RetryRule;
import folkmoot.client.transport.Transport;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityRef;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Lets the embedded node and the test kit make clients. It is no published API. */
public final class Clients {
  private Clients() {}

  public static FolkmootClient over(Transport transport, Duration timeout, ObjectMapper mapper) {
    return DefaultClient.of(transport, new Threads(Optional.empty()), timeout, mapper);
  }

  /** Throws an {@link IllegalStateException} if Jackson is too old for the client. */
  public static void requireJackson() {
    requireJackson(JacksonVersion.LEAST_MINOR);
  }

  /** Throws an {@link IllegalStateException} if the class path has an older Jackson 2. */
  public static void requireJackson(int leastMinor) {
    JacksonVersion.require(leastMinor);
  }

  /** Returns the exception of a call that has ended with this answer. */
  public static FolkmootException failure(Response answer) {
    FolkmootException failure = FolkmootException.of(answer);
    return answer.status() == 504 ? failure.withUnknownOutcome() : failure;
  }

  /** Returns the body of a command, or throws as its call would fail. */
  public static String command(EntityType<?, ?, ?> type, Object command) {
    return EntityValues.command(type, command);
  }

  /** Throws as a call with this idempotency key would fail before it is sent. */
  public static void checkIdempotencyKey(String key) {
    Text.header(RetryRule.KEY_HEADER, key);
  }

  /** Reads the answer to a command that has been applied. */
  public static <R> R reply(EntityType<?, ?, R> type, Response answer) {
    try {
      return EntityValues.reply(type, Fields.of(answer.body()));
    } catch (FolkmootException unreadable) {
      throw unreadable.withUnknownOutcome();
    }
  }

  /** Reads the answer that has the state of an entity. */
  public static <S> S state(EntityType<?, S, ?> type, Response answer) {
    return EntityValues.state(type, Fields.of(answer.body()));
  }

  /** Reads the answer that has a page of entities. */
  public static <S> VersionedPage<S> entities(EntityType<?, S, ?> type, Response answer) {
    Fields page = EntityValues.checkedPage(type, Fields.of(answer.body()));
    return new VersionedPage<>(
        page.objects("entities").stream()
            .map(item -> EntityValues.versioned(type, item, ""))
            .toList(),
        Optional.of(page.text("cursor")).filter(cursor -> !cursor.isEmpty()));
  }

  /** Returns the parameters with which a range is scanned. */
  public static Map<String, String> parameters(Range range) {
    return range.parameters();
  }

  /** Reads the answer that has a page of events, of an entity or of a feed. */
  public static List<EntityEvent> events(EntityType<?, ?, ?> type, Response answer) {
    return ReceivedEvent.allOf(type, Fields.of(answer.body()));
  }

  /**
   * Waits for a state of an entity that has no watch, by reading it again and again.
   *
   * @param later runs each further read after a pause
   */
  public static <S> CompletableFuture<S> poll(
      EntityRef<?, S, ?> entity,
      Predicate<? super S> condition,
      Duration timeout,
      Executor later,
      LongSupplier nanos) {
    CompletableFuture<S> result = new CompletableFuture<>();
    long began = nanos.getAsLong();
    new Runnable() {
      @Override
      public void run() {
        var _ =
            entity.state().thenApply(state -> state.filter(condition)).whenComplete(this::onRead);
      }

      private void onRead(Optional<S> state, Throwable failure) {
        if (failure != null) result.completeExceptionally(Calls.cause(failure));
        else if (state.isPresent()) result.complete(state.get());
        else if (Duration.ofNanos(nanos.getAsLong() - began).compareTo(timeout) >= 0)
          result.completeExceptionally(StateWait.timedOut(timeout));
        else if (!result.isDone()) later.execute(this);
      }
    }.run();
    return result;
  }

  /** Returns a view of a client for calls that are not the user's work. */
  public static FolkmootClient withoutSpans(FolkmootClient client) {
    return client instanceof DefaultClient own ? own.withoutSpans() : client;
  }

  /** Completes a future, as a callback of such a client, when its node is ready. */
  public static void awaitReady(FolkmootClient client, CompletableFuture<Void> ready) {
    ((DefaultClient) client).awaitReady(ready);
  }
}
