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
import java.util.function.UnaryOperator;

/**
 * Splits the commands of one bundle into parts, by their partitions and types. The part of a
 * command depends only on the bundle and on the partitioning, so every node splits a repetition in
 * the same way.
 */
public final class CommandSplit {
  private record Host(String origin, String type) {}

  private record Call(String group, Optional<CommandBundle.Command> command) {}

  private final UnaryOperator<String> origins;
  private final Map<String, Operation.Ask.Caller> callers;

  /** Each list has a place for every call, also for those that are not sent. */
  private final Map<Host, List<Call>> byHost = new LinkedHashMap<>();

  public CommandSplit(UnaryOperator<String> origins) {
    this(origins, Map.of());
  }

  /** Takes the code of the client, by the names of the types. */
  public CommandSplit(UnaryOperator<String> origins, Map<String, Operation.Ask.Caller> callers) {
    this.callers = callers;
    this.origins = origins;
  }

  /** Adds the next call. Its command is empty if it is not to be sent. */
  public void add(String group, String type, Optional<CommandBundle.Command> command) {
    byHost
        .computeIfAbsent(new Host(origins.apply(group), type), first -> new ArrayList<>())
        .add(new Call(group, command));
  }

  /**
   * Returns the parts. They follow the first partitions of the keyspace, and are then divided among
   * the present ones. A call that is alone before that is a plain command with its own receipt.
   */
  public List<BundlePart> parts(IdempotencyKey ofBundle, long firstSentMillis) {
    List<BundlePart> parts = new ArrayList<>();
    byHost.forEach((host, calls) -> {
      for (int from = 0; from < calls.size(); from += EntityLimits.TURN_COMMANDS) {
        List<Call> some =
            calls.subList(from, Math.min(calls.size(), from + EntityLimits.TURN_COMMANDS));
        IdempotencyKey key =
            new IdempotencyKey(
                BundleRule.STANDARD.name(ofBundle.name(), from, false),
                ofBundle.request(),
                Optional.empty(),
                ofBundle.stamp());
        for (var ofGroup : byGroup(some).entrySet()) {
          List<CommandBundle.Command> sent = ofGroup.getValue();
          Operation.Ask ask =
              some.size() == 1
                  ? alone(host.type(), sent.get(0), key, firstSentMillis)
                  : CommandBundle.ask(host.type(), sent, key, firstSentMillis);
          int[] positions = sent.stream().mapToInt(CommandBundle.Command::position).toArray();
          parts.add(
              new BundlePart(
                  ofGroup.getKey(),
                  positions,
                  ask.from(Optional.ofNullable(callers.get(host.type()))),
                  Optional.empty()));
        }
      }
    });
    return parts;
  }

  private static Map<String, List<CommandBundle.Command>> byGroup(List<Call> calls) {
    Map<String, List<CommandBundle.Command>> sent = new LinkedHashMap<>();
    for (Call call : calls)
      if (call.command().isPresent())
        sent.computeIfAbsent(call.group(), first -> new ArrayList<>()).add(call.command().get());
    return sent;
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
