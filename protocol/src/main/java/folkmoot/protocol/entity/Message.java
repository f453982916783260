package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import java.util.Optional;

/**
 * A command for an entity, from a client, a timer or another entity.
 *
 * @param nonce tells this message from all others; see {@link NonceRule}
 * @param code that has written the command, or {@link #FROM_CLIENT}
 * @param command the simple name of its record
 * @param body JSON in UTF-8
 * @param life of the entity whose request it answers, if that had a state
 */
@SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
public record Message(
    long nonce,
    EntityId to,
    CodeVersion code,
    String command,
    byte[] body,
    Optional<Attachment> attachment,
    Optional<Trace> trace,
    Optional<Life> life) {
  public static final int FROM_CLIENT = 0;

  public Message(long nonce, EntityId to, CodeVersion code, String command, byte[] body) {
    this(nonce, to, code, command, body, Optional.empty(), Optional.empty(), Optional.empty());
  }

  public int version() {
    return code.number();
  }

  public Message with(Attachment other) {
    return new Message(nonce, to, code, command, body, Optional.of(other), trace, life);
  }

  public Message with(Optional<Trace> other) {
    return new Message(nonce, to, code, command, body, attachment, other, life);
  }

  public Message in(Optional<Life> other) {
    return new Message(nonce, to, code, command, body, attachment, trace, other);
  }

  /** Returns the attachment if it is of this kind. */
  public <T extends Attachment> Optional<T> attached(Class<T> kind) {
    return attachment.filter(kind::isInstance).map(kind::cast);
  }

  /** Tells whether its command is the name of an activity, as that of a failed activity must be. */
  public boolean namesActivity() {
    return command.startsWith(Call.ACTIVITY) && !command.equals(Call.ACTIVITY);
  }

  public byte[] encode() {
    return writeRest(write(new ByteWriter())).toBytes();
  }

  ByteWriter writeRest(ByteWriter into) {
    trace.ifPresent(present -> present.write(into.code(Trace.CODE)));
    return attachment.map(present -> present.write(into)).orElse(into);
  }

  Message withRestOf(ByteReader rest) {
    if (!rest.hasMore()) return this;
    int code = rest.code();
    return code == Trace.CODE && trace.isEmpty()
        ? with(Optional.of(Trace.read(rest))).withRestOf(rest)
        : with(Attachment.read(code, rest));
  }

  ByteWriter write(ByteWriter into) {
    into.bits(nonce);
    // No type has an empty name, so a message without a life keeps its released bytes.
    life.ifPresent(of -> into.text("").bits(of.id()).flag(of.outlastsErasure()));
    return into.text(to.type()).text(to.id()).number(code.encode()).text(command).block(body);
  }

  public static Message decode(byte[] bytes) {
    return ByteReader.readAll(bytes, from -> read(from).withRestOf(from));
  }

  static Message read(ByteReader from) {
    long nonce = from.bits();
    String type = from.text();
    Optional<Life> life =
        type.isEmpty() ? Optional.of(new Life(from.bits(), from.flag())) : Optional.empty();
    EntityId to = new EntityId(life.isPresent() ? from.text() : type, from.text());
    return new Message(nonce, to, CodeVersion.read(from), from.text(), from.block()).in(life);
  }
}
