package folkmoot.pow;

import folkmoot.pow.chain.Chain;
import folkmoot.pow.chain.Pool;
import folkmoot.pow.rules.Position;
import folkmoot.pow.rules.PowRules;
import folkmoot.pow.rules.Write;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.engine.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;

/** Answers each request of a client once: a read at once, a write when it is deep enough. */
final class Requests {
  private static final List<String> VERBS =
      PowStrategy.INSTANCE.features().stream().map(Feature::label).toList();

  /** Holds no value, so a waiting write takes little memory once it is mined. */
  private record Waiting(
      UUID write,
      String key,
      int confirmations,
      long deadlineNanos,
      long requestId,
      ActorRef<ClientReply> replyTo) {}

  private final Member member;
  private final Chain chain;
  private final Pool pool;
  private final Peers peers;
  private final Answers answers;
  private final List<Waiting> waiting = new ArrayList<>();

  Requests(Member member, Chain chain, Pool pool, Peers peers) {
    this.member = member;
    this.chain = chain;
    this.pool = pool;
    this.peers = peers;
    String self = member.node().self().nodeId();
    this.answers = new Answers(new ClientReply.Served(self, Role.PEER, Optional.empty()));
  }

  void execute(ClientRequest request, boolean isDiskFull) {
    long id = request.requestId();
    if (!(request.operation() instanceof Operation.EngineCall call)
        || !VERBS.contains(call.verb())) {
      request
          .replyTo()
          .tell(
              new ClientReply.Refused(
                  id, "not_offered", "This keyspace offers read, put and delete"));
      return;
    }
    Optional<ClientReply> refusal = check(id, call).or(() -> admit(id, call, isDiskFull));
    if (refusal.isPresent()) request.replyTo().tell(refusal.get());
    else if (call.mayChange()) write(request, call);
    else request.replyTo().tell(read(id, call));
  }

  private static Optional<ClientReply> check(long id, Operation.EngineCall call) {
    String confirmations = call.parameters().get(Option.CONFIRMATIONS.label);
    if (confirmations != null && !Option.CONFIRMATIONS.allows(confirmations))
      return refused(
          id, "invalid_confirmations", "confirmations " + Option.CONFIRMATIONS.allowed());
    String level = call.parameters().get(PowStrategy.CONSISTENCY);
    if (level != null && !level.equalsIgnoreCase(ReadLevel.EVENTUAL.label()))
      return refused(id, "unknown_level", "consistency can only be eventual in this keyspace");
    return Optional.empty();
  }

  private static Optional<ClientReply> refused(long id, String code, String parameter) {
    return Optional.of(new ClientReply.Refused(id, code, "Parameter " + parameter));
  }

  private Optional<ClientReply> admit(long id, Operation.EngineCall call, boolean isDiskFull) {
    if (call.mayChange() && isDiskFull)
      return Optional.of(new ClientReply.DiskFull(id, answers.served()));
    if (peers.areFarAhead()) return Optional.of(answers.catchingUp(id));
    if (!call.mayChange()) return Optional.empty();
    if (!peers.anyoneMines()) return Optional.of(answers.noMiner(id));
    if (pool.isFull() || waiting.size() >= Pool.MAX_WRITES)
      return Optional.of(
          new ClientReply.Overloaded(id, "pool_full", Option.BLOCK_MILLIS.of(member.settings())));
    return Optional.empty();
  }

  private ClientReply read(long id, Operation.EngineCall call) {
    long height = Math.max(0, chain.tip().height() - confirmations(call, 1) + 1);
    return chain
        .ledger()
        .read(call.key(), height)
        .filter(version -> version.value().length > 0)
        .map(version -> answers.found(id, call.key(), version.value(), finality(version.height())))
        .orElseGet(() -> answers.absent(id, call.key()));
  }

  private void write(ClientRequest request, Operation.EngineCall call) {
    UUID id = new UUID(member.random().nextLong(), member.random().nextLong());
    boolean deletes = call.verb().equals(Feature.DELETE.label());
    Write write = new Write(id, call.key(), deletes ? new byte[0] : call.body());
    pool.offer(write);
    peers.offer(new Gossip.Writes(List.of(write)));
    int wanted = confirmations(call, Option.CONFIRMATIONS.of(member.settings()));
    long deadline = member.nanos() + request.timeLeft().toNanos();
    waiting.add(
        new Waiting(id, call.key(), wanted, deadline, request.requestId(), request.replyTo()));
  }

  private static int confirmations(Operation.EngineCall call, int byDefault) {
    String given = call.parameters().get(Option.CONFIRMATIONS.label);
    return given == null ? byDefault : Integer.parseInt(given);
  }

  void answerConfirmed() {
    long tipHeight = chain.tip().height();
    waiting.removeIf(each -> answerIfConfirmed(each, tipHeight));
  }

  private boolean answerIfConfirmed(Waiting each, long tipHeight) {
    Optional<Position> position = chain.ledger().position(each.write());
    PowRules.ConfirmationRule rule = member.engine().rules().confirmation();
    if (position.isEmpty() || rule.confirmations(position.get(), tipHeight) < each.confirmations())
      return false;
    Answers.Finality finality = finality(position.get().height());
    member.engine().observer().confirmed(each.write(), each.confirmations(), finality.undoChance());
    each.replyTo().tell(answers.written(each.requestId(), each.key(), finality));
    return true;
  }

  private Answers.Finality finality(long height) {
    double assumed = Option.RIVAL_PERCENT.of(member.settings()) / 100.0;
    double rival = member.engine().rules().rival().share(assumed, peers.shareWithout(height));
    return new Answers.Finality(height, chain.tip().height() - height + 1, rival);
  }

  void answerLate() {
    long now = member.nanos();
    giveUp(each -> now - each.deadlineNanos() >= 0);
  }

  void close() {
    giveUp(each -> true);
  }

  private void giveUp(Predicate<Waiting> isOver) {
    for (Waiting each : waiting)
      if (isOver.test(each)) each.replyTo().tell(answers.unknown(each.requestId()));
    waiting.removeIf(isOver);
  }
}
