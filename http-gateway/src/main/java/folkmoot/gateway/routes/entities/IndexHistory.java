package folkmoot.gateway.routes.entities;

import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.StepList;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Finds out the {@link TypeHistory} of a type in a keyspace. Any thread may use it. */
final class IndexHistory {
  /** It takes two deployments to add an index and to remove it, which is far longer than this. */
  private static final long RECHECK_NANOS = Duration.ofSeconds(1).toNanos();

  private static final int MAX_TYPES = 4096;

  private record Subject(String group, String type) {}

  private record Known(boolean hadIndex, long nanos) {}

  private record KnownSteps(StepList steps, long nanos) {}

  private final RouteDependencies shared;
  private final Map<Subject, Known> known = new ConcurrentHashMap<>();

  private final Map<Subject, KnownSteps> knownSteps = new ConcurrentHashMap<>();

  IndexHistory(RouteDependencies shared) {
    this.shared = shared;
  }

  /** Returns the response of {@code then}, or the failure of the read. */
  CompletionStage<HttpResponse> respond(
      RequestInfo request,
      String group,
      String type,
      ReadLevel level,
      RequestOptions options,
      Function<TypeHistory, CompletionStage<HttpResponse>> then) {
    return steps(group, type, options)
        .thenCompose(steps ->
            withIndex(
                request,
                group,
                type,
                level,
                options,
                hadIndex -> then.apply(new TypeHistory(hadIndex, steps))));
  }

  /** Any copy knows them, since they are a deployment older than code that lacks one. */
  CompletionStage<StepList> steps(String group, String type, RequestOptions options) {
    Subject subject = new Subject(group, type);
    long now = System.nanoTime();
    KnownSteps last = knownSteps.get(subject);
    if (last != null && now - last.nanos() < RECHECK_NANOS)
      return CompletableFuture.completedFuture(last.steps());
    return shared
        .submitter()
        .submit(group, new Operation.Read(StepList.key(type), ReadLevel.EVENTUAL, 0), options)
        .thenApply(answer -> {
          StepList steps =
              answer.clientReply().orElse(null) instanceof ClientReply.Found found
                  ? StepList.decode(found.value())
                  : StepList.NONE;
          if (knownSteps.size() >= MAX_TYPES) knownSteps.clear();
          knownSteps.put(subject, new KnownSteps(steps, now));
          return steps;
        });
  }

  private CompletionStage<HttpResponse> withIndex(
      RequestInfo request,
      String group,
      String type,
      ReadLevel level,
      RequestOptions options,
      Function<Boolean, CompletionStage<HttpResponse>> then) {
    Subject subject = new Subject(group, type);
    long now = System.nanoTime();
    Known last = known.get(subject);
    if (last != null && (last.hadIndex() || now - last.nanos() < RECHECK_NANOS))
      return then.apply(last.hadIndex());
    // The list is older than each state that depends on it, so the own copy of a weak read has it.
    ReadLevel ofList = level == ReadLevel.STRONG ? level : ReadLevel.EVENTUAL;
    return shared
        .submitter()
        .submit(group, new Operation.Read(IndexKeys.list(type), ofList, 0), options)
        .thenCompose(answer -> {
          ClientReply reply = answer.clientReply().orElse(null);
          if (!(reply instanceof ClientReply.Found || reply instanceof ClientReply.Absent))
            return CompletableFuture.completedFuture(shared.answers().failure(request, answer));
          if (known.size() >= MAX_TYPES) known.clear();
          known.put(subject, new Known(reply instanceof ClientReply.Found, now));
          return then.apply(reply instanceof ClientReply.Found);
        });
  }
}
