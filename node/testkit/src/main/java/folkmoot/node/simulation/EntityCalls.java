package folkmoot.node.simulation;

import folkmoot.client.transport.AttemptResult;
import folkmoot.client.transport.CallStamps;
import folkmoot.client.transport.CallState.Next;
import folkmoot.client.transport.Repeat;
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
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.once.Digest;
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

/** Asks simulated nodes as the Java client does: any of them, and again by the same rule. */
final class EntityCalls {
  private static final Duration ATTEMPT = Duration.ofSeconds(2);
  private static final Duration PATIENCE = Duration.ofSeconds(20);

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
  record Result(Answer last, boolean isUncertain) {
    /** Tells whether it was refused because an entity has too many parked commands. */
    boolean isOverfull() {
      return last.clientReply().orElse(null) instanceof ClientReply.Overloaded refusal
          && refusal.limit().equals(EntityRefusals.OVERFULL);
    }
  }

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
    ask(
        entity,
        command,
        body,
        idempotencyKey,
        EntityLimits.USUAL_REMEMBER_MILLIS,
        Optional.empty(),
        then);
  }

  /** Does the same, names the code of the client, and has a given key remembered for so long. */
  void ask(
      EntityId entity,
      String command,
      byte[] body,
      Optional<String> idempotencyKey,
      long rememberMillis,
      Optional<Operation.Ask.Caller> caller,
      Consumer<Result> then) {
    IdempotencyKey key =
        new IdempotencyKey(
            idempotencyKey
                .map(text -> Digest.of(text.getBytes(StandardCharsets.UTF_8)))
                .orElse(new Digest(0, ++numbers)),
            Digest.of(command.getBytes(StandardCharsets.UTF_8), body));
    IdempotencyKey sent = idempotencyKey.isPresent() ? key.chosenByCaller() : key;
    long remember =
        idempotencyKey.isPresent() ? rememberMillis : EntityLimits.LEAST_REMEMBER_MILLIS;
    long invoked = nowNanos();
    new Attempts(
            entity,
            newCall(Repeat.WITH_KEY, key, entity),
            (firstSentMillis, stamp) ->
                new Operation.Ask(
                        entity.type(),
                        entity.id(),
                        command,
                        body,
                        sent.stamped(stamp),
                        remember,
                        firstSentMillis)
                    .from(caller),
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

  private SimulatedCall newCall(Repeat repeat, IdempotencyKey key, EntityId entity) {
    return new SimulatedCall(
        nodes.cluster, repeat, key.name().toString(), stamps, () -> nodes.groupOf(entity));
  }

  /** One command of a bundle, and who is told how it has ended. */
  @SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
  record Bundled(EntityId entity, String command, byte[] body, Consumer<Result> then) {}

  /** Runs commands as one bundle, and sends those alone that its hosts leave out. */
  void askTogether(List<Bundled> calls, Consumer<String> count) {
    IdempotencyKey key = new IdempotencyKey(new Digest(1, ++numbers), new Digest(1, numbers));
    long invoked = nowNanos();
    for (BundlePart part : divide(calls, nodes.created()).parts(key, 0)) {
      SimulatedCall bundle =
          newCall(Repeat.IN_BUNDLE, key, calls.get(part.positions()[0]).entity());
      Attempts attempts =
          new Attempts(
              bundle,
              (keyspace, firstSentMillis, stamp) ->
                  divide(calls, keyspace).parts(key.stamped(stamp), firstSentMillis).stream()
                      .filter(piece -> has(part, piece.positions()[0]))
                      .toList(),
              result -> {
                for (int position : part.positions())
                  if (bundle.next() == Next.ALONE)
                    sendAlone(calls.get(position), receiptKey(part, position), invoked);
                  else onBundled(part, position, calls.get(position), invoked, result, count);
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

  private static String receiptKey(BundlePart part, int position) {
    Operation.Ask ask = (Operation.Ask) part.operation();
    return CommandBundle.isBundle(ask)
        ? AskedBundle.of(ask).commands().stream()
            .filter(entry -> entry.position() == position)
            .findFirst()
            .orElseThrow()
            .input()
            .key()
        : Asked.of(ask).key();
  }

  /** The judge then requires that the bundle has not applied the command. */
  private void sendAlone(Bundled call, String keyInBundle, long invoked) {
    nodes.judge.told(
        new EntityJudge.Told(keyInBundle, invoked, nowNanos(), Optional.empty(), false));
    ask(call.entity(), call.command(), call.body(), Optional.empty(), call.then());
  }

  private void onBundled(
      BundlePart part,
      int position,
      Bundled call,
      long invoked,
      Result result,
      Consumer<String> count) {
    String key = receiptKey(part, position);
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
      sendAlone(call, key, invoked);
      return;
    }
    if (CommandBundle.isBundle((Operation.Ask) part.operation()))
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
            new SimulatedCall(nodes.cluster, Repeat.READ),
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
    private final SimulatedCall call;
    private final Pieces pieces;
    private final Consumer<Result> then;
    private int number;

    Attempts(
        EntityId entity,
        SimulatedCall call,
        BiFunction<Long, Optional<Long>, Operation> operation,
        Consumer<Result> then) {
      this(
          call,
          (keyspace, firstSentMillis, stamp) ->
              List.of(
                  new BundlePart(
                      keyspace.groupOf(entity.toString()).id(),
                      new int[0],
                      operation.apply(firstSentMillis, stamp),
                      Optional.empty())),
          then);
    }

    Attempts(SimulatedCall call, Pieces pieces, Consumer<Result> then) {
      this.call = call;
      this.pieces = pieces;
      this.then = then;
    }

    /** Sends one more attempt after some time, whose answer nobody hears. */
    void duplicate(int delayMillis) {
      call.after(AttemptResult.NO_ANSWER);
      nodes.world.after(delayMillis, () -> send(-1, ageMillis(), call.stamp()));
    }

    void next() {
      long ageMillis = ageMillis();
      Optional<Long> stamp = call.stamp();
      if (holdsBack.test(() -> send(-1, ageMillis, stamp))) onAnswer(number, new Answer.Timeout());
      else send(number, ageMillis, stamp);
    }

    private long ageMillis() {
      return call.ageMillis().orElse(0L);
    }

    private void send(int attempt, long ageMillis, Optional<Long> stamp) {
      SimulatedMachine machine =
          nodes.cluster.members().get(chance.nextInt(nodes.cluster.members().size()));
      Optional<NodeActors> node = nodes.cluster.node(machine).map(running -> running.actors);
      Optional<Keyspace> keyspace =
          node.flatMap(actors -> actors.keyspaces.find(EntityNodes.KEYSPACE));
      if (keyspace.isEmpty()) {
        nodes.world.after(1, () -> onAnswer(attempt, new Answer.Stopped()));
        return;
      }
      List<BundlePart> sent = pieces.of(keyspace.get(), machine.wallMillis() - ageMillis, stamp);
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
     * Returns the answers of all pieces as one, or else a failure, after which all are repeated. A
     * refusal of one piece says nothing of another that may be applied.
     */
    private Answer join(List<Map.Entry<BundlePart, Answer>> answers) {
      List<CommandBundle.Answer> all = new ArrayList<>();
      ClientReply.EntityAnswer last = null;
      for (var each : answers) {
        if (!(each.getValue().clientReply().orElse(null)
            instanceof ClientReply.EntityAnswer told)) {
          return answers.stream().map(Map.Entry::getValue).anyMatch(CrossWorld::mayBeApplied)
              ? new Answer.Timeout()
              : each.getValue();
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
      Next step = call.after(answer);
      Result result = new Result(answer, step != Next.DONE && call.mayBeApplied());
      // A client that waited for an operator would make no further load.
      boolean isRepeated = (step == Next.AGAIN || step == Next.AT_ONCE) && !result.isOverfull();
      if (isRepeated && call.elapsed().compareTo(PATIENCE) < 0)
        nodes.world.after(step == Next.AT_ONCE ? 1 : 20 + chance.nextInt(200), this::next);
      else then.accept(result);
    }
  }
}
