package folkmoot.protocol.pbft;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.pbft.LogRecord.Accepted;
import folkmoot.protocol.pbft.LogRecord.Committed;
import folkmoot.protocol.pbft.LogRecord.EpochEntered;
import folkmoot.protocol.pbft.LogRecord.Prepared;
import folkmoot.protocol.pbft.LogRecord.Stable;
import folkmoot.protocol.pbft.LogRecord.Stored;
import folkmoot.protocol.pbft.LogRecord.ViewEntered;
import folkmoot.protocol.pbft.LogRecord.ViewLeft;
import folkmoot.protocol.pbft.PbftMessage.Checkpoint;
import folkmoot.protocol.pbft.PbftMessage.Commit;
import folkmoot.protocol.pbft.PbftMessage.NewView;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import java.util.Optional;

/** Encodes the records of a replica's log: a version byte, a byte for the kind, the fields. */
public final class LogRecordCodec {
  private static final int VERSION = 1;
  private static final int VIEW_LEFT = 1;
  private static final int VIEW_ENTERED = 2;
  private static final int ACCEPTED = 3;
  private static final int STORED = 4;
  private static final int PREPARED = 5;
  private static final int COMMITTED = 6;
  private static final int STABLE = 7;
  private static final int EPOCH_ENTERED = 8;

  private LogRecordCodec() {}

  public static byte[] encode(LogRecord record) {
    ByteWriter into = new ByteWriter().code(VERSION);
    switch (record) {
      case ViewLeft left -> into.code(VIEW_LEFT).number(left.view());
      case ViewEntered entered -> {
        into.code(VIEW_ENTERED).number(entered.view()).flag(entered.newView().isPresent());
        entered.newView().ifPresent(newView -> MessageCodec.writeSigned(newView, into));
      }
      case Accepted accepted -> MessageCodec.writeSigned(accepted.proposal(), into.code(ACCEPTED));
      case Stored stored ->
          into.code(STORED)
              .number(stored.sequence())
              .fixed(stored.digest().bytes())
              .block(stored.batch());
      case Prepared prepared -> MessageCodec.write(prepared.proof(), into.code(PREPARED));
      case Committed committed -> MessageCodec.write(committed.proof(), into.code(COMMITTED));
      case EpochEntered entered -> into.code(EPOCH_ENTERED).number(entered.epoch());
      case Stable stable -> MessageCodec.write(stable.proof(), into.code(STABLE));
    }
    return into.toBytes();
  }

  /**
   * @throws IllegalArgumentException if the bytes are no record that this version knows
   */
  public static LogRecord decode(byte[] bytes) {
    return ByteReader.readAll(bytes, LogRecordCodec::read);
  }

  private static LogRecord read(ByteReader from) {
    int version = from.code();
    if (version != VERSION)
      throw new IllegalArgumentException("a PBFT log record of version " + version);
    int kind = from.code();
    return switch (kind) {
      case VIEW_LEFT -> new ViewLeft(from.number());
      case VIEW_ENTERED ->
          new ViewEntered(
              from.number(),
              from.flag()
                  ? Optional.of(MessageCodec.readSigned(from, NewView.class))
                  : Optional.empty());
      case ACCEPTED -> new Accepted(MessageCodec.readSigned(from, Prepare.class));
      case STORED -> new Stored(from.number(), Hash.read(from), from.block());
      case PREPARED -> new Prepared(MessageCodec.certificate(from, Prepare.class));
      case COMMITTED -> new Committed(MessageCodec.certificate(from, Commit.class));
      case STABLE -> new Stable(MessageCodec.certificate(from, Checkpoint.class));
      case EPOCH_ENTERED -> new EpochEntered(from.number());
      default -> throw new IllegalArgumentException("a PBFT log record of kind " + kind);
    };
  }
}
