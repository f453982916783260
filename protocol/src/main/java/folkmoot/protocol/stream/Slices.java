package folkmoot.protocol.stream;

/**
 * Holds a range of the slices into which Pekko Persistence sorts the names of streams. Each
 * partition of a keyspace has an equal range of them.
 *
 * @param max inclusive
 */
public record Slices(int min, int max) {
  public static final int COUNT = 1024;
  public static final Slices ALL = new Slices(0, COUNT - 1);

  public static int of(String stream) {
    return Math.abs(stream.hashCode() % COUNT);
  }

  public static int partitionOf(int slice, int partitions) {
    return slice * partitions / COUNT;
  }

  public boolean contains(String stream) {
    return min <= of(stream) && of(stream) <= max;
  }
}
