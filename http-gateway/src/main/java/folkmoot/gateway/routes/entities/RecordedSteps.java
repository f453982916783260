package folkmoot.gateway.routes.entities;

import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.entity.StepList;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Reads the migrations that a partition has recorded for a type. Any thread may use it. */
final class RecordedSteps {
  /** It takes two deployments to add a migration and to lose it, which is far longer than this. */
  private static final long RECHECK_NANOS = Duration.ofSeconds(1).toNanos();

  private static final int MAX_TYPES = 4096;

  private record Subject(String group, String type) {}

  private record Known(StepList steps, long nanos) {}

  private final RouteDependencies shared;
  private final Map<Subject, Known> known = new ConcurrentHashMap<>();

  RecordedSteps(RouteDependencies shared) {
    this.shared = shared;
  }

  /** Any copy knows them, since they are a deployment older than code that lacks one. */
  CompletionStage<StepList> of(String group, String type, RequestOptions options) {
    Subject subject = new Subject(group, type);
    long now = System.nanoTime();
    Known last = known.get(subject);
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
          if (known.size() >= MAX_TYPES) known.clear();
          known.put(subject, new Known(steps, now));
          return steps;
        });
  }
}
