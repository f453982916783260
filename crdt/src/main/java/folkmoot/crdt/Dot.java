package folkmoot.crdt;

/**
 * One update of one replica, told from all others (Preguiça et al., Dotted Version Vectors, 2012).
 *
 * @param count of the replica's updates of this value, from 1
 */
public record Dot(ReplicaId replica, long count) implements Comparable<Dot> {
  public Dot {
    if (count < 1) throw new IllegalArgumentException("updates are counted from 1, not " + count);
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // The dots of a value share their replica ids.
  public int compareTo(Dot other) {
    int byReplica = replica == other.replica ? 0 : replica.compareTo(other.replica);
    return byReplica != 0 ? byReplica : Long.compare(count, other.count);
  }

  @Override
  public String toString() {
    return replica + "#" + count;
  }
}
