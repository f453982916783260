package folkmoot.gateway.client;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.entity.CommandBundle;
import folkmoot.protocol.entity.EntityLimits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Splits the commands of one bundle into parts, by their partitions and types. The part of a
 * command depends only on the bundle and on the partitioning, so every node splits a repetition in
 * the same way.
 */
public final class CommandSplit {
  private record Host(String group, String type) {}

  /** Each list has a place for every call, also for those that are not sent. */
  private final Map<Host, List<Optional<CommandBundle.Command>>> byHost = new LinkedHashMap<>();

  /** Adds the next call. Its command is empty if it is not to be sent. */
  public void add(String group, String type, Optional<CommandBundle.Command> command) {
    byHost.computeIfAbsent(new Host(group, type), first -> new ArrayList<>()).add(command);
  }

  /**
   * Returns the parts. A call that is alone in its part is a plain command with its own receipt.
   */
  public List<BundlePart> parts(IdempotencyKey ofBundle, long firstSentMillis) {
    List<BundlePart> parts = new ArrayList<>();
    byHost.forEach(
        (host, calls) -> {
          for (int from = 0; from < calls.size(); from += EntityLimits.TURN_COMMANDS) {
            int to = Math.min(calls.size(), from + EntityLimits.TURN_COMMANDS);
            List<CommandBundle.Command> sent = new ArrayList<>(to - from);
            for (Optional<CommandBundle.Command> call : calls.subList(from, to))
              call.ifPresent(sent::add);
            if (sent.isEmpty()) continue;
            IdempotencyKey key =
                new IdempotencyKey(
                    BundleRule.STANDARD.name(ofBundle.name(), from, false),
                    ofBundle.request(),
                    Optional.empty(),
                    ofBundle.stamp());
            Operation.Ask ask =
                to - from == 1
                    ? alone(host.type(), sent.get(0), key, firstSentMillis)
                    : CommandBundle.ask(host.type(), sent, key, firstSentMillis);
            int[] positions = sent.stream().mapToInt(CommandBundle.Command::position).toArray();
            parts.add(new BundlePart(host.group(), positions, ask, Optional.empty()));
          }
        });
    return parts;
  }

  private static Operation.Ask alone(
      String type, CommandBundle.Command command, IdempotencyKey key, long firstSentMillis) {
    return new Operation.Ask(
            type,
            command.id(),
            command.name(),
            command.body(),
            key,
            EntityLimits.LEAST_REMEMBER_MILLIS,
            firstSentMillis)
        .traced(0, command.trace());
  }

  /** Returns the answers to the commands of a part. Those that were left out have none. */
  public static List<CommandBundle.Answer> answers(BundlePart part, ClientReply.EntityAnswer told) {
    return CommandBundle.isBundle(part.operation())
        ? CommandBundle.answers(told.json())
        : List.of(new CommandBundle.Answer(part.positions()[0], told.status(), told.json()));
  }
}
