package folkmoot.protocol.monitor;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Lists the runbooks: checks of the live cluster that change nothing and propose remedies. */
public enum Runbook {
  REPLICATION_LAG("Finds out why a replica is behind, or why requests are slow."),
  SPLIT_BRAIN("Finds out who leads, who is cut off, and whether a partition has lost writes."),
  CONSISTENCY("Compares the copies of keys, and shows what happened before they differed."),
  CONTENTION("Finds the keys that clients compete for, and says what to use instead."),
  STUCK_SAGAS("Finds the sagas that wait for an operator."),
  ENTITIES(
      "Finds commands of entities that are parked or wait, stuck handlers, and failed indexes."),
  CAPACITY(
      "Finds the nodes that run out of memory for CRDT values, of disk space, or of room for idempotency keys."),
  ACCESS("Finds the nodes that are less guarded than the others."),
  ARCHIVE("Finds out why the archive gets no new points.");

  private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');
  private final String purpose;

  Runbook(String purpose) {
    this.purpose = purpose;
  }

  /** Returns the name in the HTTP API. */
  public String label() {
    return label;
  }

  public String purpose() {
    return purpose;
  }

  public static Optional<Runbook> named(String label) {
    return Arrays.stream(values()).filter(each -> each.label.equals(label)).findFirst();
  }

  public static List<String> labels() {
    return Arrays.stream(values()).map(Runbook::label).toList();
  }

  /** Tells whether {@link #steps} needs a comparison of copies. */
  public boolean comparesCopies() {
    return this == SPLIT_BRAIN || this == CONSISTENCY;
  }

  /** Returns the results of the checks, in the order in which an operator reads them. */
  public List<RunbookStep> steps(Assessment assessment, CopyComparison copies) {
    Diagnosis check = new Diagnosis(assessment);
    return switch (this) {
      case REPLICATION_LAG ->
          List.of(
              check.lag(),
              check.faults(),
              check.links(),
              check.votes(),
              check.members(),
              check.diskSpace(),
              check.diskSpeed(),
              check.transfers(),
              check.latency(),
              check.staleReads(),
              check.bandwidth(),
              check.repairs(),
              check.hangingDisks(),
              check.slowNodes(),
              check.stalledMoves());
      case SPLIT_BRAIN ->
          List.of(
              check.leaders(),
              check.rejections(),
              check.faults(),
              check.links(),
              check.lostWrites(),
              copies.step());
      case CONSISTENCY ->
          List.of(
              check.order(),
              copies.step(),
              check.votes(),
              check.history(),
              check.damage(),
              check.clocks());
      case CONTENTION -> List.of(check.conflicts(), check.hotKeys(), check.stuckHolds());
      case STUCK_SAGAS -> List.of(check.stuckSagas());
      case ENTITIES ->
          List.of(
              check.stuckEntityHosts(),
              check.parkedCommands(),
              check.waitingCommands(),
              check.failedIndexes(),
              check.pausedEntities(),
              check.laggingConsumers(),
              check.stuckActivities(),
              check.failingActivities(),
              check.stuckRuns(),
              check.droppedCommands());
      case CAPACITY -> List.of(check.crdtMemory(), check.diskSpace());
      case ACCESS -> List.of(check.protection());
      case ARCHIVE -> List.of(check.archive(), check.rejections(), check.diskSpace());
    };
  }
}
