package folkmoot.gateway.hold;

import folkmoot.gateway.Answer;
import folkmoot.gateway.Gateway;
import folkmoot.gateway.client.FanOutBudget;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.hold.Branch;
import folkmoot.protocol.hold.DecisionRule;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldRef;
import folkmoot.protocol.hold.HoldReplies;
import folkmoot.protocol.hold.Rehearsal;
import folkmoot.protocol.hold.Shares;
import folkmoot.protocol.once.IdempotencyRule;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Coordinates one transaction across partitions, on the thread of the gateway. It holds the keys at
 * the home, which is the lowest partition in the order of {@link Ancestry}, then at the others, and
 * commits with one entry at the home. If it ends early, the leaders finish or abort what it has
 * begun.
 *
 * <p>A transaction waits for a key only while it holds none in a higher partition, so there is no
 * deadlock. The first attempt asks the others at once, and so must not wait there.
 */
final class CrossTransaction {
  private static final int FIRST_PATIENCE_MILLIS = 1000;
  private static final int MAX_PATIENCE_MILLIS = 8000;

  /** A commit that has no time would only leave its outcome unknown. */
  private static final Duration LEAST_FOR_COMMIT = Duration.ofMillis(200);

  /** A hold with less time would not wait in the queue, and could take the turn of another. */
  private static final Duration LEAST_FOR_WAIT = Duration.ofMillis(400);

  /** With less time left, a missing answer is reported as a held key. Neither is applied. */
  private static final Duration LAST_ASKS = Duration.ofSeconds(1);

  private final Coordinator coordinator;
  private final StoreClient store;
  private final Keyspace keyspace;
  private final Transaction whole;
  private final Shares shares;
  private final NavigableMap<Integer, Transaction> byPartition;
  private final WriteConcern concern;
  private final RequestOptions options;
  private final Consumer<Answer> caller;
  private final long beganNanos;
  private final SortedMap<Integer, Rehearsal> held;
  private SessionToken seen;
  private Optional<Answer> failure = Optional.empty();
  private int attempts;
  private int patienceMillis = FIRST_PATIENCE_MILLIS;
  private long heldBytes;
  private long firstHeldNanos;
  private boolean hasWaited;

  CrossTransaction(
      Coordinator coordinator,
      StoreClient store,
      Keyspace keyspace,
      Operation.Transact asked,
      OptionalInt partitionOfMarker,
      RequestOptions options,
      Consumer<Answer> caller) {
    this.coordinator = coordinator;
    this.store = store;
    this.keyspace = keyspace;
    this.shares = new Shares(asked.transaction(), keyspace::partitionOf, partitionOfMarker);
    this.whole = asked.transaction();
    Comparator<Integer> order = new Ancestry(keyspace).order(coordinator.splits().ancestors());
    this.held = new TreeMap<>(order);
    this.byPartition = new TreeMap<>(order);
    byPartition.putAll(shares.split());
    this.concern = asked.concern();
    this.options = options;
    this.caller = caller;
    this.beganNanos = coordinator.nanos();
    this.seen = options.token();
  }

  void start() {
    if (store.fanOut().tryEnter(byPartition.size()))
      store.gateway().tell(new Gateway.Run(this::attempt));
    else caller.accept(FanOutBudget.TOO_MANY);
  }

  private void attempt() {
    attempts++;
    holdAlone(byPartition.firstKey(), coordinator.nextNonce());
  }

  private void holdOthers() {
    if (failure.isPresent()) {
      abort();
    } else if (held.size() == byPartition.size()) {
      decide();
    } else if (attempts > 1 || byPartition.size() == 2) {
      holdAlone(byPartition.higherKey(held.lastKey()), coordinator.nextNonce());
    } else {
      Countdown all = new Countdown(byPartition.size() - 1, any -> holdOthers());
      for (int partition : byPartition.tailMap(held.firstKey(), false).keySet())
        hold(
            partition,
            coordinator.nextNonce(),
            false,
            answer -> {
              onHeld(partition, answer);
              all.count(true);
            });
    }
  }

  /** Waits for the keys of one partition. Its leader answers from time to time that it is alive. */
  private void holdAlone(int partition, long nonce) {
    // On a long link the last answer may come too late, although the time was spent on the keys.
    boolean isLastOfAWait = hasWaited && left().compareTo(LAST_ASKS) < 0;
    if (held.isEmpty()) {
      // The leader counts from its proposal, which on a long link is well before its answer.
      firstHeldNanos = coordinator.nanos();
    } else {
      String group = keyspace.groups().get(partition).id();
      coordinator
          .renewals()
          .begin(
              nonce,
              new HoldRenewals.Wait(group, coordinator.nanos(), holds(), firstHeldNanos),
              store);
    }
    hold(
        partition,
        nonce,
        true,
        answer -> {
          coordinator.renewals().end(nonce, answer.clientReply().isPresent());
          boolean mustWait =
              isConflict(answer, HoldReplies.KEY_HELD) || isConflict(answer, HoldReplies.ABORTED);
          if (mustWait && left().compareTo(LEAST_FOR_WAIT) >= 0) {
            hasWaited = true;
            holdAlone(partition, nonce);
            return;
          }
          boolean isHeld = mustWait || (isLastOfAWait && isUnknown(answer));
          onHeld(partition, isHeld ? refusal(HoldReplies.KEY_HELD_REASON) : answer);
          holdOthers();
        });
  }

  private void hold(int partition, long nonce, boolean isAskedAlone, Consumer<Answer> then) {
    boolean isHome = partition == byPartition.firstKey();
    HoldCommand hold =
        new HoldCommand.Hold(
            nonce,
            byPartition.get(partition),
            isHome ? Optional.empty() : Optional.of(holdAt(byPartition.firstKey())),
            store.self(),
            holdMillis(),
            coordinator.rules().hold().mayWait(isAskedAlone));
    submit(
        partition,
        new Operation.Holding(
            hold, concern, isAskedAlone ? Optional.of(ageMillis()) : Optional.empty()),
        options.withTimeout(left()).withToken(seen).withKey(isHome ? agedKey() : Optional.empty()),
        then);
  }

  /** The hold at the home must last until it is answered, and the others are, too. */
  private int holdMillis() {
    return (int)
        coordinator.roundTrips().forAttempts(Duration.ofMillis(patienceMillis), 2).toMillis();
  }

  private void onHeld(int partition, Answer answer) {
    // A hold that an unexpected marker has skipped does not succeed. Its answer is that of all.
    if (answer.clientReply().orElse(null) instanceof ClientReply.Ran ran
        && ran.succeeded()
        && ran.firstLeader().isEmpty()) {
      held.put(partition, HoldReplies.rehearsal(ran.results()));
      SessionToken told = ((Answer.Replied) answer).seen();
      seen = held.size() == 1 ? told : seen.and(told);
      long weight = FanOutBudget.weight(ran.results().get(0).value().length);
      if (store.fanOut().tryHold(weight)) heldBytes += weight;
      else failure = Optional.of(FanOutBudget.NO_ROOM);
    } else if (failure.isEmpty() || isConflict(failure.get(), HoldReplies.KEY_HELD)) {
      // Whatever becomes of a hold, no commit follows it.
      failure =
          Optional.of(isUnknown(answer) ? refusal("A partition has not answered in time") : answer);
    }
  }

  private void decide() {
    Outcome outcome = shares.join(held);
    Branch branch =
        switch (outcome.kind()) {
          case SUCCEEDED -> Branch.THEN;
          case OTHERWISE -> Branch.OTHERWISE;
          default -> Branch.ABORT;
        };
    List<HoldRef> holds = holds();
    HoldRef home = holds.get(0);
    List<HoldRef> others = holds.subList(1, holds.size());
    // The holds keep out every other attempt of this request, so the key needs no age here.
    Optional<IdempotencyKey> key =
        options.key().filter(any -> rule().storesAnswer()).map(sent -> sent.aged(Optional.empty()));
    SessionToken token = HoldRef.token(holds);
    byte[] stored =
        HoldReplies.encode(key.isPresent() ? StoredAnswer.of(outcome, token) : Outcome.nothing(0));
    submit(
        byPartition.firstKey(),
        new Operation.Holding(
            new HoldCommand.Decide(
                home.id(), branch, others, stored, coordinator.takeFinished(home.group())),
            concern),
        options
            .withTimeout(
                Collections.max(
                    List.of(left(), coordinator.roundTrips().forAttempts(LEAST_FOR_COMMIT, 1))))
            .withToken(token)
            .withKey(key),
        answer -> {
          if (!isOwnCommit(answer)) {
            onUncommitted(answer);
            return;
          }
          Answer.Replied replied = (Answer.Replied) answer;
          HoldResolver.end(
              store,
              others,
              branch,
              token,
              haveAllEnded -> {
                if (rule().mayForget(haveAllEnded)) coordinator.finished(home.group(), home.id());
              });
          end(StoredAnswer.first(outcome, replied.reply(), seen.and(replied.seen())));
        });
  }

  /**
   * A stored answer is that of another attempt, which has got the keys after this one lost them.
   */
  private static boolean isOwnCommit(Answer answer) {
    ClientReply reply = answer.clientReply().orElse(null);
    return reply instanceof ClientReply.Written
        || (reply instanceof ClientReply.Ran ran && ran.firstLeader().isEmpty())
        || (reply instanceof ClientReply.Undone undone && !undone.repeated());
  }

  private void onUncommitted(Answer answer) {
    failure = Optional.of(answer);
    if (rule().mayAbort(isUnknown(answer))) abort();
    else end(answer);
  }

  private void abort() {
    HoldResolver.end(store, holds(), Branch.ABORT, SessionToken.EMPTY, haveAllEnded -> {});
    Answer why = failure.orElseThrow();
    boolean wasTooSlow = isConflict(why, HoldReplies.ABORTED);
    if (!wasTooSlow && !isConflict(why, HoldReplies.KEY_HELD)) {
      end(
          options.key().isPresent()
              ? StoredAnswer.repeated(why, whole, coordinator.splits().ancestors())
              : why);
    } else if (left().compareTo(LEAST_FOR_COMMIT) < 0) {
      end(refusal(HoldReplies.KEY_HELD_REASON));
    } else {
      if (wasTooSlow) patienceMillis = Math.min(2 * patienceMillis, MAX_PATIENCE_MILLIS);
      held.clear();
      failure = Optional.empty();
      attempt();
    }
  }

  private void end(Answer answer) {
    store.fanOut().release(heldBytes);
    store.fanOut().leave(byPartition.size());
    caller.accept(answer);
  }

  private void submit(
      int partition, Operation.Holding step, RequestOptions how, Consumer<Answer> then) {
    Keyspace.Group group = keyspace.groups().get(partition);
    Operation.Write write = (Operation.Write) StoreClient.fitted(step, group);
    store.submit(
        group.id(),
        write.concern().mayBeProvisional() ? write.awaiting(new WriteConcern.Majority()) : write,
        how,
        then);
  }

  /** Returns the holds so far, with that of the home first. */
  private List<HoldRef> holds() {
    return held.keySet().stream().map(this::holdAt).toList();
  }

  private HoldRef holdAt(int partition) {
    return new HoldRef(keyspace.groups().get(partition).id(), held.get(partition).id());
  }

  private DecisionRule rule() {
    return coordinator.rules().decision();
  }

  private Duration left() {
    Duration left = options.timeout().minusNanos(coordinator.nanos() - beganNanos);
    return left.isNegative() ? Duration.ZERO : left;
  }

  private long waitedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(coordinator.nanos() - beganNanos);
  }

  /** The earlier attempts of the client count, too. */
  private long ageMillis() {
    return waitedMillis() + options.key().flatMap(IdempotencyKey::ageMillis).orElse(0L);
  }

  private Optional<IdempotencyKey> agedKey() {
    return options
        .key()
        .map(sent -> sent.aged(IdempotencyRule.strict().age(sent.ageMillis(), waitedMillis())));
  }

  private Answer refusal(String reason) {
    return new Answer.CannotServe(
        reason, new ClientReply.Served(store.self(), Role.LEARNER, Optional.empty()));
  }

  private static boolean isUnknown(Answer answer) {
    ClientReply reply = answer.clientReply().orElse(null);
    return answer instanceof Answer.Timeout
        || reply instanceof ClientReply.Unknown
        || reply instanceof ClientReply.SessionLost;
  }

  private static boolean isConflict(Answer answer, String code) {
    return answer.clientReply().orElse(null) instanceof ClientReply.Conflict conflict
        && conflict.code().equals(code);
  }
}
