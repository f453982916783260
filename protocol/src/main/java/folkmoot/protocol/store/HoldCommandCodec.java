package folkmoot.protocol.store;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.hold.Branch;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.hold.HoldRef;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Encodes a {@link HoldCommand}: a byte for its kind, and its fields as a {@link ByteWriter} does.
 */
public final class HoldCommandCodec {
  private static final int HOLD = 1;
  private static final int DECIDE = 2;
  private static final int END_HOLD = 3;
  private static final int RESOLVE = 4;
  private static final int FORGET = 5;
  private static final int PROBE = 6;
  private static final int FREEZE = 7;
  private static final int THAW = 8;

  private HoldCommandCodec() {}

  public static byte[] encode(HoldCommand command) {
    ByteWriter into = new ByteWriter();
    switch (command) {
      case HoldCommand.Hold hold -> {
        ByteBuffer share = ByteBuffer.allocate(TransactionCodec.size(hold.share()));
        TransactionCodec.write(hold.share(), share);
        into.code(HOLD).bits(hold.nonce()).block(share.array());
        into.list(hold.home().stream().toList(), home -> home.write(into));
        into.text(hold.coordinator()).number(hold.patienceMillis()).flag(hold.waits());
      }
      case HoldCommand.Decide decide -> {
        decide.id().write(into.code(DECIDE));
        into.code(decide.branch().code()).list(decide.others(), other -> other.write(into));
        into.block(decide.answer()).list(decide.finished(), id -> id.write(into));
      }
      case HoldCommand.EndHold end -> write(end, into.code(END_HOLD));
      case HoldCommand.Resolve resolve -> {
        resolve.home().write(into.code(RESOLVE));
        resolve.asking().write(into);
      }
      case HoldCommand.Forget forget ->
          into.code(FORGET).list(forget.finished(), id -> id.write(into));
      case HoldCommand.Freeze freeze ->
          into.code(FREEZE).bits(freeze.nonce()).number(freeze.limitMillis());
      case HoldCommand.Thaw thaw -> {
        thaw.freeze().write(into.code(THAW));
        into.list(thaw.decided(), end -> write(end, into)).flag(thaw.snapshot().isPresent());
        // It ends as a checkpoint does, by which a replica finds both without decoding all entries.
        thaw.snapshot().ifPresent(id -> into.code(StoreCommandCodec.CHECKPOINT).bits(id));
      }
      case HoldCommand.Probe probe -> into.code(PROBE).flag(probe.isFirst());
    }
    return into.toBytes();
  }

  private static void write(HoldCommand.EndHold end, ByteWriter into) {
    end.id().write(into);
    into.code(end.branch().code());
  }

  /**
   * Decodes a command.
   *
   * @throws IllegalArgumentException if the bytes are not those of a command
   */
  public static HoldCommand decode(byte[] bytes) {
    return ByteReader.readAll(bytes, HoldCommandCodec::read);
  }

  private static HoldCommand read(ByteReader from) {
    int kind = from.code();
    return switch (kind) {
      case HOLD ->
          new HoldCommand.Hold(
              from.bits(),
              TransactionCodec.read(ByteBuffer.wrap(from.block())),
              from.list(() -> HoldRef.read(from)).stream().findFirst(),
              from.text(),
              from.smallNumber(),
              from.flag());
      case DECIDE ->
          new HoldCommand.Decide(
              HoldId.read(from),
              from.oneOf(Branch.values()),
              from.list(() -> HoldRef.read(from)),
              from.block(),
              from.list(() -> HoldId.read(from)));
      case END_HOLD -> readEnd(from);
      case RESOLVE -> new HoldCommand.Resolve(HoldId.read(from), HoldRef.read(from));
      case FORGET -> new HoldCommand.Forget(from.list(() -> HoldId.read(from)));
      case PROBE -> new HoldCommand.Probe(from.flag());
      case FREEZE -> new HoldCommand.Freeze(from.bits(), from.smallNumber());
      case THAW ->
          new HoldCommand.Thaw(
              HoldId.read(from),
              from.list(() -> readEnd(from)),
              from.flag() ? Optional.of(readSnapshot(from)) : Optional.empty());
      default -> throw new IllegalArgumentException("unknown kind of hold command: " + kind);
    };
  }

  private static HoldCommand.EndHold readEnd(ByteReader from) {
    return new HoldCommand.EndHold(HoldId.read(from), from.oneOf(Branch.values()));
  }

  private static long readSnapshot(ByteReader from) {
    if (from.code() != StoreCommandCodec.CHECKPOINT)
      throw new IllegalArgumentException("a thaw lacks its snapshot");
    return from.bits();
  }
}
