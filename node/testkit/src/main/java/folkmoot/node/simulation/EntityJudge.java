package folkmoot.node.simulation;

import folkmoot.node.entity.EntityCode;
import folkmoot.node.entity.EntityObserver;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.Asked;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.Turn;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Replays the committed turns of each entity in order, and compares them with what was stored and
 * what clients were told.
 *
 * <p>It adds a witness to the transaction of each turn. So the store itself tells which turns were
 * committed, and in which order, on any engine.
 */
final class EntityJudge {
  static final String WITNESSES = "witness/";

  /** A turn that was sent, the time of its host, those of all nodes, and that of the simulation. */
  record Proposed(Turn turn, long wallMillis, LongSummaryStatistics clocks, long nanos) {}

  /**
   * A command of a client, over all its attempts.
   *
   * @param answer empty if none has come
   * @param mayBeApplied false if each attempt was told that it was not
   */
  record Told(
      String key,
      long invokedNanos,
      long returnedNanos,
      Optional<ClientReply.EntityAnswer> answer,
      boolean mayBeApplied) {}

  /** A command of a client that was committed, and its place among all commands. */
  private record Commit(Asked asked, Effects effects, long place) {}

  private final ViolationLog log;
  private final SimulatedCluster cluster;
  final List<Proposed> proposed = new ArrayList<>();
  private final List<Told> told = new ArrayList<>();
  private final CallJudge.Seen seen = new CallJudge.Seen();

  /** Counts the turns of a restored copy, which get no witnesses. */
  int restoredTurns;

  /** Also sees each run of a handler. */
  EntityObserver watcher = EntityObserver.NONE;

  /** The keys of the calls that a restored copy has made. */
  private final Set<String> restoredCalls = new HashSet<>();

  /** The committed turns in the backup from which the keyspace was restored. */
  private List<Proposed> inherited = List.of();

  EntityJudge(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.log = cluster.world.findings();
  }

  /** Returns what makes this judge forget all that happens from now on, for a restore. */
  Runnable checkpoint(List<ScanRange.Item> witnesses) {
    List<Proposed> turns = committed(witnesses);
    int commands = told.size();
    return () -> {
      inherited = turns;
      told.subList(commands, told.size()).clear();
      seen.attempted().removeIf(key -> !hasCall(turns, key));
    };
  }

  static boolean hasCall(List<Proposed> turns, String key) {
    return commands(turns)
        .flatMap(taken -> taken.effects().calls().stream())
        .anyMatch(call -> call.idempotencyKey().equals(key));
  }

  static Stream<Turn.Taken> commands(List<Proposed> turns) {
    return turns.stream().flatMap(each -> each.turn().taken().stream());
  }

  /** Returns the committed turns, in their order within each partition. */
  List<Proposed> committed(List<ScanRange.Item> witnesses) {
    // A split gives the witnesses of a parent to all its children.
    Set<String> known = new HashSet<>();
    return Stream.concat(
            inherited.stream(),
            witnesses.stream()
                .filter(witness -> known.add(witness.key() + "@" + witness.version()))
                .sorted(Comparator.comparingLong(ScanRange.Item::version))
                .map(this::turnOf))
        .toList();
  }

  /** Returns the observer of a host. It runs {@code beforeCommit} for each transaction. */
  EntityObserver observerAt(SimulatedMachine machine, Runnable beforeCommit) {
    return new EntityObserver() {
      @Override
      public void ran(EntityCode<?, ?, ?> code, EntityCode.Invocation invocation, Effects effects) {
        log.check(
            Arrays.equals(fingerprint(effects), fingerprint(code.run(invocation))),
            "determinism: %s of %s has two results for one state; take time and chance from the"
                + " context",
            invocation.message().command(),
            invocation.message().to());
        watcher.ran(code, invocation, effects);
      }

      @Override
      public Transaction proposed(String group, List<Turn> turns, Transaction transaction) {
        if (group.startsWith(Backups.COPY)) {
          restoredTurns += turns.size();
          for (Turn turn : turns)
            for (Turn.Taken taken : turn.taken())
              taken.effects().calls().forEach(call -> restoredCalls.add(call.idempotencyKey()));
          return transaction;
        }
        List<Step> steps = new ArrayList<>(transaction.then());
        LongSummaryStatistics clocks =
            cluster.members().stream().mapToLong(SimulatedMachine::wallMillis).summaryStatistics();
        for (Turn turn : turns) {
          log.note(
              "%s proposes turn %s of %s: %s",
              machine,
              proposed.size(),
              turn.entity(),
              turn.taken().stream().map(taken -> taken.input().message().command()).toList());
          steps.add(new Step.Put(WITNESSES + proposed.size(), new byte[] {'0'}));
          proposed.add(
              new Proposed(
                  turn,
                  cluster
                      .node(machine)
                      .map(node -> node.actors.clock.wallMillis())
                      .orElse(machine.wallMillis()),
                  clocks,
                  log.nowNanos()));
        }
        beforeCommit.run();
        return new Transaction(
            transaction.compare(), steps, transaction.otherwise(), 0, transaction.window());
      }
    };
  }

  /** The text of an error may name an object by its address, so it does not count. */
  private static byte[] fingerprint(Effects effects) {
    ByteWriter all =
        new ByteWriter()
            .number(effects.status())
            .block(effects.next().encode())
            .block(effects.error().isEmpty() ? effects.json() : new byte[0]);
    effects.scheduled().values().forEach(message -> all.block(message.encode()));
    effects.sent().forEach(message -> all.block(message.encode()));
    effects.calls().forEach(call -> all.block(call.encode()));
    effects.events().forEach(event -> all.block(event.encode()));
    return all.toBytes();
  }

  void told(Told command) {
    told.add(command);
  }

  List<Told> told() {
    return told;
  }

  /** Notes an attempt at a call or an activity, and returns its result. */
  CallResult called(String idempotencyKey, CallResult result) {
    if (!restoredCalls.contains(idempotencyKey)) seen.attempted().add(idempotencyKey);
    if (result instanceof CallResult.Succeeded) seen.succeeded().add(idempotencyKey);
    return result;
  }

  /** Notes that an operator may have ended a call. */
  void cancelled(String idempotencyKey) {
    seen.cancelled().add(idempotencyKey);
  }

  private Proposed turnOf(ScanRange.Item witness) {
    return proposed.get(Integer.parseInt(witness.key().substring(WITNESSES.length())));
  }

  /** Tells whether a command that was sent by this time has replaced this version of a record. */
  boolean mayHaveChanged(List<ScanRange.Item> witnesses, ScanRange.Item record, long byNanos) {
    return witnesses.stream()
        .filter(witness -> witness.version() > record.version())
        .map(this::turnOf)
        .anyMatch(later ->
            later.nanos() <= byNanos
                && EntityKeys.record(later.turn().entity()).equals(record.key())
                && !Arrays.equals(later.turn().before().state(), later.turn().after().state()));
  }

  /** Judges a cluster in which no message and no call waits, by its keys with each prefix. */
  void judge(Function<String, List<ScanRange.Item>> stored) {
    EntityReplay replay = new EntityReplay(log, seen);
    Map<String, List<Commit>> commits = new HashMap<>();
    long place = 0;
    for (Proposed each : committed(stored.apply(WITNESSES))) {
      replay.add(each);
      for (Turn.Taken taken : each.turn().taken())
        if (taken.input() instanceof Asked asked)
          commits
              .computeIfAbsent(asked.key(), first -> new ArrayList<>())
              .add(new Commit(asked, taken.effects(), place++));
    }
    replay.finish(stored);
    SortedMap<String, List<Told>> byKey = new TreeMap<>();
    told.forEach(
        command -> byKey.computeIfAbsent(command.key(), first -> new ArrayList<>()).add(command));
    SortedMap<String, SortedMap<Long, Told>> byEntity = new TreeMap<>();
    byKey.forEach((key, asks) -> {
      List<Commit> own = commits.getOrDefault(key, List.of());
      judgeCommand(key.replace('\1', '/'), asks, own);
      if (asks.size() == 1 && own.size() == 1)
        byEntity
            .computeIfAbsent(own.get(0).asked().message().to().toString(), first -> new TreeMap<>())
            .put(own.get(0).place(), asks.get(0));
    });
    byEntity.forEach(this::judgeOrder);
  }

  /**
   * Judges a cut by the turns that it has. Each message that one of them has sent is either taken
   * by another one, or waits in a record; and none is taken that a later turn sends.
   */
  void judgeCut(List<BackupRecord> records) {
    Map<Long, Message> sent = new LinkedHashMap<>();
    Set<Long> received = new HashSet<>();
    // An erasure answers a parked ask without a turn.
    Set<Long> ofParked = new HashSet<>();
    StringBuilder values = new StringBuilder();
    for (BackupRecord record : records)
      values.append(new String(record.value(), StandardCharsets.ISO_8859_1));
    for (Turn.Taken taken : takenIn(records)) {
      taken.effects().sent().forEach(message -> sent.put(message.nonce(), message));
      if (taken.input() instanceof Due due && due.timer().isEmpty())
        received.add(due.message().nonce());
      if (taken.effects().status() == Receipt.FAILED)
        taken
            .input()
            .message()
            .attached(Attachment.Question.class)
            .ifPresent(ask -> ofParked.add(ask.onFailure().nonce()));
    }
    for (Proposed each : proposed)
      for (Turn.Taken taken : each.turn().taken())
        for (Message message : taken.effects().sent())
          log.check(
              sent.containsKey(message.nonce())
                  || ofParked.contains(message.nonce())
                  || !received.contains(message.nonce()),
              "cut: %s has come to %s, but was not sent",
              message.command(),
              message.to());
    sent.forEach((nonce, message) ->
        log.check(
            received.contains(nonce)
                || values.indexOf(
                        new String(
                            new ByteWriter().bits(nonce).toBytes(), StandardCharsets.ISO_8859_1))
                    >= 0,
            "cut: %s to %s is lost",
            message.command(),
            message.to()));
  }

  /** Returns what the turns in a cut have taken. */
  List<Turn.Taken> takenIn(List<BackupRecord> records) {
    return records.stream()
        .map(BackupRecord::key)
        .filter(key -> key.startsWith(WITNESSES))
        .distinct()
        .map(key -> proposed.get(Integer.parseInt(key.substring(WITNESSES.length()))))
        .flatMap(each -> each.turn().taken().stream())
        .toList();
  }

  private void judgeCommand(String name, List<Told> asks, List<Commit> commits) {
    // A key that is used again much later is a new command. No call with a stamp does that.
    for (int index = 1; index < commits.size(); index++) {
      Asked earlier = commits.get(index - 1).asked();
      log.check(
          earlier.stamp().isEmpty()
              && commits.get(index).asked().lastRunMillis() - earlier.lastRunMillis()
                  > earlier.rememberMillis() / 2,
          "once: the command %s was committed twice",
          name);
    }
    log.check(
        commits.isEmpty() || asks.stream().anyMatch(Told::mayBeApplied),
        "not applied: the command %s was refused, and committed",
        name);
    for (Told ask : asks)
      ask.answer()
          .ifPresent(answer ->
              log.check(
                  commits.stream()
                      .anyMatch(commit -> Arrays.equals(commit.effects().json(), answer.json())),
                  "answer: the command %s was told %s, which no committed turn says",
                  name,
                  new String(answer.json(), StandardCharsets.UTF_8)));
  }

  private void judgeOrder(String entity, SortedMap<Long, Told> inOrderOfCommits) {
    long latestInvocation = Long.MIN_VALUE;
    for (Told command : inOrderOfCommits.values()) {
      log.check(
          command.answer().isEmpty() || command.returnedNanos() >= latestInvocation,
          "linearizability: a command of %s was answered before one was asked that comes before it",
          entity);
      latestInvocation = Math.max(latestInvocation, command.invokedNanos());
    }
  }
}
