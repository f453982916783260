package folkmoot.node.simulation;

import folkmoot.client.transport.AttemptResult;
import folkmoot.client.transport.CallStamps;
import folkmoot.client.transport.CallState.Next;
import folkmoot.client.transport.Repeat;
import folkmoot.client.transport.RetryRule;
import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RangeDeletion;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedConnections;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.lock.GrantRule;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.lock.QueueRule;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.LateCallRule;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaStore;
import folkmoot.protocol.stream.ErasureRule;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.stream.StreamRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Brings a late attempt to calls that need more than an idempotency key. Each story ends with a key
 * that this attempt must not have changed.
 */
public final class LateServiceCalls implements AutoCloseable {
  public record Rules(LateCallRule calls, GrantRule grants, RetryRule client) {
    static final Rules STANDARD =
        new Rules(LateCallRule.STANDARD, GrantRule.STANDARD, RetryRule.STANDARD);
  }

  enum Story {
    SAGA_THAT_IS_FORGOTTEN,
    ERASURE_OF_A_NEW_STREAM,
    APPEND_TO_A_NEW_STREAM,
    RANGE_THAT_WAS_EMPTY,
    RANGE_WITH_A_LOST_PARTITION,
    LOCK_THAT_WAS_RELEASED,
    LOCK_THAT_WAS_REFUSED,
    LOCK_WHOSE_RECEIPT_HAS_EXPIRED,
    RETRY_OF_A_FORGOTTEN_KEY;

    /** Returns the violations. */
    List<String> run(long seed, Rules rules) {
      try (LateServiceCalls script = new LateServiceCalls(seed, rules)) {
        switch (this) {
          case SAGA_THAT_IS_FORGOTTEN -> script.startSagaAgain();
          case ERASURE_OF_A_NEW_STREAM -> script.eraseAgain();
          case APPEND_TO_A_NEW_STREAM -> script.appendAgain();
          case RANGE_THAT_WAS_EMPTY -> script.deleteEmptyRangeAgain();
          case RANGE_WITH_A_LOST_PARTITION -> script.deleteRangeWithoutRoom();
          case LOCK_THAT_WAS_RELEASED -> script.lockAgain(Duration.ZERO);
          case LOCK_THAT_WAS_REFUSED -> script.lockAfterRefusal();
          case LOCK_WHOSE_RECEIPT_HAS_EXPIRED -> script.lockAgain(GrantRule.KEPT);
          case RETRY_OF_A_FORGOTTEN_KEY -> script.retryForgottenKey();
        }
        return script.world.findings().violations();
      }
    }
  }

  private static final String NAME = "a";
  private static final byte[] VALUE = {'1'};
  private static final Digest KEY = new Digest(1, 1);
  private static final RequestOptions OPTIONS = RequestOptions.of(Duration.ofSeconds(1));

  private final Rules rules;
  private final Machines.World world;
  private final EntityNodes nodes;
  private final StoreClient store;
  private final Keyspace keyspace;
  private final long stamp;

  private LateServiceCalls(long seed, Rules rules) {
    this.rules = rules;
    world = Machines.World.of(seed, Optional.empty());
    nodes =
        new EntityNodes(
            world,
            new Machines.Settings(3, 0, 0, SimulatedConnections.Kind.PROMPT),
            new EntityNodes.Parts(
                "raft", 2, List.of(), new TreeMap<>(), 100, EntityRules.STANDARD, false));
    nodes.startAll();
    pass(3000);
    store = nodes.cluster.running(nodes.cluster.members().get(0)).actors.client;
    keyspace = nodes.keyspace().orElseThrow();
    stamp = 1000 * (nodes.wallMillis() - 100);
  }

  private void startSagaAgain() {
    Saga saga = Saga.begin(new Saga.Header(NAME, NAME, KEY, 1, 0, 1));
    Transaction start = once(SagaStore.STANDARD.create(saga, List.of()), SagaStore.KEPT);
    succeed(start);
    // The record of a finished saga lives for so long.
    succeed(steps(new Step.Extend(SagaStore.SAGAS + NAME, SagaStore.KEPT.toMillis())));
    skip(SagaStore.KEPT);
    expectNoChange(SagaStore.SAGAS + NAME, () -> write(start));
  }

  private void eraseAgain() {
    Transaction erasure = once(ErasureRule.STANDARD.begin(NAME), ErasureRule.QUARANTINE);
    erase(erasure);
    succeed(firstAppend());
    expectNoChange(StreamKeys.version(NAME), () -> write(erasure));
  }

  private void appendAgain() {
    Transaction append = once(firstAppend(), ErasureRule.QUARANTINE);
    succeed(append);
    erase(ErasureRule.STANDARD.begin(NAME));
    expectNoChange(StreamKeys.version(NAME), () -> write(append));
  }

  private static Transaction firstAppend() {
    return StreamRule.STANDARD.append(NAME, Optional.of(0L), List.of(VALUE));
  }

  private void erase(Transaction begin) {
    succeed(begin);
    succeed(ErasureRule.STANDARD.end(NAME));
    skip(ErasureRule.QUARANTINE);
  }

  private void deleteEmptyRangeAgain() {
    deleteRange(retry());
    succeed(steps(new Step.Put(NAME, VALUE)));
    expectNoChange(NAME, () -> deleteRange(firstAttempt()));
  }

  /** The gateway has no room for the page of the first partition, but for that of the second. */
  private void deleteRangeWithoutRoom() {
    // A small page needs no room.
    List<Step> large =
        IntStream.range(0, 40)
            .<Step>mapToObj(key -> new Step.Put(NAME + "x".repeat(500) + key, VALUE))
            .toList();
    succeed(new Transaction(List.of(), large, List.of(), 0));
    requireSuccess(submit(1, steps(new Step.Put(NAME, VALUE)), OPTIONS));
    store.fanOut().tryHold(Integer.MAX_VALUE);
    RangeDeletion.Result partial = deleteRange(retry());
    store.fanOut().release(Integer.MAX_VALUE);
    // A client repeats the call until it hears that something is deleted, or that nothing failed.
    if (partial.deleted() == 0 && partial.failure().isPresent()) deleteRange(retry());
    succeed(steps(new Step.Put(NAME, VALUE)));
    expectNoChange(NAME, () -> deleteRange(firstAttempt()));
  }

  private RangeDeletion.Result deleteRange(RequestOptions attempt) {
    List<RangeDeletion.Result> results = new ArrayList<>();
    new RangeDeletion(rules.calls(), store, new WriteConcern.Majority(), attempt, results::add)
        .start(keyspace, NAME, ScanRange.Bounds.NONE);
    pass(2500);
    return results.get(0);
  }

  private void lockAgain(Duration later) {
    succeed(acquire());
    succeed(QueueRule.STANDARD.force(NAME));
    skip(later);
    expectNoChange(LockRule.key(NAME), () -> write(acquire()));
  }

  private void lockAfterRefusal() {
    succeed(QueueRule.STANDARD.acquireAlone(NAME, VALUE, 60_000));
    write(acquire());
    succeed(rules.grants().end(NAME, new GrantRule.StampedCall(KEY, stamp)));
    succeed(QueueRule.STANDARD.force(NAME));
    expectNoChange(LockRule.key(NAME), () -> write(acquire()));
  }

  private Transaction acquire() {
    return rules
        .grants()
        .once(
            QueueRule.STANDARD.acquireAlone(NAME, VALUE, 60_000),
            new GrantRule.StampedCall(KEY, stamp));
  }

  /** The answer to the first attempt is lost, and the client tries again a day later. */
  private void retryForgottenKey() {
    nodes.cluster.retries = rules.client();
    CallStamps stamps = new CallStamps(() -> 1000 * nodes.wallMillis(), world.time()::nowNanos);
    SimulatedCall call =
        new SimulatedCall(nodes.cluster, Repeat.WITH_KEY, NAME, Optional.of(stamps), () -> "");
    Transaction increment = steps(new Step.Increment(NAME, 1));
    Supplier<Answer> attempt =
        () -> submit(0, increment, keyed(Optional.empty(), call.stamp().orElseThrow()));
    requireSuccess(attempt.get());
    call.after(AttemptResult.NO_ANSWER);
    skip(Duration.ofDays(1));
    // A new key drops those that have expired.
    IdempotencyKey other = new IdempotencyKey(new Digest(2, 2), KEY);
    submit(0, steps(new Step.Get(NAME)), OPTIONS.withKey(Optional.of(other)));
    expectNoChange(
        NAME,
        () -> {
          AttemptResult refusal = SimulatedCall.resultOf(attempt.get());
          if (!refusal.refusesStamp()) throw new AssertionError("The stamp is taken: " + refusal);
          if (call.after(refusal) != Next.UNKNOWN) requireSuccess(attempt.get());
        });
  }

  private Transaction once(Transaction transaction, Duration kept) {
    return rules.calls().once(transaction, Optional.of(stamp), kept);
  }

  private RequestOptions firstAttempt() {
    return keyed(Optional.empty(), stamp);
  }

  private RequestOptions retry() {
    return keyed(Optional.of(1L), stamp);
  }

  private static RequestOptions keyed(Optional<Long> ageMillis, long stamp) {
    return OPTIONS.withKey(
        Optional.of(new IdempotencyKey(KEY, KEY, ageMillis, Optional.of(stamp))));
  }

  private static Transaction steps(Step step) {
    return new Transaction(List.of(), List.of(step), List.of(), 100);
  }

  private void expectNoChange(String key, Runnable lateAttempt) {
    long before = version(key);
    lateAttempt.run();
    world.findings().check(version(key) == before, "once: a late attempt has changed %s", key);
  }

  /** Returns 0 for a key that is absent. */
  private long version(String key) {
    return requireSuccess(write(steps(new Step.Get(key)))).results().get(0).version();
  }

  private void succeed(Transaction transaction) {
    requireSuccess(write(transaction));
  }

  /** A story that does not reach its case must not count as a find. */
  private static ClientReply.Ran requireSuccess(Answer answer) {
    if (answer.clientReply().orElse(null) instanceof ClientReply.Ran ran && ran.succeeded())
      return ran;
    throw new AssertionError("A step of the story has failed: " + answer);
  }

  private Answer write(Transaction transaction) {
    return submit(0, transaction, OPTIONS);
  }

  private Answer submit(int partition, Transaction transaction, RequestOptions options) {
    List<Answer> answers = new ArrayList<>();
    store.submit(
        keyspace.groups().get(partition).id(),
        ServiceClient.write(transaction),
        options,
        answers::add);
    pass(1200);
    return answers.get(0);
  }

  private void skip(Duration time) {
    nodes.cluster.members().forEach(machine -> machine.pass(time.toMillis()));
    pass(1000);
  }

  private void pass(int millis) {
    world.time().runUntil(world.time().nowNanos() + millis * 1_000_000L, () -> true);
  }

  @Override
  public void close() {
    nodes.cluster.close();
  }
}
