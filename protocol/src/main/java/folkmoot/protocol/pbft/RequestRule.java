package folkmoot.protocol.pbft;

import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.once.Turn;
import folkmoot.protocol.pbft.PbftMessage.Request;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether members execute a request. The client checks its own requests by the same rule
 * before it signs them, since one bad request makes its whole batch unacceptable.
 */
@FunctionalInterface
public interface RequestRule {
  /** What is wrong with it; empty if nothing is. */
  Optional<String> objection(String client, Request request);

  /**
   * Reads, sessions of the client itself, the {@link EndOfHistory}, and writes with a place in a
   * session: a request that is executed twice changes nothing the second time.
   */
  static RequestRule strict() {
    return withAppends(0);
  }

  /** The same for a keyspace of entities, whose messages are events of streams. */
  static RequestRule ofEntities() {
    return withAppends(EntityLimits.APPENDS);
  }

  private static RequestRule withAppends(int mostEvents) {
    return (client, request) -> {
      if (EndOfHistory.is(request)) return Optional.empty();
      if (request.operations().isEmpty()) return Optional.of("it has no operation");
      if (request.operations().size() > PbftLimits.OPERATIONS)
        return Optional.of("it has too many operations");
      long commandBytes = 0;
      long resultBytes = 0;
      for (ClientOperation operation : request.operations()) {
        switch (operation) {
          case ClientOperation.Write write -> {
            commandBytes += write.command().length;
            Optional<StoreCommand> command = decode(write);
            if (command.isEmpty()) return Optional.of("it has an unreadable write");
            Optional<String> objection = objection(client, command.get(), mostEvents);
            if (objection.isPresent()) return objection;
            resultBytes += resultBytes(command.get());
          }
          case ClientOperation.Scan scan -> {
            if (ExportRequest.of(scan.range())
                .filter(asked -> asked.purpose() != ExportRequest.Purpose.EXPORT)
                .isPresent())
              return Optional.of("it has a step of a verification, which is for one member");
            resultBytes += scan.range().mostBytes();
          }
          case ClientOperation.Read _ -> resultBytes += PbftLimits.REQUEST_BYTES;
        }
      }
      if (commandBytes > PbftLimits.COMMAND_BYTES) return Optional.of("its writes are too large");
      return resultBytes > PbftLimits.RESULT_BYTES
          ? Optional.of("its results may be too large")
          : Optional.empty();
    };
  }

  private static Optional<StoreCommand> decode(ClientOperation.Write write) {
    try {
      return Optional.of(StoreCommandCodec.decode(write.command()));
    } catch (IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  private static long resultBytes(StoreCommand command) {
    return command instanceof StoreCommand.Once once
            && once.change() instanceof StoreCommand.Transact transact
        ? transact.transaction().mostResultBytes()
        : 0;
  }

  private static Optional<String> objection(String client, StoreCommand command, int mostEvents) {
    if (command instanceof StoreCommand.OpenSession open)
      return open.equals(new StoreCommand.OpenSession(PbftLimits.SESSIONS, Optional.of(client)))
          ? Optional.empty()
          : Optional.of("it opens a session that is not its own, or for another time");
    if (!(command instanceof StoreCommand.Once once) || once.turn().isEmpty())
      return Optional.of("a write has no place in a session");
    Turn turn = once.turn().get();
    if (turn.sequence() - turn.lowest() >= PbftLimits.SESSION_WRITES)
      return Optional.of("too many writes of the session are awaited");
    Keeping keeping = once.keyed().map(Keyed::keeping).orElse(PbftLimits.IDEMPOTENCY_KEYS);
    if (!PbftLimits.SIGNED_IDEMPOTENCY_KEYS.contains(keeping))
      return Optional.of("an idempotency key is to be remembered for another time");
    return switch (once.change()) {
      case StoreCommand.Transact transact when !mayAppend(transact.transaction(), mostEvents) ->
          Optional.of("it appends to a stream");
      case StoreCommand.Bundle _ -> Optional.of("a write is a bundle");
      case StoreCommand.Holding _ -> Optional.of("a write holds keys");
      case StoreCommand.SkipPositions _ -> Optional.of("a write skips positions of streams");
      case StoreCommand.Load _, StoreCommand.Loading _ ->
          Optional.of("a write bypasses the history");
      case StoreCommand.After _ -> Optional.of("a write depends on another group");
      case StoreCommand.Single _,
          StoreCommand.PutAll _,
          StoreCommand.When _,
          StoreCommand.Increment _,
          StoreCommand.Checkpoint _,
          StoreCommand.Rebase _,
          StoreCommand.Transact _ ->
          Optional.empty();
    };
  }

  /** An append stores the name of its stream with each event, so a small request can be huge. */
  private static boolean mayAppend(Transaction transaction, int mostEvents) {

    long events = 0;
    for (boolean side : List.of(true, false))
      for (Transaction.Step step : transaction.steps(side)) {
        if (!(step instanceof Transaction.Step.Append append)) continue;
        int mostNameBytes =
            80 + (append.key().startsWith(EventKeys.STREAMS) ? EntityLimits.ID_BYTES : 0);
        if (append.key().getBytes(StandardCharsets.UTF_8).length > mostNameBytes) return false;
        events += Math.max(1, append.events().size());
      }
    return events <= mostEvents;
  }
}
