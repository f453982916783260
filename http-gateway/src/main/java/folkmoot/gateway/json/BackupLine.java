package folkmoot.gateway.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.data.Counters;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * Writes and reads a record of a backup as one line of JSON. A value is in the field {@code value}
 * if that keeps each of its bytes and the line stays one line. Otherwise it is in {@code base64}.
 */
public final class BackupLine {
  private static final int MAX_DEPTH = 600;

  // Most lines have only a key without escapes and a value, between these bytes.
  private static final byte[] BEFORE_KEY = "{\"key\":\"".getBytes(UTF_8);
  private static final byte[] BEFORE_VALUE = "\",\"value\":".getBytes(UTF_8);

  private BackupLine() {}

  /** Appends the line with its line break. */
  public static void write(BackupRecord record, ByteArrayOutputStream into) {
    boolean isPlain = isPlain(record.value());
    byte[] key = record.key().getBytes(UTF_8);
    if (isPlain
        && record.type().isEmpty()
        && record.expiresAt() == 0
        && ByteSearch.endOfPlainText(key, 0, key.length) == key.length) {
      into.writeBytes(BEFORE_KEY);
      into.writeBytes(key);
      into.writeBytes(BEFORE_VALUE);
      into.writeBytes(record.value());
      into.write('}');
      into.write('\n');
      return;
    }
    JsonWriter line =
        new JsonWriter(record.key().length() + record.value().length + 64)
            .field("key", record.key());
    if (!record.type().isEmpty()) line.field("type", record.type());
    if (isPlain) line.raw("value", record.value());
    else line.field("base64", Base64.getEncoder().encodeToString(record.value()));
    if (record.expiresAt() != 0) line.field("expiresAt", record.expiresAt());
    into.writeBytes(line.toBytes());
    into.write('\n');
  }

  /** A valid string has no line break. */
  private static boolean isPlain(byte[] value) {
    return isOneValue(value)
        && (value[0] == '"' || ByteSearch.lineEnd(value, 0, value.length) == value.length);
  }

  /** Tells whether the bytes are a JSON value without white space around it. */
  private static boolean isOneValue(byte[] value) {
    try {
      JsonReader reader = new JsonReader(value, MAX_DEPTH);
      reader.skipValue();
      return reader.offset() == value.length && value[value.length - 1] > ' ';
    } catch (InvalidJson binary) {
      return false;
    }
  }

  /** Reads the line in a part of a text, as {@link #read(byte[])} does. */
  public static BackupRecord read(byte[] text, int from, int to) {
    int key = from + BEFORE_KEY.length;
    if (key < to && text[to - 1] == '}' && has(text, from, BEFORE_KEY)) {
      int keyEnd = ByteSearch.endOfPlainText(text, key, to);
      int valueStart = keyEnd + BEFORE_VALUE.length;
      if (valueStart < to && has(text, keyEnd, BEFORE_VALUE)) {
        byte[] value = Arrays.copyOfRange(text, valueStart, to - 1);
        if (isOneValue(value))
          return new BackupRecord(new String(text, key, keyEnd - key, UTF_8), value);
      }
    }
    return read(Arrays.copyOfRange(text, from, to));
  }

  private static boolean has(byte[] text, int at, byte[] part) {
    return Arrays.equals(text, at, at + part.length, part, 0, part.length);
  }

  /**
   * @throws IllegalArgumentException if it is no record; the message says why
   */
  public static BackupRecord read(byte[] line) {
    Map<String, byte[]> fields = JsonParts.fields(line);
    byte[] key = fields.remove("key");
    byte[] type = fields.remove("type");
    byte[] value = fields.remove("value");
    byte[] base64 = fields.remove("base64");
    byte[] expiry = fields.remove("expiresAt");
    if (!fields.isEmpty())
      throw new IllegalArgumentException(
          "a record has the unknown field \""
              + fields.keySet().iterator().next()
              + "\"; allowed: key, value, base64, type, expiresAt");
    if (key == null) throw new IllegalArgumentException("a record needs a key");
    if (value == null && base64 == null)
      throw new IllegalArgumentException("a record needs value or base64");
    if (value != null && base64 != null)
      throw new IllegalArgumentException("a record has value or base64, not both");
    long expiresAt = expiry == null ? 0 : Counters.decode(expiry);
    if (expiry != null && expiresAt == 0)
      throw new IllegalArgumentException("expiresAt must be milliseconds since 1970");
    return new BackupRecord(
        JsonParts.string(key),
        type == null ? "" : JsonParts.string(type),
        value == null ? Base64.getDecoder().decode(JsonParts.string(base64)) : value,
        expiresAt);
  }

  /** Splits a text at line breaks, and leaves out empty lines. */
  public static List<byte[]> split(byte[] text, int mostLines) {
    List<byte[]> lines = new ArrayList<>();
    for (int start = 0; start < text.length; ) {
      int at = ByteSearch.lineEnd(text, start, text.length);
      if (at > start) lines.add(Arrays.copyOfRange(text, start, at));
      if (lines.size() > mostLines)
        throw new IllegalArgumentException("at most " + mostLines + " lines are allowed");
      start = at + 1;
    }
    return lines;
  }
}
