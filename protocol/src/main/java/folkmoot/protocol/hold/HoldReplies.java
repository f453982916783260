package folkmoot.protocol.hold;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Told;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.once.OutcomeCodec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Encodes the answers to {@link HoldCommand}s. Each is the value of the only step of an outcome, so
 * that a session can repeat it.
 */
public final class HoldReplies {
  /** The code of a write or a read that has met a held key or a freeze. */
  public static final String KEY_HELD = "key_held";

  public static final String KEY_HELD_REASON = "A key is held by a transaction or a backup";

  /** The code of a {@code Decide} or {@code Thaw} whose hold or freeze has ended before. */
  public static final String ABORTED = "aborted";

  /** Answers a {@link HoldCommand.Freeze}. */
  public record Frozen(HoldId id, List<Decision> decisions) {}

  private HoldReplies() {}

  public static Outcome of(Rehearsal rehearsal) {
    ByteWriter into = new ByteWriter();
    rehearsal.id().write(into);
    into.list(rehearsal.comparisonsHold().stream().toList(), into::flag)
        .block(encode(rehearsal.then()))
        .block(encode(rehearsal.otherwise()));
    return outcome(rehearsal.id().index(), into);
  }

  public static Rehearsal rehearsal(List<StepResult> steps) {
    return ByteReader.readAll(
        steps.get(0).value(),
        from ->
            new Rehearsal(
                HoldId.read(from),
                from.list(from::flag).stream().findFirst(),
                decode(from.block(), 0),
                decode(from.block(), 0)));
  }

  public static Outcome of(Frozen frozen) {
    ByteWriter into = new ByteWriter();
    frozen.id().write(into);
    return outcome(frozen.id().index(), into.list(frozen.decisions(), each -> each.write(into)));
  }

  public static Frozen frozen(List<StepResult> steps) {
    return ByteReader.readAll(
        steps.get(0).value(),
        from -> new Frozen(HoldId.read(from), from.list(() -> Decision.read(from))));
  }

  /** Answers the {@link HoldCommand.Resolve} at this index. */
  public static Outcome of(Optional<Decision> decision, long index) {
    ByteWriter into = new ByteWriter();
    return outcome(index, into.list(decision.stream().toList(), each -> each.write(into)));
  }

  public static Optional<Decision> decision(List<StepResult> steps) {
    return ByteReader.readAll(
        steps.get(0).value(), from -> from.list(() -> Decision.read(from)).stream().findFirst());
  }

  /** Encodes an outcome of the version 0, which has no entry yet. */
  public static byte[] encode(Outcome outcome) {
    ByteBuffer into = ByteBuffer.allocate(OutcomeCodec.mostBytes(outcome));
    OutcomeCodec.put(into, outcome, 0);
    return Arrays.copyOf(into.array(), into.position());
  }

  /** Returns an encoded outcome as that of the entry at this index. */
  public static Outcome decode(byte[] encoded, long index) {
    return OutcomeCodec.get(ByteBuffer.wrap(encoded), index);
  }

  private static Outcome outcome(long index, ByteWriter answer) {
    return Outcome.telling(
        Outcome.Kind.HOLD_REPLY,
        index,
        0,
        Told.steps(List.of(new StepResult(true, 0, answer.toBytes()))));
  }
}
