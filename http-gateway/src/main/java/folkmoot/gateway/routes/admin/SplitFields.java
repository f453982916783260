package folkmoot.gateway.routes.admin;

import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.SplitSurvey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.SplitCall;
import folkmoot.protocol.split.Splits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/** Writes what the description of a keyspace says of its splits. */
final class SplitFields {
  private SplitFields() {}

  /**
   * Asks all replicas how far a running split is. One that does not answer in time is waited for.
   */
  static CompletionStage<SplitSurvey> survey(
      Keyspace keyspace, StoreClient store, Duration timeout) {
    SplitSurvey survey = new SplitSurvey(keyspace);
    if (keyspace.splits().running().isEmpty()) return CompletableFuture.completedFuture(survey);
    CompletableFuture<SplitSurvey> done = new CompletableFuture<>();
    Operation call = new SplitCall(keyspace.splits().runningNumber(), Optional.empty()).toCall();
    List<SplitSurvey.Copy> copies = survey.copies();
    AtomicInteger open = new AtomicInteger(copies.size());
    for (SplitSurvey.Copy copy : copies)
      store.submitAt(
          copy.group(),
          copy.nodeId(),
          call,
          timeout,
          answer -> {
            answer
                .clientReply()
                .flatMap(reply -> SplitCall.progress(reply, copy.replica()))
                .ifPresent(progress -> survey.add(copy, progress));
            if (open.decrementAndGet() == 0) done.complete(survey);
          });
    return done;
  }

  /** Without a survey, it writes only what the catalog knows. */
  static void write(Splits splits, Optional<SplitSurvey> survey, JsonWriter body) {
    if (!splits.formerPartitions().isEmpty())
      body.numbers("formerPartitions", splits.formerPartitions());
    splits.failure().ifPresent(failure -> body.field("splitFailure", failure.reason()));
    if (splits.running().isEmpty()) return;
    body.begin("split")
        .field("partitions", splits.running().get().partitions())
        .field("phase", splits.running().get().phase());
    survey.ifPresent(
        found -> body.field("percent", found.percent()).list("waitsFor", found.waitsFor()));
    body.end();
  }
}
