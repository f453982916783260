package folkmoot.node.entity;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectWriter;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.EntityJson;
import folkmoot.entity.json.TypeJson;
import folkmoot.entity.json.UnfaithfulValue;
import folkmoot.protocol.entity.EntityLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a value as JSON, and stops at a limit, so that a huge value costs little. */
final class BoundedJson extends OutputStream {
  private static final Logger LOG = LoggerFactory.getLogger(BoundedJson.class);

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(64);
  private final int mostBytes;
  private boolean isTooLarge;

  private BoundedJson(int mostBytes) {
    this.mostBytes = mostBytes;
  }

  /**
   * Returns the JSON of a reply or of the body of a call.
   *
   * @param what begins the sentence of a refusal
   */
  static byte[] write(Object value, String what, EntityType<?, ?, ?> type) {
    return write(TypeJson.of(type).plain().writer(), value, EntityLimits.MESSAGE_BYTES, what, type);
  }

  /** Returns the JSON of a reply, and logs what that loses. */
  static byte[] writeReply(Object reply, EntityType<?, ?, ?> type) {
    byte[] json = write(reply, "The reply", type);
    TypeJson.of(type)
        .losses()
        .check(
            reply,
            json,
            loss -> LOG.warn("in a reply of the entity type {}, {}", type.name(), loss));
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

    try {
      mappers
          .requireFaithful(value, json, as, type.isStrict())
          .ifPresent(loss -> LOG.warn("in the entity type {}, {}", type.name(), loss));
      return json;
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
