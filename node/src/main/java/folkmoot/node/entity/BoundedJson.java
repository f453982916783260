package folkmoot.node.entity;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectWriter;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.EntityJson;
import folkmoot.entity.json.SealedTypes;
import folkmoot.entity.json.TypeJson;
import folkmoot.entity.json.UnfaithfulValue;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.workflow.run.Happening;
import folkmoot.workflow.run.Run;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** Writes a value as JSON, and stops at a limit, so that a huge value costs little. */
final class BoundedJson extends OutputStream {
  @FunctionalInterface
  private interface Check {
    void run() throws IOException;
  }

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(64);
  private final int mostBytes;
  private boolean isTooLarge;

  private BoundedJson(int mostBytes) {
    this.mostBytes = mostBytes;
  }

  /**
   * Returns the JSON of the body of a call.
   *
   * @param what begins the sentence of a refusal
   */
  static byte[] write(Object value, String what, EntityType<?, ?, ?> type) {
    return write(TypeJson.of(type).plain().writer(), value, EntityLimits.MESSAGE_BYTES, what, type);
  }

  /**
   * Returns the JSON of a reply, unless its caller would read another value from that.
   *
   * @param member the name of its class, if the replies are of a sealed type
   */
  static byte[] writeReply(Object reply, String member, EntityType<?, ?, ?> type) {
    TypeJson mappers = TypeJson.of(type);
    byte[] json =
        write(mappers.replies().writer(), reply, EntityLimits.MESSAGE_BYTES, "The reply", type);
    Class<?> as =
        SealedTypes.named(type.replyClass(), member, type.aliases())
            .orElseThrow(() ->
                new LimitExceeded(
                    "Two replies of " + type.name() + " have the name " + member + ": rename one"));
    require(() -> mappers.requireFaithfulReply(reply, json, as), "The reply", type);
    return json;
  }

  private static byte[] write(
      ObjectWriter writer, Object value, int mostBytes, String what, EntityType<?, ?, ?> type) {
    BoundedJson json = new BoundedJson(mostBytes);
    try {
      writer.writeValue(json, value);
      return json.bytes.toByteArray();
    } catch (IOException failed) {
      if (json.isTooLarge)
        throw new LimitExceeded(
            what + " has more than " + (mostBytes >> 10) + " KiB as JSON, in " + type.name());
      if (!(failed instanceof JsonProcessingException unwritable))
        throw new UncheckedIOException(failed);
      throw new LimitExceeded(
          what
              + " of "
              + type.name()
              + " cannot be written as JSON: "
              + EntityJson.describe(unwritable));
    }
  }

  /** Returns the JSON of a value that an entity of this type will read again, as this class. */
  static byte[] writeFaithfully(
      Object value, Class<?> as, int mostBytes, String what, EntityType<?, ?, ?> type) {
    TypeJson mappers = TypeJson.of(type);
    byte[] json = write(mappers.writerFor(as), value, mostBytes, what, type);
    // A run and its history hold the values of the user as JSON that was checked already.
    if (as != Run.class && as != Happening.class)
      require(() -> mappers.requireFaithful(value, json, as), what, type);
    return json;
  }

  private static void require(Check check, String what, EntityType<?, ?, ?> type) {
    try {
      check.run();
    } catch (UnfaithfulValue unfit) {
      LimitExceeded refusal =
          new LimitExceeded(
              what
                  + " of "
                  + type.name()
                  + " does not survive JSON: "
                  + unfit.getOriginalMessage());
      refusal.initCause(unfit);
      throw refusal;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] some, int offset, int length) throws IOException {
    isTooLarge |= bytes.size() + length > mostBytes;
    if (isTooLarge) throw new IOException("too large");
    bytes.write(some, offset, length);
  }
}
