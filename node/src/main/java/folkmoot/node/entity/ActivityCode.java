package folkmoot.node.entity;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectReader;
import folkmoot.client.tracing.Tracing;
import folkmoot.entity.Activity;
import folkmoot.entity.ActivityRejected;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.EntityJson;
import folkmoot.entity.json.NewerJson;
import folkmoot.entity.json.TypeJson;
import folkmoot.gateway.outgoing.EntitySpans;
import folkmoot.node.time.Clock;
import folkmoot.protocol.ShortenedException;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.Receipt;
import folkmoot.workflow.run.Run;
import folkmoot.workflow.run.RunHost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the user's code of one activity on stored bytes. Any thread may use it. */
final class ActivityCode<I, R> {
  private static final Logger LOG = LoggerFactory.getLogger(ActivityCode.class);
  private static final long BETWEEN_STACK_TRACES_NANOS = Duration.ofSeconds(10).toNanos();

  private record Attempt(
      String idempotencyKey, String entityId, int number, Instant deadline, int typeVersion)
      implements Activity.Attempt {}

  private final ActivityWorker<I, R> worker;
  private final Clock clock;
  private final Tracing tracing;
  private final AtomicLong loggedPeriod = new AtomicLong(Long.MIN_VALUE);

  ActivityCode(ActivityWorker<I, R> worker, Clock clock, Tracing tracing) {
    this.worker = worker;
    this.clock = clock;
    this.tracing = tracing;
  }

  /**
   * Makes one attempt. An exception of the code becomes a failure or a rejection.
   *
   * @param type of the entity that has asked, whose mappers are used
   */
  CallResult run(EntityType<?, ?, ?> type, CallRequest request) {
    CallRequest.Origin origin = request.origin().orElseThrow();
    String name = "activity " + worker.activity().name();
    Tracing.Span span =
        EntitySpans.beginAttempt(tracing, Tracing.Kind.INTERNAL, name, request, Map.of());
    Runnable leave = span.enter();
    CallResult result;
    try {
      result = attempt(type, request, origin);
    } catch (RuntimeException | Error undescribable) {
      // Without a result, the attempt would keep its place for ever.
      result =
          new CallResult.Failed(
              CallResult.Cause.ERROR, "an exception that cannot describe itself", Duration.ZERO);
    }
    leave.run();
    EntitySpans.end(span, result);
    return result;
  }

  private CallResult attempt(
      EntityType<?, ?, ?> type, CallRequest request, CallRequest.Origin origin) {
    LogContext.enter(origin.type(), origin.id());
    try {
      Attempt attempt =
          new Attempt(
              request.idempotencyKey(),
              origin.id(),
              origin.attempt(),
              Instant.ofEpochMilli(origin.deadlineMillis()),
              origin.typeVersion());
      R result = worker.code().run(attempt, input(type, origin.typeVersion(), request.body()));
      return stored(type, result);
    } catch (Throwable failed) {
      boolean isWrapped =
          failed instanceof CompletionException || failed instanceof ExecutionException;
      if ((isWrapped ? failed.getCause() : failed) instanceof ActivityRejected rejected)
        return new CallResult.Rejected(
            EntityCode.brief(rejected.reason()),
            false,
            Receipt.REJECTED,
            Optional.of(withinLimit(rejected.getMessage())));
      long period = Math.floorDiv(clock.nanos(), BETWEEN_STACK_TRACES_NANOS);
      if (loggedPeriod.getAndSet(period) != period)
        LOG.warn(
            "the {} has thrown an exception", worker.activity(), ShortenedException.of(failed));
      return new CallResult.Failed(
          CallResult.Cause.ERROR, EntityCode.brief(EntityCode.describe(failed)), Duration.ZERO);
    } finally {
      LogContext.leave();
    }
  }

  private CallResult stored(EntityType<?, ?, ?> type, R result) {
    try {
      byte[] json =
          BoundedJson.writeFaithfully(
              result,
              worker.activity().resultClass(),
              EntityLimits.MESSAGE_BYTES,
              "The result of the " + worker.activity() + " for an entity",
              type);
      return new CallResult.Succeeded(Optional.of(new String(json, StandardCharsets.UTF_8)));
    } catch (LimitExceeded unfit) {
      if (!Run.isStateOf(type)) throw unfit;
      return new CallResult.Rejected(
          RunHost.UNUSABLE_RESULT,
          false,
          Receipt.REJECTED,
          Optional.of(withinLimit(unfit.getMessage())));
    }
  }

  private I input(EntityType<?, ?, ?> type, int version, byte[] json) throws IOException {
    try {
      ObjectReader reader = TypeJson.of(type).stored().reader();
      Class<I> input = worker.activity().inputClass();
      return version > type.version()
          ? NewerJson.whole(type, reader, input, json)
          : reader.readValue(json, input);
    } catch (JsonProcessingException unfit) {
      throw new LimitExceeded(
          "The input does not fit the " + worker.activity() + ": " + EntityJson.describe(unfit));
    }
  }

  /** A character has at most three bytes. */
  private static String withinLimit(String text) {
    return text.substring(0, Math.min(text.length(), EntityLimits.MESSAGE_BYTES / 3));
  }
}
