package folkmoot.node.raft;

import folkmoot.node.raft.PendingWrites.Write;
import folkmoot.node.statemachine.WriteReplies;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.token.Point;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Tells all who wait for a write what became of it. */
final class WriteResponder {
  private final Supplier<ClientReply.Served> served;
  private long versionBase;

  /**
   * @param served who answers, and its role at that time
   */
  WriteResponder(Supplier<ClientReply.Served> served) {
    this.served = served;
  }

  void versionBaseIs(long base) {
    versionBase = base;
  }

  /** Tells the outcome of a write that is applied. */
  void applied(long index, Write write, Outcome outcome) {
    Point at = new Point(write.term(), index);
    tell(
        write,
        waiter ->
            new WriteReplies(
                    waiter.requestId(), waiter.otherRequest(), write.copies(), at, served.get())
                .reply(outcome.withBase(versionBase)));
  }

  /** Tells that a write has its copies, although it may yet be lost. */
  void early(long index, Write write) {
    Point at = new Point(write.term(), index, true);
    tell(
        write,
        waiter ->
            new ClientReply.Written(
                waiter.requestId(),
                versionBase + index,
                write.copies(),
                write.keys(),
                at,
                served.get(),
                Optional.empty()));
  }

  /**
   * Tells that a write may have happened or not.
   *
   * @param copies the nodes that have it on their disks, as far as is known
   */
  void unknown(Write write, String reason, List<String> copies) {
    tell(
        write, waiter -> new ClientReply.Unknown(waiter.requestId(), reason, copies, served.get()));
  }

  /** Tells that it is not known what becomes of a write, since this replica leads no more. */
  void leadershipLost(Write write) {
    unknown(write, "Leadership was lost", List.of());
  }

  /** Tells that a write did not happen. */
  void unavailable(Write write, String reason) {
    tell(write, waiter -> new ClientReply.Unavailable(waiter.requestId(), reason, served.get()));
  }

  private static void tell(Write write, Function<Waiters.Waiter, ClientReply> reply) {
    write.askers().forEach(waiter -> waiter.replyTo().tell(reply.apply(waiter)));
  }
}
