package folkmoot.protocol.client;

import folkmoot.protocol.Internal;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.split.SplitProgress;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Asks one replica how far it is in a split. It travels as a call to the engine, and can be
 * repeated.
 *
 * @param wanted a leader proposes it, unless its log is that far
 */
@Internal
public record SplitCall(long number, Optional<SplitCommand> wanted) {

  public static final String VERB = "split";

  /** Asks for the number of idempotency keys before a split. No split has the number 0. */
  public static final SplitCall COUNT_KEYS = new SplitCall(0, Optional.empty());

  private static final String REPLICA = "replica";
  private static final String KEYS = "idempotency-keys";

  public Operation.EngineCall toCall() {
    byte[] body = wanted.map(SplitCommand::encode).orElse(new byte[0]);
    return new Operation.EngineCall(VERB, Long.toString(number), new TreeMap<>(), body, false);
  }

  public static SplitCall of(Operation.EngineCall call) {
    return new SplitCall(
        Long.parseLong(call.key()),
        Optional.of(call.body()).filter(body -> body.length > 0).map(SplitCommand::decode));
  }

  public static ClientReply reply(
      long requestId, Voter replica, SplitProgress progress, ClientReply.Served served) {
    return new ClientReply.EngineAnswer(
        requestId,
        200,
        new TreeMap<>(Map.of(REPLICA, replica.toString())),
        progress.encode(),
        served);
  }

  /**
   * Reads a reply. Another node, or another disk of the same node, does not speak for the replica.
   */
  public static Optional<SplitProgress> progress(ClientReply reply, Voter replica) {
    return reply instanceof ClientReply.EngineAnswer answer
            && replica.toString().equals(answer.headers().get(REPLICA))
        ? Optional.of(SplitProgress.decode(answer.json()))
        : Optional.empty();
  }

  /** Answers {@link #COUNT_KEYS}. */
  public static ClientReply counted(long requestId, int keys, ClientReply.Served served) {
    return new ClientReply.EngineAnswer(
        requestId, 200, new TreeMap<>(Map.of(KEYS, Integer.toString(keys))), new byte[0], served);
  }

  /** Reads that answer. */
  public static int keys(ClientReply.EngineAnswer answer) {
    return Integer.parseInt(answer.headers().get(KEYS));
  }
}
