package folkmoot.node.entity;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.entity.Asked;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.Input;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.apache.pekko.actor.typed.ActorRef;

/** One command in a mailbox, and those who wait for it. Only its host touches it. */
final class Pending {
  /** Says what must happen before a command runs, since it may have ended its last host. */
  enum Trust {
    TRUSTED,
    /** It was waiting when this node took over. */
    INHERITED,
    /** Another process has tried it, so it runs while no other suspect does. */
    SUSPECT
  }

  private record Waiter(ClientRequest request, long deadlineNanos) {}

  final Input input;

  /** Who has delivered a stored command. */
  final Optional<ActorRef<EntityScheduler.Command>> scheduler;

  Trust trust;

  /** So many other processes have begun with it, as far as this host has seen. */
  long knownAttempts;

  Optional<String> failure = Optional.empty();

  /** A joint turn has begun this command, and has gone on without it. */
  Optional<HandlerRun> earlierRun = Optional.empty();

  /** A transaction with this command may yet be committed. */
  boolean isUncertain;

  private final List<Waiter> waiters = new ArrayList<>(1);

  Pending(Asked asked) {
    this.input = asked;
    this.scheduler = Optional.empty();
    this.trust = Trust.TRUSTED;
  }

  Pending(Due due, boolean isInherited, ActorRef<EntityScheduler.Command> scheduler) {
    this.input = due;
    this.scheduler = Optional.of(scheduler);
    this.trust = isInherited ? Trust.INHERITED : Trust.TRUSTED;
  }

  /** The host gives up before the gateway does, since it may know that nothing was applied. */
  static long deadline(ClientRequest request, long nowNanos) {
    return nowNanos + request.timeLeft().toNanos() / 10 * 9;
  }

  void await(ClientRequest request, long nowNanos) {
    waiters.add(new Waiter(request, deadline(request, nowNanos)));
  }

  int waiters() {
    return waiters.size();
  }

  boolean isTooOld(long nowMillis) {
    return input instanceof Asked asked && nowMillis > asked.lastRunMillis();
  }

  /** Answers all who wait, with the number of each request. */
  void answer(LongFunction<ClientReply> reply) {
    for (Waiter waiter : waiters)
      waiter.request().replyTo().tell(reply.apply(waiter.request().requestId()));
    waiters.clear();
  }

  /** Tells whether a client has asked, and nobody waits any longer. */
  boolean isOverdue(long nowNanos) {
    return scheduler.isEmpty()
        && waiters.stream().allMatch(waiter -> nowNanos - waiter.deadlineNanos() >= 0);
  }
}
