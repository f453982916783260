package folkmoot.protocol.saga;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Comparison.Relation;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes the transactions that keep sagas in the keyspace {@code _services}. */
public interface SagaStore {
  SagaStore STANDARD = new SagaStore() {};

  /** The prefix of all records, before the id. */
  String SAGAS = "g/";

  /** The prefix of a copy of each record whose saga is not finished. */
  String UNFINISHED = "o/";

  /** The prefix of the steps, which are written again only to keep a result. */
  String STEPS = "d/";

  /** The key of the number of unfinished sagas. */
  String COUNT = "unfinished";

  int MAX_UNFINISHED = 10_000;

  /** A finished saga is forgotten after this time. */
  Duration KEPT = Duration.ofDays(7);

  /**
   * Creates a saga. It fails if a record has this id already, or if too many sagas are unfinished.
   * It reads nothing, since a gateway runs only few transactions with large results at a time.
   */
  default Transaction create(Saga saga, List<SagaStep> steps) {
    String id = saga.id();
    byte[] record = SagaCodec.encode(saga);
    return new Transaction(
        List.of(
            Comparison.of(SAGAS + id, Relation.ABSENT),
            Comparison.ofValue(COUNT, Relation.NE, Counters.encode(MAX_UNFINISHED))),
        List.of(
            new Step.Put(STEPS + id, SagaCodec.encode(steps)),
            new Step.Put(SAGAS + id, record),
            new Step.Put(UNFINISHED + id, record),
            new Step.Increment(COUNT, 1)),
        List.of(),
        0);
  }

  /** Replaces the record of an unfinished saga, if it still has the version that was read. */
  default Transaction update(Saga next, long version) {
    String id = next.id();
    byte[] record = SagaCodec.encode(next);
    List<Step> steps =
        next.state().isFinished()
            ? List.of(
                new Step.PutFor(SAGAS + id, record, KEPT.toMillis()),
                new Step.Extend(STEPS + id, KEPT.toMillis()),
                new Step.Delete(UNFINISHED + id),
                new Step.Increment(COUNT, -1))
            : List.of(new Step.Put(SAGAS + id, record), new Step.Put(UNFINISHED + id, record));
    return new Transaction(
        List.of(Comparison.ofVersion(SAGAS + id, Relation.EQ, version)), steps, List.of(), 0);
  }

  /** Does the same, and stores the steps with a new result in the same write. */
  default Transaction update(Saga next, long version, List<SagaStep> steps) {
    Transaction update = update(next, version);
    List<Step> all =
        new ArrayList<>(List.of(new Step.Put(STEPS + next.id(), SagaCodec.encode(steps))));
    all.addAll(update.then());
    return new Transaction(update.compare(), all, update.otherwise(), update.mostResultBytes());
  }

  /** Returns the next page of the sagas that a new coordinator must take up. */
  default ScanRange unfinished(Optional<String> afterKey) {
    return new ScanRange(UNFINISHED, afterKey, 1000, 256 << 10);
  }
}
