package folkmoot.gateway.routes.common;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.LostLeader;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Polls;
import folkmoot.protocol.client.ReadLevel;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Tells whether the copy that serves a reader has lost its leader. Such a copy still answers, with
 * a state that gets older. Any thread may call it.
 */
public final class CutOff {
  static final String WARNING =
      "The copy that has answered has had no word of a leader for more than 3 s, so the answer may be old";

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final StoreClient store;
  private final Duration leaderWait;

  /** All watches of a group share one check, which counts for a second after its end. */
  private final Map<String, CompletableFuture<Boolean>> checks = new ConcurrentHashMap<>();

  public CutOff(StoreClient store, Duration leaderWait) {
    this.store = store;
    this.leaderWait = leaderWait;
  }

  /** Completes with true if this node gets no more changes of one of these groups. */
  public CompletableFuture<Boolean> ofAny(Collection<String> groups) {
    CompletableFuture<Boolean> any = CompletableFuture.completedFuture(false);
    for (String group : groups) any = any.thenCombine(of(group), Boolean::logicalOr);
    return any;
  }

  /**
   * A weak read that is marked as a poll leaves a group at rest. A refusal under load counts as no.
   */
  private CompletableFuture<Boolean> of(String group) {
    CompletableFuture<Boolean> check = new CompletableFuture<>();
    CompletableFuture<Boolean> running = checks.putIfAbsent(group, check);
    if (running != null) return running;
    Duration patience = store.timeout(leaderWait.compareTo(TIMEOUT) > 0 ? leaderWait : TIMEOUT);
    store.submit(
        group,
        new Operation.Read("-", ReadLevel.EVENTUAL, 0),
        RequestOptions.of(patience, true, Polls.TRACE),
        answer -> {
          CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run)
              .execute(() -> checks.remove(group));
          check.complete(isCutOff(answer));
        });
    return check;
  }

  private static boolean isCutOff(Answer answer) {
    ClientReply reply = answer.clientReply().orElse(null);
    if (reply instanceof ClientReply.Found found)
      return LostLeader.shows(found.served(), found.given());
    if (reply instanceof ClientReply.Absent absent)
      return LostLeader.shows(absent.served(), absent.given());
    return !(reply instanceof ClientReply.Overloaded || answer instanceof Answer.TooMany);
  }
}
