package folkmoot.client;

import java.time.Duration;

/**
 * Names how consistent a read must be. A keyspace refuses the levels that its strategy does not
 * have.
 */
public final class Consistency {
  /** Linearizable: the read sees every write that was acknowledged before it began. */
  public static final Consistency STRONG = new Consistency("strong");

  /** The levels from here to {@link #READ_YOUR_WRITES} need a {@link FolkmootClient#session}. */
  public static final Consistency SEQUENTIAL = new Consistency("sequential");

  public static final Consistency CAUSAL = new Consistency("causal");
  public static final Consistency SESSION = new Consistency("session");
  public static final Consistency MONOTONIC_READS = new Consistency("monotonic_reads");
  public static final Consistency READ_YOUR_WRITES = new Consistency("read_your_writes");
  public static final Consistency CONSISTENT_PREFIX = new Consistency("consistent_prefix");

  /** The read gives some value that was written. */
  public static final Consistency EVENTUAL = new Consistency("eventual");

  /** These four count the copies of a quorum keyspace. */
  public static final Consistency ONE = new Consistency("one");

  public static final Consistency QUORUM = new Consistency("quorum");
  public static final Consistency LOCAL_QUORUM = new Consistency("local_quorum");
  public static final Consistency EACH_QUORUM = new Consistency("each_quorum");

  /** These two count the nodes of a CRDT keyspace. */
  public static final Consistency LOCAL = new Consistency("local");

  public static final Consistency MAJORITY = new Consistency("majority");

  /** All copies of a quorum or CRDT keyspace answer. */
  public static final Consistency ALL = new Consistency("all");

  private final String parameter;

  private Consistency(String parameter) {
    this.parameter = parameter;
  }

  /** The read sees everything that was committed so long before. */
  public static Consistency boundedStaleness(Duration maxStaleness) {
    return new Consistency("bounded_staleness&max_staleness=" + maxStaleness.toMillis());
  }

  Call addTo(Call read) {
    return read.withParameter("consistency", parameter);
  }

  @Override
  public String toString() {
    return parameter;
  }
}
