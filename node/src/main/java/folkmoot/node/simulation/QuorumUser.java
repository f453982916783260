package folkmoot.node.simulation;

import folkmoot.node.engine.Engine;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.JsonValue;
import folkmoot.protocol.quorum.check.KnownWrites;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * A user of a quorum keyspace that does one operation after the other, at any node. What it writes
 * replaces what it has read, or nothing.
 */
final class QuorumUser {
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  sealed interface Command {}

  private record Next() implements Command {}

  private record Answered(ClientReply reply) implements Command {}

  private record GiveUp(long requestId) implements Command {}

  /** Stop after one last write that succeeds. */
  record Finish() implements Command {}

  /** A read at the one level must see each earlier write at the other. */
  record SafeLevels(String read, String write) {
    static final SafeLevels MAJORITIES = new SafeLevels("quorum", "quorum");

    static SafeLevels draw(Random chance) {
      return switch (chance.nextInt(4)) {
        case 0 -> new SafeLevels("one", "all");
        case 1 -> new SafeLevels("all", "one");
        default -> MAJORITIES;
      };
    }

    @Override
    public String toString() {
      return "r=" + read + ", w=" + write;
    }
  }

  /** Is told each write that was acknowledged at the safe level. */
  interface SafeWrites {
    void acknowledged(String nodeId, String key, long timeMicros);
  }

  /** Counts the operations of all users. */
  static final class OperationCounts {
    long answered;
    long acknowledgedWrites;
    long unknown;
  }

  /**
   * What it stands among.
   *
   * @param keys how many there are
   * @param isSafe whether it always uses these levels
   * @param finished is told once, when its last write is done
   */
  record World(
      int number,
      int keys,
      int nodes,
      int pauseMillis,
      boolean isSafe,
      SafeLevels levels,
      IntFunction<Optional<ActorRef<Engine.Command>>> engineOf,
      LongSupplier nowNanos,
      KnownWrites writes,
      SafeWrites safeWrites,
      OperationCounts counts,
      Runnable finished,
      ViolationLog log) {}

  /** What it was told of a key last. */
  private record Read(String token, BitSet known, long version) {
    static final Read NOTHING = new Read("", new BitSet(), 0);
  }

  /** What it waits for. */
  private record Asked(String key, String verb, int write, Read read, boolean isSafe, long nanos) {}

  private final World world;
  private final Random chance;
  private final TimerScheduler<Command> timers;
  private final ActorRef<ClientReply> replies;
  private final SortedMap<String, Read> reads = new TreeMap<>();
  private Optional<Asked> asked = Optional.empty();
  private long requestId;
  private boolean isFinishing;

  private QuorumUser(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      World world,
      SeededRandom lots) {
    this.world = world;
    this.timers = timers;
    this.chance = lots.of("user", world.number());
    this.replies = context.messageAdapter(ClientReply.class, Answered::new);
  }

  static Behavior<Command> create(World world, SeededRandom lots) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  QuorumUser user = new QuorumUser(context, timers, world, lots);
                  user.pause();
                  return Behaviors.receive(Command.class)
                      .onMessage(Next.class, next -> user.ask())
                      .onMessage(Answered.class, answered -> user.hear(answered.reply()))
                      .onMessage(GiveUp.class, giveUp -> user.giveUp(giveUp.requestId()))
                      .onMessage(Finish.class, finish -> user.finish())
                      .build();
                }));
  }

  private Behavior<Command> finish() {
    isFinishing = true;
    return Behaviors.same();
  }

  private void pause() {
    timers.startSingleTimer(
        "pause", new Next(), Duration.ofMillis(1 + chance.nextInt(world.pauseMillis())));
  }

  private Behavior<Command> ask() {
    int node = chance.nextInt(world.nodes());
    Optional<ActorRef<Engine.Command>> engine = world.engineOf().apply(node);
    if (engine.isEmpty()) {
      pause();
      return Behaviors.same();
    }
    String key = "k" + chance.nextInt(world.keys());
    boolean isSafe = world.isSafe() || isFinishing || chance.nextBoolean();
    int lot = chance.nextInt(10);
    String verb = lot < 4 ? "read" : lot < 6 ? "delete" : "put";
    Read read = chance.nextInt(4) == 0 ? Read.NOTHING : reads.getOrDefault(key, Read.NOTHING);
    long now = world.nowNanos().getAsLong();
    SortedMap<String, String> parameters = new TreeMap<>();
    int write = -1;
    if (verb.equals("read")) {
      parameters.put("consistency", isSafe ? world.levels().read() : "one");
    } else {
      parameters.put("w", isSafe ? world.levels().write() : "one");
      parameters.put("x-causal-context", read.token());
      write = world.writes().begin(key, verb.equals("delete"), read.known(), now);
    }
    byte[] body =
        verb.equals("put") ? Integer.toString(write).getBytes(StandardCharsets.UTF_8) : new byte[0];
    requestId++;
    asked = Optional.of(new Asked(key, verb, write, read, isSafe, now));
    world
        .log()
        .note("%s asks node-%s: %s %s %s, write %s", this, node + 1, verb, key, parameters, write);
    timers.startSingleTimer("patience", new GiveUp(requestId), PATIENCE);
    engine
        .get()
        .tell(
            new Engine.Execute(
                new ClientRequest(
                    toString(),
                    requestId,
                    QuorumCluster.GROUP,
                    new Operation.EngineCall(verb, key, parameters, body, write >= 0),
                    PATIENCE,
                    replies)));
    return Behaviors.same();
  }

  private Behavior<Command> hear(ClientReply reply) {
    if (asked.isEmpty() || reply.requestId() != requestId) return Behaviors.same();
    world.log().note("%s is told %s", this, TraceFormatter.lazily(reply));
    Asked was = asked.get();
    boolean isDone = reply instanceof ClientReply.EngineAnswer answer && hear(was, answer);
    if (reply.nothingApplied() && was.write() >= 0) world.writes().refused(was.write());
    if (reply instanceof ClientReply.Unknown) world.counts().unknown++;
    end(isDone && was.write() >= 0);
    return Behaviors.same();
  }

  /**
   * @return true if it was done
   */
  private boolean hear(Asked was, ClientReply.EngineAnswer answer) {
    SortedMap<String, JsonValue> fields =
        ((JsonValue.Fields) JsonValue.parse(answer.json()).orElseThrow()).values();
    if (answer.status() >= 500) {
      if (was.write() >= 0) world.writes().refused(was.write());
      return false;
    }
    world.counts().answered++;
    long now = world.nowNanos().getAsLong();
    long version = fields.containsKey("version") ? number(fields.get("version")) : 0;
    if (was.write() >= 0) {
      world
          .log()
          .check(
              version > was.read().version(),
              "time: a write at %s replaces what was read at %s",
              version,
              was.read().version());
      world.counts().acknowledgedWrites++;
      if (was.isSafe())
        world.safeWrites().acknowledged(answer.served().nodeId(), was.key(), version);
      world.writes().done(was.write(), was.isSafe(), version, now);
      return true;
    }
    List<Integer> values = new ArrayList<>();
    if (fields.containsKey("value")) values.add((int) number(fields.get("value")));
    if (fields.containsKey("siblings"))
      for (JsonValue value : ((JsonValue.Items) fields.get("siblings")).values())
        values.add((int) number(value));
    if (was.isSafe()) judge(was, values, version, now);
    // The context of a key without a value may cover writes of which this user knows nothing.
    reads.put(
        was.key(),
        values.isEmpty()
            ? Read.NOTHING
            : new Read(
                answer.headers().get("X-Causal-Context"), world.writes().known(values), version));
    return true;
  }

  /** A read of one copy may show a write that the next read does not. */
  private void judge(Asked was, List<Integer> values, long version, long now) {
    Optional<KnownWrites.Violation> violation =
        world.levels().read().equals("one")
            ? world.writes().missed(was.key(), values, version, was.nanos(), now)
            : world.writes().read(was.key(), values, version, was.nanos(), now);
    violation.ifPresent(wrong -> world.log().violated("freshness: %s", wrong));
  }

  private static long number(JsonValue value) {
    return Long.parseLong(value.text());
  }

  private Behavior<Command> giveUp(long ofRequest) {
    if (asked.isEmpty() || ofRequest != requestId) return Behaviors.same();
    world.log().note("%s gives up", this);
    world.counts().unknown++;
    end(false);
    return Behaviors.same();
  }

  private void end(boolean isWritten) {
    asked = Optional.empty();
    timers.cancel("patience");
    if (isFinishing && isWritten) world.finished().run();
    else pause();
  }

  @Override
  public String toString() {
    return "user-" + world.number();
  }
}
