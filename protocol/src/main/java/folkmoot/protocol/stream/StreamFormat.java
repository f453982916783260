package folkmoot.protocol.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.Format;
import folkmoot.protocol.Release;

/** Tells what releases below {@link Format#ERASURES} do not know of a keyspace of streams. */
public final class StreamFormat {
  /** The longest name of a stream, in bytes of UTF-8. */
  public static final int MAX_NAME_BYTES = 255;

  private static final int MAX_OLD_NAME_BYTES = 200;

  private StreamFormat() {}

  /** Returns the level that a write to this stream needs. */
  public static int levelOf(String stream) {
    return StreamKeys.isOfChanges(stream) || stream.getBytes(UTF_8).length > MAX_OLD_NAME_BYTES
        ? Format.ERASURES.level()
        : Release.FIRST_LEVEL;
  }

  /** Returns the level that a record of a backup needs. */
  public static int levelOf(String key, byte[] value) {
    return StreamKeys.ownerOf(key)
        .map(stream ->
            key.equals(StreamKeys.version(stream)) && ErasureRule.isMark(value)
                ? Format.ERASURES.level()
                : levelOf(stream))
        .orElse(Release.FIRST_LEVEL);
  }
}
