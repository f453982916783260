package folkmoot.gateway.routes.data;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WatchReply;
import folkmoot.protocol.client.WatchRequest;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.entity.KeyKind;
import folkmoot.protocol.watch.Position;
import folkmoot.protocol.watch.WatchId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Keeps one watch of a type of entities from the changes before its last finished erasure. It reads
 * nearby copies, as the watch does, and so needs no majority.
 */
public final class ErasedHistory implements WatchRoute.Check {
  private static final long RECHECK_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * No log grows so much in a quarantine. A new base of versions adds more: it counts microseconds,
   * and moves the history and the key, but not the version that the key has as its value.
   */
  private static final long REBASED = 300_000_000;

  /** The position is empty if the partition has not answered. */
  private record Start(CompletionStage<Optional<Position>> position, long readNanos) {}

  private final StoreCalls store;
  private final Keyspace keyspace;
  private final String key;
  private final Duration timeout;
  private final Map<String, Start> known = new ConcurrentHashMap<>();

  public ErasedHistory(StoreCalls store, Keyspace keyspace, String type, Duration timeout) {
    this.store = store;
    this.keyspace = keyspace;
    this.key = EventKeys.historyStart(type);
    this.timeout = timeout;
  }

  /** Returns a reply of the watch, or the refusal or the end that replaces it. */
  @Override
  public CompletionStage<WatchReply> apply(WatchReply reply) {
    if (reply instanceof WatchReply.Events batch) return checkOpen(batch);
    if (reply instanceof WatchReply.LetGo gone)
      return raised(gone.rest()).thenApply(rest -> new WatchReply.LetGo(rest.orElse(gone.rest())));
    if (!(reply instanceof WatchReply.Opened opened))
      return CompletableFuture.completedFuture(reply);
    return raised(opened.seen())
        .thenApply(rest -> {
          if (rest.equals(Optional.of(opened.seen()))) return reply;
          opened.watch().tell(new WatchRequest.Close());
          return rest.isPresent()
              ? new WatchReply.LetGo(rest.get())
              : new WatchReply.Unavailable("The nodes that keep the data do not answer");
        });
  }

  /**
   * A slow client may fall behind the start. Its watch goes on if the read fails, as in a split.
   */
  private CompletionStage<WatchReply> checkOpen(WatchReply.Events batch) {
    WatchReply.Told first = batch.events().get(0);
    Position at = first.event().position();
    String group = keyspace.groupOf(KeyKind.RECORD.rest(first.event().key())).id();
    Function<Position, WatchReply> end =
        start ->
            new WatchReply.Ended(
                WatchReply.Reason.LET_GO, first.id(), first.id().with(group, start));
    return start(group).thenApply(start -> start.filter(at::isBefore).map(end).orElse(batch));
  }

  /** Returns the first id from this one on that is in no partition before the start. */
  private CompletionStage<Optional<WatchId>> raised(WatchId seen) {
    CompletionStage<Optional<WatchId>> all = CompletableFuture.completedFuture(Optional.of(seen));
    for (String group : seen.groups().keySet()) {
      Position own = seen.groups().get(group);
      all =
          all.thenCombine(
              start(group),
              (id, start) ->
                  id.flatMap(rest -> start.map(at -> rest.with(group, at.orLater(own)))));
    }
    return all;
  }

  private CompletionStage<Optional<Position>> start(String group) {
    Start last = known.get(group);
    long now = System.nanoTime();
    if (last != null && now - last.readNanos < RECHECK_NANOS) return last.position;
    Operation read = new Operation.Read(key, ReadLevel.EVENTUAL, 0);
    CompletionStage<Optional<Position>> position =
        store.submit(group, read, RequestOptions.of(timeout)).thenApply(ErasedHistory::position);
    known.put(group, new Start(position, now));
    return position;
  }

  private static Optional<Position> position(Answer answer) {
    ClientReply reply = answer.clientReply().orElse(null);
    if (!(reply instanceof ClientReply.Found found))
      return Optional.of(Position.START).filter(any -> reply instanceof ClientReply.Absent);
    long erased = Counters.decode(found.value());
    boolean isValid = erased > 0 && erased <= found.version() && found.version() - erased < REBASED;
    return Optional.of(new Position(isValid ? erased : found.version(), 0));
  }
}
