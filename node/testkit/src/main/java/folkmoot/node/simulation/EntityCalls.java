package folkmoot.node.simulation;

import folkmoot.client.transport.CallStamps;
import folkmoot.gateway.Answer;
import folkmoot.gateway.client.BundlePart;
import folkmoot.gateway.client.CommandSplit;
import folkmoot.gateway.client.Origins;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.NodeActors;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.entity.Asked;
import folkmoot.protocol.entity.AskedBundle;
import folkmoot.protocol.entity.CommandBundle;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Keyed;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Asks simulated nodes as the Java client does: any of them, again and again, with one key. */
final class EntityCalls {
  private static final Duration ATTEMPT = Duration.ofSeconds(2);
  private static final long PATIENCE_NANOS = Duration.ofSeconds(20).toNanos();

  private final EntityNodes nodes;
  private final Random chance;
  private long numbers;
  private Optional<CallStamps> stamps = Optional.empty();
  private Predicate<Runnable> holdsBack = attempt -> false;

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

  /** From now on calls have stamps. The proxy returns true if it delivers an attempt later. */
  void stampWith(CallStamps source, Predicate<Runnable> proxy) {
    stamps = Optional.of(source);
    holdsBack = proxy;
  }

  /** Runs a command, and tells the judge how it has ended. */
  void ask(
      EntityId entity,
      String command,
      byte[] body,
      Optional<String> idempotencyKey,
      Consumer<Result> then) {
    ask(entity, command, body, idempotencyKey, EntityLimits.USUAL_REMEMBER_MILLIS, then);
  }

  /** Does the same, and has a given key remembered for so long. */
  void ask(
      EntityId entity,
      String command,
      byte[] body,
      Optional<String> idempotencyKey,
      long rememberMillis,
      Consumer<Result> then) {
    IdempotencyKey key =
        new IdempotencyKey(
            idempotencyKey
                .map(text -> Digest.of(text.getBytes(StandardCharsets.UTF_8)))
                .orElse(new Digest(0, ++numbers)),
            Digest.of(command.getBytes(StandardCharsets.UTF_8), body));
    long remember =
        idempotencyKey.isPresent() ? rememberMillis : EntityLimits.LEAST_REMEMBER_MILLIS;
    long invoked = nowNanos();
    new Attempts(
            entity,
            (firstSentMillis, stamp) ->
                new Operation.Ask(
                    entity.type(),
                    entity.id(),
                    command,
                    body,
                    key.stamped(stamp),
                    remember,
                    firstSentMillis),
            result -> {
              tell(
                  command + " of " + entity,
                  EntityKeys.receipt(entity, key.name()),
                  invoked,
                  result);

              then.accept(result);
            })
        .next();
  }

  /** One command of a bundle, and who is told how it has ended. */
  @SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
  record Bundled(EntityId entity, String command, byte[] body, Consumer<Result> then) {}

  /** Runs commands as one bundle, and sends those alone that its hosts leave out. */
  void askTogether(List<Bundled> calls, Consumer<String> count) {
    IdempotencyKey key = new IdempotencyKey(new Digest(1, ++numbers), new Digest(1, numbers));
    long invoked = nowNanos();
    for (BundlePart part : divide(calls, nodes.created()).parts(key, 0)) {
      Attempts attempts =
          new Attempts(
              calls.get(part.positions()[0]).entity(),
              (keyspace, firstSentMillis, stamp) ->
                  divide(calls, keyspace).parts(key.stamped(stamp), firstSentMillis).stream()
                      .filter(piece -> has(part, piece.positions()[0]))
                      .toList(),
              result -> {
                for (int position : part.positions())
                  onBundled(part, position, calls.get(position), invoked, result, count);
              });
      // A proxy may repeat a request, and a copy may be delayed.
      if (chance.nextInt(4) == 0)
        attempts.duplicate(chance.nextBoolean() ? 0 : chance.nextInt(300));
      attempts.next();
    }
  }

  private CommandSplit divide(List<Bundled> calls, Keyspace keyspace) {
    CommandSplit split = new CommandSplit(new Origins(keyspace, nodes.ancestorRule()));
    for (int position = 0; position < calls.size(); position++) {
      Bundled call = calls.get(position);
      split.add(
          keyspace.groupOf(call.entity().toString()).id(),
          call.entity().type(),
          Optional.of(
              new CommandBundle.Command(
                  position, call.entity().id(), call.command(), call.body())));
    }
    return split;
  }

  private static boolean has(BundlePart part, int position) {
    return Arrays.binarySearch(part.positions(), position) >= 0;
  }

  private void onBundled(
      BundlePart part,
      int position,
      Bundled call,
      long invoked,
      Result result,
      Consumer<String> count) {
    Operation.Ask ask = (Operation.Ask) part.operation();
    String key =
        CommandBundle.isBundle(ask)
            ? AskedBundle.of(ask).commands().stream()
                .filter(entry -> entry.position() == position)
                .findFirst()
                .orElseThrow()
                .input()
                .key()
            : Asked.of(ask).key();
    if (!(result.last().clientReply().orElse(null) instanceof ClientReply.EntityAnswer whole)) {
      tell(call.command() + " of " + call.entity(), key, invoked, result);
      call.then().accept(result);
      return;
    }
    Optional<CommandBundle.Answer> own =
        CommandSplit.answers(part, whole).stream()
            .filter(answer -> answer.position() == position)
            .findFirst();
    if (own.isEmpty()) {
      count.accept("left_out");
      nodes.judge.told(new EntityJudge.Told(key, invoked, nowNanos(), Optional.empty(), false));
      ask(call.entity(), call.command(), call.body(), Optional.empty(), call.then());
      return;
    }
    if (CommandBundle.isBundle(ask))
      count.accept(whole.repeated() ? "bundled_repeated" : "bundled");
    ClientReply reply =
        new ClientReply.EntityAnswer(
            0, own.get().status(), own.get().json(), whole.repeated(), whole.at(), whole.served());
    Result answered = new Result(new Answer.Replied(reply), false);
    tell(call.command() + " of " + call.entity(), key, invoked, answered);
    call.then().accept(answered);
  }

  private void tell(String command, String key, long invokedNanos, Result result) {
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
            "%s is told %s",
            command,
            answer
                .map(told -> new String(told.json(), StandardCharsets.UTF_8))
                .orElseGet(result::toString));
    nodes.judge.told(
        new EntityJudge.Told(
            key, invokedNanos, nowNanos(), answer, answer.isPresent() || result.isUncertain()));
  }

  void read(EntityId entity, ReadLevel level, Consumer<Result> then) {
    new Attempts(
            entity,
            (firstSentMillis, stamp) -> new Operation.Read(EntityKeys.record(entity), level, 0),
            then)
        .next();
  }

  private long nowNanos() {
    return nodes.world.time().nowNanos();
  }

  /**
   * Makes the requests of one attempt. There are several if a split has divided a part of a bundle.
   */
  private interface Pieces {
    List<BundlePart> of(Keyspace keyspace, long firstSentMillis, Optional<Long> stamp);
  }

  private final class Attempts {
    private final EntityId entity;
    private final Pieces pieces;
    private final Consumer<Result> then;
    private final long beganNanos = nowNanos();
    private final Optional<CallStamps.Stamp> stamp;
    private int number;
    private boolean isUncertain;

    Attempts(
        EntityId entity,
        BiFunction<Long, Optional<Long>, Operation> operation,
        Consumer<Result> then) {
      this(
          entity,
          (keyspace, firstSentMillis, stamp) ->
              List.of(
                  new BundlePart(
                      keyspace.groupOf(entity.toString()).id(),
                      new int[0],
                      operation.apply(firstSentMillis, stamp),
                      Optional.empty())),
          then);
    }

    Attempts(EntityId entity, Pieces pieces, Consumer<Result> then) {
      this.entity = entity;
      this.pieces = pieces;
      this.then = then;
      this.stamp = stamps.map(all -> all.next(() -> nodes.groupOf(entity)));
    }

    /** Sends one more attempt after some time, whose answer nobody hears. */
    void duplicate(int delayMillis) {
      isUncertain = true;
      nodes.world.after(delayMillis, () -> send(-1, ageMillis()));
    }

    void next() {
      long ageMillis = ageMillis();
      if (holdsBack.test(() -> send(-1, ageMillis))) onAnswer(number, new Answer.Timeout());
      else send(number, ageMillis);
    }

    private long ageMillis() {
      return (nowNanos() - beganNanos) / 1_000_000;
    }

    private void send(int attempt, long ageMillis) {
      SimulatedMachine machine =
          nodes.cluster.members().get(chance.nextInt(nodes.cluster.members().size()));
      Optional<NodeActors> node = nodes.cluster.node(machine).map(running -> running.actors);
      Optional<Keyspace> keyspace =
          node.flatMap(actors -> actors.keyspaces.find(EntityNodes.KEYSPACE));
      if (keyspace.isEmpty() || (stamp.isPresent() && !LateCalls.knowsStamps(node.get().client))) {
        nodes.world.after(1, () -> onAnswer(attempt, new Answer.Stopped()));
        return;
      }
      List<BundlePart> sent =
          pieces.of(
              keyspace.get(), machine.wallMillis() - ageMillis, stamp.map(CallStamps.Stamp::value));
      List<Map.Entry<BundlePart, Answer>> answers = new ArrayList<>();
      for (BundlePart piece : sent)
        piece.submit(
            node.get().client,
            RequestOptions.of(ATTEMPT),
            answer -> {
              answers.add(Map.entry(piece, answer));
              if (answers.size() == sent.size())
                nodes.world.after(
                    1, () -> onAnswer(attempt, sent.size() == 1 ? answer : join(answers)));
            });
      nodes.world.after(
          (int) ATTEMPT.toMillis() + 300, () -> onAnswer(attempt, new Answer.Timeout()));
    }

    /**
     * Returns the answers of all pieces as one, or else a failure, after which all are repeated.
     */
    private Answer join(List<Map.Entry<BundlePart, Answer>> answers) {
      List<CommandBundle.Answer> all = new ArrayList<>();
      ClientReply.EntityAnswer last = null;
      for (var each : answers) {
        if (!(each.getValue().clientReply().orElse(null)
            instanceof ClientReply.EntityAnswer told)) {
          isUncertain |=
              answers.stream().map(Map.Entry::getValue).anyMatch(CrossWorld::mayBeApplied);
          return each.getValue();
        }
        for (CommandBundle.Answer own : CommandSplit.answers(each.getKey(), told))
          if (has(each.getKey(), own.position())) all.add(own);
        last = told;
      }
      nodes.cluster.machines().count("bundle_divided");
      return new Answer.Replied(
          new ClientReply.EntityAnswer(
              0,
              last.status(),
              CommandBundle.encode(all),
              last.repeated(),
              last.at(),
              last.served()));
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
      Optional<ClientReply.Conflict> refusal = LateCalls.refusal(answer);
      if (refusal.isPresent()) {
        ClientReply.Conflict told = refusal.get();
        nodes.cluster.machines().count(told.code());
        mayPass =
            stamp
                .orElseThrow()
                .onRefusal(
                    nodes.groupOf(entity), told.code(), told.logTime().orElseThrow(), isUncertain);
      }
      if (mayPass && nowNanos() - beganNanos < PATIENCE_NANOS)
        nodes.world.after(20 + chance.nextInt(200), this::next);
      else then.accept(new Result(answer, isUncertain));
    }
  }
}
