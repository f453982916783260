package folkmoot.protocol.pbft;

import static folkmoot.protocol.pbft.Shorthand.proof;
import static folkmoot.protocol.pbft.Shorthand.signed;

import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Told;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.pbft.PbftMessage.Checkpoint;
import folkmoot.protocol.pbft.PbftMessage.Commit;
import folkmoot.protocol.pbft.PbftMessage.CommittedBatch;
import folkmoot.protocol.pbft.PbftMessage.Evidence;
import folkmoot.protocol.pbft.PbftMessage.FetchChunk;
import folkmoot.protocol.pbft.PbftMessage.FetchState;
import folkmoot.protocol.pbft.PbftMessage.FoundBatch;
import folkmoot.protocol.pbft.PbftMessage.NewView;
import folkmoot.protocol.pbft.PbftMessage.OfferState;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.PbftMessage.Reply;
import folkmoot.protocol.pbft.PbftMessage.Request;
import folkmoot.protocol.pbft.PbftMessage.Resign;
import folkmoot.protocol.pbft.PbftMessage.StableCheckpoint;
import folkmoot.protocol.pbft.PbftMessage.StateChunk;
import folkmoot.protocol.pbft.PbftMessage.Status;
import folkmoot.protocol.pbft.PbftMessage.ViewChange;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Has at least one message and one log record of each kind, with and without optional fields. */
final class Samples {
  static final Hash DIGEST = new Hash(1, 2, 3, 4);
  static final Hash OTHER_DIGEST = new Hash(-1, Long.MIN_VALUE, 0, 5);

  static final Prepare PREPARE = new Prepare(3, 300, DIGEST);
  static final Commit COMMIT = new Commit(3, 300, DIGEST);
  static final Checkpoint CHECKPOINT = new Checkpoint(32, OTHER_DIGEST);

  static final Request REQUEST =
      new Request(
          1_700_000_000_000L,
          1,
          List.of(
              new ClientOperation.Write(new byte[] {1, 2}),
              new ClientOperation.Read("größe/水"),
              new ClientOperation.Scan(new ScanRange("a", Optional.empty(), 1, 300)),
              new ClientOperation.Scan(
                  new ScanRange("a", Optional.of("ab"), Integer.MAX_VALUE, 1))));

  private static final Outcome LARGEST_NUMBERS =
      Outcome.done(Long.MAX_VALUE, Integer.MAX_VALUE)
          .repeating(new Outcome.First(Integer.MAX_VALUE, ""));

  static final Reply REPLY =
      new Reply(
          3,
          1_700_000_000_000L,
          1,
          300,
          List.of(
              new OperationResult.Written(Outcome.done(300, 1)),
              new OperationResult.Written(
                  Outcome.done(300, 2).repeating(new Outcome.First(3, "n1"))),
              new OperationResult.Written(
                  Outcome.telling(
                      Outcome.Kind.SUCCEEDED,
                      300,
                      1,
                      Told.steps(List.of(new StepResult(true, 7, new byte[] {'1'}))))),
              new OperationResult.Found(7, new byte[] {'2'}),
              new OperationResult.Absent(),
              new OperationResult.Page(
                  List.of(new ScanRange.Item("a", 7, new byte[] {'3'})), true, 299)));

  static final ViewChange VIEW_CHANGE =
      new ViewChange(
          4,
          Optional.of(proof(CHECKPOINT, "n0", "n1", "n2")),
          List.of(proof(PREPARE, "n0", "n2", "n3")));

  static final NewView NEW_VIEW =
      new NewView(
          4,
          List.of(
              signed("n0", VIEW_CHANGE),
              signed("n1", new ViewChange(4, Optional.empty(), List.of()))),
          List.of(signed("n0", new Prepare(4, 33, Hash.ZERO))));

  static final Batch BATCH = new Batch(1_700_000_000_000L, List.of(signed("client", REQUEST)));

  private Samples() {}

  /** Bytes in hexadecimal digits. The letters D and O stand for the two digests, Z for zeros. */
  static String bytes(String digits) {
    HexFormat hex = HexFormat.of();
    return digits
        .replace(" ", "")
        .replace("D", hex.formatHex(DIGEST.bytes()))
        .replace("O", hex.formatHex(OTHER_DIGEST.bytes()))
        .replace("Z", hex.formatHex(Hash.ZERO.bytes()));
  }

  static List<PbftMessage> messages() {
    return List.of(
        REQUEST,
        PREPARE,
        new Prepare(Long.MAX_VALUE, 0, Hash.ZERO),
        COMMIT,
        REPLY,
        new Reply(3, 1, 1, 300, List.of(new OperationResult.Written(LARGEST_NUMBERS))),
        CHECKPOINT,
        VIEW_CHANGE,
        new ViewChange(1, Optional.empty(), List.of()),
        NEW_VIEW,
        new Resign(127),
        new Evidence(signed("n3", PREPARE), signed("n3", new Prepare(3, 300, OTHER_DIGEST))),
        new Status(3, true, false, 32, 40, 41, List.of(DIGEST, OTHER_DIGEST)),
        new Status(3, false, true, 0, 0, 0, List.of()),
        new StableCheckpoint(proof(CHECKPOINT, "n0", "n1", "n2")),
        new CommittedBatch(proof(COMMIT, "n0", "n1", "n2")),
        new FoundBatch(),
        new PbftMessage.Stopped(),
        new FetchState(1, 64),
        new OfferState(1, 64, Optional.of(DIGEST)),
        new OfferState(1, 64, Optional.empty()),
        new FetchChunk(1, 65_536),
        new StateChunk(1, 65_536, true));
  }

  static List<LogRecord> records() {
    return List.of(
        new LogRecord.EpochEntered(7),
        new LogRecord.ViewLeft(4),
        new LogRecord.ViewEntered(0, Optional.empty()),
        new LogRecord.ViewEntered(4, Optional.of(signed("n0", NEW_VIEW))),
        new LogRecord.Accepted(signed("n3", PREPARE)),
        new LogRecord.Stored(300, DIGEST, new byte[] {1, 2, 3}),
        new LogRecord.Prepared(proof(PREPARE, "n0", "n2", "n3")),
        new LogRecord.Committed(proof(COMMIT, "n0", "n1", "n2")),
        new LogRecord.Stable(proof(CHECKPOINT, "n0", "n1", "n2")));
  }
}
