package folkmoot.gateway.hold;

import folkmoot.gateway.Answer;
import folkmoot.gateway.Gateway;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.hold.CutRule;
import folkmoot.protocol.hold.Decision;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.hold.HoldRef;
import folkmoot.protocol.hold.HoldReplies;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Opens snapshots of one instant in all partitions of a keyspace, on the thread of the gateway. It
 * freezes them all, and then thaws each with the shares that were decided by then.
 */
public final class Cut {
  private static final int LAST_LIMIT_MILLIS = 4000;
  private static final Answer NO_SNAPSHOT =
      new Answer.Replied(new ClientReply.Overloaded(0, "exports", 1000));

  /** Tells what has become of a cut. */
  public sealed interface Result {}

  /** The snapshots are open. Writes have waited for so long at most. */
  public record Taken(CutId id, long pausedMillis) implements Result {}

  /** There is no cut, and no key has changed. */
  public record Failed(Answer why) implements Result {}

  /**
   * Tells how a cut without snapshots has ended. It has the thaw of each partition, or none if it
   * has failed.
   */
  public record Thaws(List<ClientReply.Written> replies, Duration pause) {}

  private final StoreClient store;
  private final Keyspace keyspace;
  private final Duration timeout;
  private final Consumer<Result> caller;
  private final long beganNanos;
  private int limitMillis;
  private Optional<Consumer<Thaws>> archiver = Optional.empty();

  public Cut(StoreClient store, Keyspace keyspace, Duration timeout, Consumer<Result> caller) {
    this.store = store;
    this.keyspace = keyspace;
    this.timeout = timeout;
    this.caller = caller;
    this.beganNanos = store.coordinator().nanos();
    this.limitMillis = store.coordinator().rules().cut().firstLimitMillis();
  }

  /**
   * Makes one attempt at a cut that only marks the logs. It calls back on the thread of the
   * gateway.
   *
   * @param limit for the pause of the writes, without the round trips
   */
  public static void withoutSnapshots(
      StoreClient store,
      Keyspace keyspace,
      Duration timeout,
      Duration limit,
      Consumer<Thaws> then) {
    Cut cut =
        new Cut(
            store, keyspace, timeout, failed -> then.accept(new Thaws(List.of(), Duration.ZERO)));
    cut.archiver = Optional.of(then);
    cut.limitMillis = (int) limit.toMillis();
    cut.start();
  }

  /** Calls back once, on the thread of the gateway. */
  public void start() {
    store.gateway().tell(new Gateway.Run(() -> new Attempt().probe()));
  }

  private Duration left() {
    Duration left = timeout.minusNanos(store.coordinator().nanos() - beganNanos);
    return left.isNegative() ? Duration.ZERO : left;
  }

  private final class Attempt {
    private final List<Keyspace.Group> groups = keyspace.groups();
    private final long snapshot = store.coordinator().nextNonce();
    private final CutRule rule = store.coordinator().rules().cut();

    /** A freeze must last until all are answered, and its thaw has arrived. */
    private final Duration limit =
        store.coordinator().roundTrips().forAttempts(Duration.ofMillis(limitMillis), 2);

    private final RequestOptions whileFrozen = RequestOptions.of(limit);

    /** The freezes that no thaw has been sent for, by partition. */
    private final SortedMap<Integer, HoldId> freezes = new TreeMap<>();

    private final Map<String, List<HoldCommand.EndHold>> decided = new HashMap<>();
    private final Map<String, SessionToken> decidedAfter = new HashMap<>();
    private final List<Long> indices = new ArrayList<>(Collections.nCopies(groups.size(), 0L));
    private final SortedMap<Integer, ClientReply.Written> thaws = new TreeMap<>();
    private final Countdown ended = new Countdown(groups.size(), this::onEnded);
    private Optional<Answer> failure = Optional.empty();
    private int frozen;
    private long frozenNanos;

    void probe() {
      Countdown all =
          new Countdown(
              groups.size(),
              canAllCommit -> {
                if (canAllCommit) freeze();
                else fail();
              });
      for (Keyspace.Group group : groups)
        store.submit(
            group.id(),
            new HoldCommand.Probe(limitMillis == rule.firstLimitMillis() && archiver.isEmpty()),
            RequestOptions.of(left()),
            answer -> all.count(written(answer).isPresent()));
    }

    private void freeze() {
      frozenNanos = store.coordinator().nanos();
      for (int next = 0; next < groups.size(); next++) {
        int partition = next;
        store.submit(
            groups.get(partition).id(),
            new HoldCommand.Freeze(snapshot, (int) limit.toMillis()),
            whileFrozen,
            answer -> onFrozen(partition, answer));
      }
    }

    private void onFrozen(int partition, Answer answer) {
      if (answer.clientReply().orElse(null) instanceof ClientReply.Ran ran) {
        HoldReplies.Frozen told = HoldReplies.frozen(ran.results());
        freezes.put(partition, told.id());
        frozen++;
        if (rule.includesDecided())
          told.decisions().forEach(decision -> note(groups.get(partition).id(), decision));
      } else {
        failure = failure.or(() -> Optional.of(answer));
        ended.count(false);
      }
      if (failure.isEmpty() && !rule.mayThaw(frozen, groups.size())) return;
      freezes.forEach(this::thaw);
      freezes.clear();
    }

    private void note(String home, Decision decision) {
      SessionToken token = decision.token(home);
      for (HoldRef hold : decision.others()) {
        decided
            .computeIfAbsent(hold.group(), first -> new ArrayList<>())
            .add(new HoldCommand.EndHold(hold.id(), decision.branch()));
        decidedAfter.merge(hold.group(), token, SessionToken::and);
      }
    }

    private void thaw(int partition, HoldId freeze) {
      String group = groups.get(partition).id();
      store.submit(
          group,
          failure.isPresent()
              ? HoldCommand.Thaw.withoutCut(freeze)
              : new HoldCommand.Thaw(
                  freeze,
                  decided.getOrDefault(group, List.of()),
                  Optional.of(snapshot).filter(id -> archiver.isEmpty())),
          whileFrozen.withToken(
              decidedAfter.getOrDefault(group, SessionToken.EMPTY).without(group)),
          answer -> {
            written(answer).ifPresent(done -> thaws.put(partition, done));
            ended.count(failure.isEmpty());
          });
    }

    /** Returns the reply of a command that is done, and else notes the failure. */
    private Optional<ClientReply.Written> written(Answer answer) {
      if (answer.clientReply().orElse(null) instanceof ClientReply.Written done)
        return Optional.of(done);
      failure = failure.or(() -> Optional.of(answer));
      return Optional.empty();
    }

    private void onEnded(boolean isWhole) {
      Duration pause = Duration.ofNanos(store.coordinator().nanos() - frozenNanos);
      if (archiver.isPresent()) {
        archiver.get().accept(new Thaws(isWhole ? List.copyOf(thaws.values()) : List.of(), pause));
        return;
      }
      thaws.forEach((partition, done) -> indices.set(partition, done.version()));
      CutId id = new CutId(groups.get(0).id(), snapshot, List.copyOf(indices));
      if (!isWhole) {
        id.close(store, keyspace, whileFrozen.timeout(), this::tryAgain);
        return;
      }
      // No write waits any more, so slow copies get all the time that is left.
      id.renew(
          store,
          keyspace,
          Collections.max(List.of(left(), whileFrozen.timeout())),
          renewal -> {
            boolean isOpen = renewal.isOpen();
            if (!isOpen) id.close(store, keyspace, whileFrozen.timeout(), () -> {});
            caller.accept(
                isOpen
                    ? new Taken(id, pause.toMillis())
                    : new Failed(renewal.refusal().orElse(NO_SNAPSHOT)));
          });
    }

    private void tryAgain() {
      limitMillis *= 2;
      if (limitMillis > LAST_LIMIT_MILLIS || left().isZero() || isRefused()) fail();
      else new Attempt().probe();
    }

    private boolean isRefused() {
      return failure.orElseThrow().clientReply().orElse(null) instanceof ClientReply.Overloaded;
    }

    /** A step whose outcome is unknown changes no key either, and a freeze ends by itself. */
    private void fail() {
      Answer why = failure.orElseThrow();
      boolean isClear =
          isRefused() || !(why instanceof Answer.Timeout || why instanceof Answer.Replied);
      caller.accept(
          new Failed(
              isClear
                  ? why
                  : new Answer.CannotServe(
                      "There is no cut, because not all partitions have answered in time",
                      new ClientReply.Served(store.self(), Role.LEARNER, Optional.empty()))));
    }
  }
}
