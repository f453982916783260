package folkmoot.protocol.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Names the keys of the indexes in a partition of entities. */
public final class IndexKeys {
  public static final String ENTRIES = KeyKind.INDEX_ENTRY.prefix;

  private IndexKeys() {}

  /** Returns the prefix of the entries of one value. Its length keeps "a" apart from "a|b". */
  public static String entries(String type, String index, String value) {
    return ENTRIES + type + '|' + index + '|' + value.getBytes(UTF_8).length + '|' + value + '|';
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

  static boolean isEntry(String key) {
    return key.startsWith(ENTRIES);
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
}
