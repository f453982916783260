package folkmoot.node.simulation;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.NodeActors;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Keyed;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;

/** Asks simulated nodes as the Java client does: any of them, again and again, with one key. */
final class EntityCalls {
  private static final Duration ATTEMPT = Duration.ofSeconds(2);
  private static final long PATIENCE_NANOS = Duration.ofSeconds(20).toNanos();

  private final EntityNodes nodes;
  private final Random chance;
  private long numbers;

  EntityCalls(EntityNodes nodes) {
    this.nodes = nodes;
    this.chance = nodes.world.lots().of("entity calls", 0);
  }

  /**
   * How a call has ended.
   *
   * @param last the answer to its last attempt
   * @param isUncertain true if an attempt may have been applied, and none was told so
   */
  record Result(Answer last, boolean isUncertain) {}

  /** Runs a command, and tells the judge how it has ended. */
  void ask(
      EntityId entity,
      String command,
      byte[] body,
      Optional<String> idempotencyKey,
      Consumer<Result> then) {
    IdempotencyKey key =
        new IdempotencyKey(
            idempotencyKey
                .map(text -> Digest.of(text.getBytes(StandardCharsets.UTF_8)))
                .orElse(new Digest(0, ++numbers)),
            Digest.of(command.getBytes(StandardCharsets.UTF_8), body));
    long remember =
        idempotencyKey.isPresent()
            ? EntityLimits.USUAL_REMEMBER_MILLIS
            : EntityLimits.LEAST_REMEMBER_MILLIS;
    long invoked = nowNanos();
    new Attempts(
            entity,
            machine ->
                new Operation.Ask(
                    entity.type(),
                    entity.id(),
                    command,
                    body,
                    key,
                    remember,
                    machine.wallMillis() - (nowNanos() - invoked) / 1_000_000),
            result -> {
              Optional<ClientReply.EntityAnswer> answer =
                  result
                      .last()
                      .clientReply()
                      .filter(ClientReply.EntityAnswer.class::isInstance)
                      .map(ClientReply.EntityAnswer.class::cast);
              nodes
                  .world
                  .findings()
                  .note(
                      "%s of %s is told %s",
                      command,
                      entity,
                      answer
                          .map(told -> new String(told.json(), StandardCharsets.UTF_8))
                          .orElseGet(result::toString));
              nodes.judge.told(
                  new EntityJudge.Told(
                      EntityKeys.receipt(entity, key.name()),
                      invoked,
                      nowNanos(),
                      answer,
                      answer.isPresent() || result.isUncertain()));
              then.accept(result);
            })
        .next();
  }

  void read(EntityId entity, ReadLevel level, Consumer<Result> then) {
    new Attempts(entity, machine -> new Operation.Read(EntityKeys.record(entity), level, 0), then)
        .next();
  }

  private long nowNanos() {
    return nodes.world.time().nowNanos();
  }

  private final class Attempts {
    private final EntityId entity;
    private final Function<SimulatedMachine, Operation> operation;
    private final Consumer<Result> then;
    private final long beganNanos = nowNanos();
    private int number;
    private boolean isUncertain;

    Attempts(
        EntityId entity, Function<SimulatedMachine, Operation> operation, Consumer<Result> then) {
      this.entity = entity;
      this.operation = operation;
      this.then = then;
    }

    void next() {
      int attempt = number;
      SimulatedMachine machine = nodes.members().get(chance.nextInt(nodes.members().size()));
      Optional<NodeActors> node = nodes.node(machine).map(running -> running.actors);
      Optional<Keyspace> keyspace =
          node.flatMap(actors -> actors.keyspaces.find(EntityNodes.KEYSPACE));
      if (keyspace.isEmpty()) {
        nodes.world.after(1, () -> onAnswer(attempt, new Answer.Stopped()));
        return;
      }
      node.get()
          .client
          .submit(
              keyspace.get().groupOf(entity.toString()).id(),
              operation.apply(machine),
              RequestOptions.of(ATTEMPT),
              answer -> nodes.world.after(1, () -> onAnswer(attempt, answer)));
      nodes.world.after(
          (int) ATTEMPT.toMillis() + 300, () -> onAnswer(attempt, new Answer.Timeout()));
    }

    private void onAnswer(int attempt, Answer answer) {
      if (attempt != number) return;
      number++;
      ClientReply reply = answer.clientReply().orElse(null);
      isUncertain |=
          answer instanceof Answer.Timeout
              || (reply instanceof ClientReply.Conflict conflict
                  && conflict.code().equals(Keyed.FORGOTTEN));
      boolean mayPass = reply == null || reply instanceof ClientReply.Overloaded;
      if (mayPass && nowNanos() - beganNanos < PATIENCE_NANOS)
        nodes.world.after(20 + chance.nextInt(200), this::next);
      else then.accept(new Result(answer, isUncertain));
    }
  }
}
