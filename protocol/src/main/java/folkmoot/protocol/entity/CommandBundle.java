package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.VarInt;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes and reads commands of clients to entities of one type and partition that share one
 * receipt.
 *
 * <p>The first turn that commits the receipt decides about all of them. It holds the answers of the
 * commands that this turn has taken. The others are left out for good, so the client may send them
 * again under other keys.
 */
public final class CommandBundle {
  /**
   * One command.
   *
   * @param position in the bundle that the client has sent
   * @param body JSON in UTF-8
   * @param trace its context, if it has one. It travels beside the bytes of the bundle
   */
  @SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
  public record Command(int position, String id, String name, byte[] body, Optional<String> trace) {
    public Command(int position, String id, String name, byte[] body) {
      this(position, id, name, body, Optional.empty());
    }
  }

  /** The answer to one command, as its own {@link Receipt} would have it. */
  @SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
  public record Answer(int position, int status, byte[] json) {}

  private CommandBundle() {}

  /** Returns the operation that takes commands to their host. */
  public static Operation.Ask ask(
      String type, List<Command> commands, IdempotencyKey key, long firstSentMillis) {
    ByteWriter body = new ByteWriter();
    body.list(
        commands,
        each -> body.number(each.position()).text(each.id()).text(each.name()).block(each.body()));
    SortedMap<Integer, String> traces = new TreeMap<>();
    for (Command each : commands)
      if (each.trace().isPresent()) traces.put(each.position(), each.trace().get());
    return new Operation.Ask(
        type,
        "",
        "",
        body.toBytes(),
        key,
        EntityLimits.LEAST_REMEMBER_MILLIS,
        firstSentMillis,
        traces.isEmpty() ? Optional.empty() : Optional.of(traces),
        Optional.empty());
  }

  public static boolean isBundle(Operation operation) {
    return operation instanceof Operation.Ask ask && ask.id().isEmpty();
  }

  /** Returns how many commands a bundle has, without reading them. */
  public static int size(Operation.Ask bundle) {
    return VarInt.getInt(ByteBuffer.wrap(bundle.body()));
  }

  /**
   * Reads the commands of a bundle.
   *
   * @throws IllegalArgumentException if they are malformed
   */
  public static List<Command> commands(Operation.Ask bundle) {
    return ByteReader.readAll(
        bundle.body(),
        from ->
            from.list(
                () -> new Command(from.smallNumber(), from.text(), from.text(), from.block())));
  }

  /** Returns what stands for the JSON in the receipt of a bundle, and in the reply to it. */
  public static byte[] encode(List<Answer> answers) {
    ByteWriter into = new ByteWriter();
    return into.list(
            answers, each -> into.number(each.position()).number(each.status()).block(each.json()))
        .toBytes();
  }

  public static List<Answer> answers(byte[] bytes) {
    return ByteReader.readAll(
        bytes,
        from -> from.list(() -> new Answer(from.smallNumber(), from.smallNumber(), from.block())));
  }
}
