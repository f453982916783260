package folkmoot.pow;

import folkmoot.node.store.StoreFailedException;
import folkmoot.pow.chain.Chain;
import folkmoot.pow.chain.Pool;
import folkmoot.pow.rules.Block;
import folkmoot.pow.rules.BlockId;
import folkmoot.pow.rules.Header;
import folkmoot.pow.rules.Write;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.monitor.ReplicaReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Runs the protocol for one group at one node (Nakamoto 2008, §5). It waits for the disk, so a
 * block is durable before any client or member hears of it from here.
 */
final class Replica {
  private static final Duration TICK = Duration.ofMillis(250);

  /** Writes that arrive within this time cause one new candidate. */
  private static final Duration GATHER = Duration.ofMillis(10);

  sealed interface Command {}

  record Execute(ClientRequest request) implements Command {}

  record Received(String from, byte[] gossip, Runnable onTaken) implements Command {}

  record Describe(ActorRef<EngineReport> replyTo) implements Command {}

  record Close() implements Command {}

  private record Found(Block block) implements Command {}

  private enum Timer implements Command {
    TICK,
    GATHERED
  }

  /** Tells which write was the first in the pool at a tick, and where the chain ended then. */
  private record FirstWrite(UUID id, Header tip) {
    boolean wasLeftOutSince(FirstWrite earlier) {
      return id.equals(earlier.id) && !tip.equals(earlier.tip);
    }
  }

  private final TimerScheduler<Command> timers;
  private final Member member;
  private final ActorRef<Miner.Command> miner;
  private final ActorRef<Block> found;
  private final Chain chain;
  private final Pool pool;
  private final Peers peers;
  private final CatchUp catchUp;
  private final Requests requests;
  private final PowMeters meters;
  private Optional<FirstWrite> firstWrite = Optional.empty();
  private long tipSinceNanos;
  private boolean isDiskFull;

  private Replica(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Member member,
      ActorRef<Miner.Command> miner,
      AtomicLong poolBytes) {
    this.timers = timers;
    this.member = member;
    this.miner = miner;
    this.found = context.messageAdapter(Block.class, Found::new);
    this.chain = member.openChain();
    this.pool = new Pool(chain.ledger(), poolBytes);
    this.peers = new Peers(member, chain);
    this.catchUp = new CatchUp(member, chain, peers);
    this.requests = new Requests(member, chain, pool, peers);
    this.meters = PowMeters.of(member.node().meters(), member.group().id());
    this.tipSinceNanos = member.nanos();
  }

  static Behavior<Command> create(
      Member member, ActorRef<Miner.Command> miner, AtomicLong poolBytes) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(
            timers -> new Replica(context, timers, member, miner, poolBytes).start()));
  }

  private Behavior<Command> start() {
    member.engine().observer().opened(chain);
    onTick();
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Execute execute -> onExecute(execute.request());
          case Found each -> onFound(each.block());
          case Received received -> onReceived(received);
          case Describe describe -> onDescribe(describe);
          case Close _ -> onClose();
          case Timer.TICK -> onTick();
          case Timer.GATHERED -> mine();
        });
  }

  private Behavior<Command> onExecute(ClientRequest request) {
    requests.execute(request, isDiskFull);
    if (request.operation().changes()) mineSoon();
    return Behaviors.same();
  }

  private Behavior<Command> onFound(Block block) {
    meters.mined().add(1);
    store(List.of(block), last -> peers.offer(new Gossip.Mined(block)));
    return Behaviors.same();
  }

  private Behavior<Command> onReceived(Received received) {
    received.onTaken().run();
    Optional<Gossip> gossip = Gossip.decode(received.gossip());
    if (gossip.isPresent() && peers.contains(received.from()))
      onGossip(received.from(), gossip.get());
    else meters.invalid().add(1);
    return Behaviors.same();
  }

  private void onGossip(String from, Gossip gossip) {
    switch (gossip) {
      case Gossip.Writes some -> {
        some.writes().forEach(pool::offer);
        mineSoon();
      }
      // If its parent is missing, the next status of the sender starts a fetch.
      case Gossip.Mined mined -> store(List.of(mined.block()), last -> {});
      case Gossip.Status status -> {
        peers.heard(from, status);
        catchUp.fetchIfBehind();
      }
      case Gossip.Fetch fetch -> catchUp.answer(from, fetch);
      case Gossip.Fetched part -> store(part.blocks(), last -> catchUp.stored(from, part, last));
    }
  }

  /** Adds blocks to the chain. A full disk drops them, and the next block tries it again. */
  private void store(List<Block> blocks, Consumer<BlockId> whenDurable) {
    Header before = chain.tip();
    try {
      Chain.Added added = chain.add(blocks);
      meters.count(added);
      if (added.last().isPresent()) isDiskFull = false;
      added.last().ifPresent(whenDurable);
    } catch (StoreFailedException failed) {
      if (!failed.isForWantOfRoom()) throw failed;
      isDiskFull = true;
    }
    if (!chain.tip().equals(before)) onNewTip();
  }

  private void onNewTip() {
    tipSinceNanos = member.nanos();
    member.engine().observer().changed(chain);
    pool.removeMined();
    mine();
    sendStatus();
    requests.answerConfirmed();
  }

  /** Repeats all that may have been lost. */
  private Behavior<Command> onTick() {
    timers.startSingleTimer(Timer.TICK, TICK);
    sendStatus();
    requests.answerLate();
    if (peers.anyoneMines()) passOnWrites();
    return mine();
  }

  /**
   * Sends the first writes of the pool to the others, who may lack them: a message can be lost, and
   * only the members of the losing branch know its undone writes.
   *
   * <p>A member that mines sends them only after a block has left them out. It cannot count on a
   * block of its own. If that takes 150 ms to store and send, and the others find an empty one
   * every 100 ms, it loses every race.
   */
  private void passOnWrites() {
    List<Write> writes = pool.next();
    if (writes.isEmpty()) return;
    FirstWrite first = new FirstWrite(writes.get(0).id(), chain.tip());
    boolean wasLeftOut = firstWrite.filter(first::wasLeftOutSince).isPresent();
    firstWrite = Optional.of(first);
    if (wasLeftOut || !member.engine().budget().mines()) peers.offer(new Gossip.Writes(writes));
  }

  private void sendStatus() {
    Header tip = chain.tip();
    peers.broadcast(new Gossip.Status(tip, chain.locator(), member.engine().budget().permille()));
    meters.height().set(tip.height());
    meters.difficulty().set(tip.difficulty());
    meters.pool().set(pool.size());
  }

  private void mineSoon() {
    if (!timers.isTimerActive(Timer.GATHERED)) timers.startSingleTimer(Timer.GATHERED, GATHER);
  }

  private Behavior<Command> mine() {
    if (!member.engine().budget().mines()) return Behaviors.same();
    String group = member.group().id();
    if (peers.areFarAhead()) miner.tell(new Miner.Cancel(group));
    else miner.tell(new Miner.Mine(group, chain.candidate(pool.next()), tipSinceNanos, found));
    return Behaviors.same();
  }

  /** Reports no stage "committed", since nothing ever is. */
  private Behavior<Command> onDescribe(Describe describe) {
    long height = chain.tip().height();
    long confirmed = Math.max(0, height - Option.CONFIRMATIONS.of(member.settings()) + 1);
    List<ReplicaReport.Stage> stages =
        List.of(
            new ReplicaReport.Stage("mined", height),
            new ReplicaReport.Stage("confirmed", confirmed));
    Role role = peers.areFarAhead() ? Role.RECOVERING : Role.PEER;
    ReplicaReport report =
        new ReplicaReport(
            member.group().id(), role, 0, Optional.empty(), stages, List.of(), peers.lags());
    describe.replyTo().tell(report.refusingWrites(isDiskFull || !peers.anyoneMines()));
    return Behaviors.same();
  }

  private Behavior<Command> onClose() {
    miner.tell(new Miner.Cancel(member.group().id()));
    requests.close();
    pool.clear();
    return Behaviors.stopped();
  }
}
