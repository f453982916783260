package folkmoot.client;

import folkmoot.entity.EntityType;
import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.Transport;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Lets the embedded node and the test kit make clients. It is no published API. */
public final class Clients {
  private Clients() {}

  public static FolkmootClient over(Transport transport, Duration timeout, ObjectMapper mapper) {
    return DefaultClient.of(transport, new Threads(Optional.empty()), timeout, mapper);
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

  /** Completes a future, as a callback of such a client, when its node is ready. */
  public static void awaitReady(FolkmootClient client, CompletableFuture<Void> ready) {
    ((DefaultClient) client).awaitReady(ready);
  }
}
