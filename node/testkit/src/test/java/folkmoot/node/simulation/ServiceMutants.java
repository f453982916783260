package folkmoot.node.simulation;

import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ExpiryRule;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.lock.TokenBase;
import folkmoot.protocol.saga.Attempts;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaRule;
import folkmoot.protocol.saga.SagaStep;
import folkmoot.protocol.saga.SagaStore;
import folkmoot.protocol.saga.StepMarkerRule;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.stream.StreamRule;
import folkmoot.protocol.stream.SubscriptionRule;
import folkmoot.protocol.watch.ChangeEvent;
import folkmoot.protocol.watch.Position;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Mistakes in sagas, locks and streams. */
final class ServiceMutants {
  private ServiceMutants() {}

  static Map<String, Object> all() {
    Map<String, Object> all = new LinkedHashMap<>();
    sagas(all);
    locks(all);
    streams(all);
    return all;
  }

  private static Transaction unconditional(Transaction sound) {
    return new Transaction(List.of(), sound.then(), sound.otherwise(), sound.mostResultBytes());
  }

  private static void sagas(Map<String, Object> all) {
    all.put(
        "the failed step is not compensated",
        new SagaRule() {
          @Override
          public int firstToCompensate(int failedStep) {
            return failedStep - 1;
          }
        });
    all.put(
        "a last step without a compensation counts as undone",
        new SagaRule() {
          @Override
          public boolean isDecisive(Saga saga, SagaStep step) {
            return false;
          }
        });
    all.put(
        "an unknown outcome of the last step counts as a rejection",
        new SagaRule() {
          @Override
          public Saga decide(Saga saga, SagaStep step, CallResult outcome) {
            return STANDARD.decide(
                saga,
                step,
                outcome instanceof CallResult.Failed ? new CallResult.Rejected("") : outcome);
          }
        });
    all.put(
        "a saga is changed without a condition",
        new SagaStore() {
          @Override
          public Transaction update(Saga next, long version) {
            return unconditional(STANDARD.update(next, version));
          }
        });
    all.put(
        "each retry has a new key",
        new SagaRule() {
          @Override
          public String idempotencyKey(Saga saga) {
            return STANDARD.idempotencyKey(saga) + saga.failures();
          }
        });
    all.put(
        "a first attempt waits for the circuit breaker",
        new SagaRule() {
          @Override
          public boolean isRepetition(Attempts before) {
            return true;
          }
        });
    all.put(
        "a conflict after an unanswered attempt is a rejection",
        new SagaRule() {
          @Override
          public CallResult interpret(
              Saga saga, SagaStep step, Attempts before, CallResult result) {
            return result;
          }
        });
    all.put(
        "a compensation that comes first leaves no marker",
        new StepMarkerRule() {
          @Override
          public Step.Marker marker(Saga saga) {
            Step.Marker sound = STANDARD.marker(saga);
            return new Step.Marker(
                sound.key(), sound.expected(), sound.next(), ABSENT, sound.ttlMillis());
          }
        });
    all.put(
        "a new coordinator does not look for unfinished sagas",
        new SagaStore() {
          @Override
          public ScanRange unfinished(Optional<String> afterKey) {
            return new ScanRange("nothing", afterKey, 1, 1);
          }
        });
  }

  private static void locks(Map<String, Object> all) {
    all.put(
        "a renewal changes the version",
        new LockRule() {
          @Override
          public Transaction renew(String name, TokenBase base, long token, long ttlMillis) {
            return new Transaction(
                STANDARD.renew(name, base, token, ttlMillis).compare(),
                List.of(new Step.PutFor(LockRule.key(name), Counters.encode(0), ttlMillis)),
                List.of(),
                0);
          }
        });
    all.put(
        "a release ignores the token",
        new LockRule() {
          @Override
          public Transaction release(String name, TokenBase base, long token) {
            return unconditional(STANDARD.release(name, base, token));
          }
        });
    all.put(
        "a lock expires by the clock of the replica",
        new ExpiryRule() {
          @Override
          public boolean isOver(long untilMillis, long logTime) {
            return logTime >= untilMillis;
          }

          @Override
          public ExpiryRule at(LongSupplier ownClock) {
            return (untilMillis, logTime) -> ownClock.getAsLong() >= untilMillis;
          }
        });
  }

  private static void streams(Map<String, Object> all) {
    all.put(
        "the expected version is not checked when the entry is applied",
        new StreamRule() {
          @Override
          public Transaction append(String stream, Optional<Long> expected, List<byte[]> events) {
            return unconditional(STANDARD.append(stream, expected, events));
          }
        });
    all.put(
        "new events are taken from a watch that begins after the scan",
        new SubscriptionRule() {
          @Override
          public Optional<Position> watchAfter(long scanIndex) {
            return Optional.empty();
          }

          @Override
          public long scanAfter(long delivered, List<ChangeEvent> changes) {
            return changes.isEmpty() ? delivered : StreamKeys.numberOf(changes.get(0).key()) - 1;
          }
        });
  }
}
