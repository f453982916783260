package folkmoot.protocol;

/** Reads the id of a group, such as {@code orders.7.0}: keyspace name, number and partition. */
@Internal
public final class GroupIds {
  private GroupIds() {}

  /** Returns the keyspace number in the id of a group, or 0 if it has none. */
  public static long numberOf(String group) {
    return number(group, group.indexOf('.') + 1, group.lastIndexOf('.'));
  }

  /** Returns the partition in the id of a group, or 0 if it has none. */
  public static int partitionOf(String group) {
    return Math.max(0, (int) number(group, group.lastIndexOf('.') + 1, group.length()));
  }

  private static long number(String group, int from, int to) {
    long number = 0;
    for (int at = from; at < to; at++) {
      int digit = Character.digit(group.charAt(at), 10);
      if (digit < 0) return 0;
      number = 10 * number + digit;
    }
    return number;
  }
}
