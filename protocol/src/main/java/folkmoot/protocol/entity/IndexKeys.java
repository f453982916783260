package folkmoot.protocol.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Names the keys of the indexes in a partition of entities. */
public final class IndexKeys {
  public static final String ENTRIES = KeyKind.INDEX_ENTRY.prefix;

  /** Ends the value of an entry in a sorted index. It is below all characters of values. */
  public static final char END_OF_VALUE = '\1';

  /** Ends the stored name of a sorted index. No name that a user gives has it. */
  private static final String SORTED = "<";

  private IndexKeys() {}

  /**
   * Returns the name under which a sorted index is listed and stored. So an index that changes its
   * kind is built anew, as one that changes its name.
   */
  public static String sorted(String name) {
    return name + SORTED;
  }

  public static boolean isSorted(String storedName) {
    return storedName.endsWith(SORTED);
  }

  /** Returns the name that the user has given to an index. */
  public static String nameOf(String storedName) {
    return isSorted(storedName) ? storedName.substring(0, storedName.length() - 1) : storedName;
  }

  /** Returns the prefix of all entries of an index, by its stored name. */
  public static String entries(String type, String index) {
    return ENTRIES + type + '|' + index + '|';
  }

  /**
   * Returns the prefix of the entries of one value. In a plain index, its length keeps "a" apart
   * from "a|b".
   */
  public static String entries(String type, String index, String value) {
    return isSorted(index)
        ? entries(type, index) + value + END_OF_VALUE
        : entries(type, index) + value.getBytes(UTF_8).length + '|' + value + '|';
  }

  /** Returns the key whose value is the key of the record. */
  public static String entry(EntityId entity, String index, String value) {
    return entries(entity.type(), index, value) + entity.id();
  }

  /** Returns the key of the {@link IndexList} of a type. */
  public static String list(String type) {
    return KeyKind.INDEX_LIST.prefix + type;
  }

  /** Returns the key that says how far the walk over the records of a type has come. */
  public static String walk(String type) {
    return KeyKind.INDEX_WALK.prefix + type;
  }

  public static boolean isList(String key) {
    return key.startsWith(list(""));
  }

  /** Tells whether a key says how far indexes are built. A restore builds them again. */
  public static boolean isProgress(String key) {
    return isList(key) || key.startsWith(walk(""));
  }

  /** Tells whether a text can be the value of an index. */
  public static boolean isValue(String text) {
    return text.getBytes(UTF_8).length <= EntityLimits.INDEX_VALUE_BYTES
        && UTF_8.newEncoder().canEncode(text);
  }

  /** Tells whether a text can be a value or a bound in a sorted index. */
  public static boolean isSortedValue(String text) {
    return isValue(text) && text.chars().noneMatch(Character::isISOControl);
  }
}
