package folkmoot.node.simulation;

import folkmoot.gateway.client.RequestOptions;
import folkmoot.protocol.client.ClientReply;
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

/**
 * Sends one operation after the other to any node of a quorum keyspace. A write replaces either the
 * values that this user has read, or none.
 */
final class QuorumUser extends ClientLoop {
  private static final Duration PATIENCE = Duration.ofSeconds(3);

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
   * The parts of a simulation that its users share.
   *
   * @param isSafe all operations use the safe levels
   */
  record World(
      int keys,
      int pauseMillis,
      boolean isSafe,
      boolean viaGateway,
      SafeLevels levels,
      KnownWrites writes,
      SafeWrites safeWrites,
      OperationCounts counts) {}

  /** What it was told of a key last. */
  private record Read(String token, BitSet known, long version) {
    static final Read NOTHING = new Read("", new BitSet(), 0);
  }

  /** What it waits for. */
  private record Asked(String key, String verb, int write, Read read, boolean isSafe, long nanos) {}

  private final World world;
  private final SortedMap<String, Read> reads = new TreeMap<>();

  QuorumUser(QuorumCluster cluster, int user, World world) {
    super(cluster, "user-" + user, world.pauseMillis());
    this.world = world;
  }

  @Override
  void act() {
    int node = anyNode();
    if (cluster.node(node).isEmpty()) {
      end(false);
      return;
    }
    String key = "k" + random.nextInt(world.keys());
    boolean isSafe = world.isSafe() || isFinishing || random.nextBoolean();
    int lot = random.nextInt(10);
    String verb = lot < 4 ? "read" : lot < 6 ? "delete" : "put";
    Read read = random.nextInt(4) == 0 ? Read.NOTHING : reads.getOrDefault(key, Read.NOTHING);
    long now = nowNanos();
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
    Asked asked = new Asked(key, verb, write, read, isSafe, now);
    Operation call = new Operation.EngineCall(verb, key, parameters, body, write >= 0);
    send(
        new Request(
            node, QuorumCluster.GROUP, call, world.viaGateway(), RequestOptions.of(PATIENCE)),
        reply -> onReply(asked, reply));
  }

  private void onReply(Asked asked, Optional<ClientReply> reply) {
    boolean isWrite = asked.write() >= 0;
    boolean isDone =
        reply.orElse(null) instanceof ClientReply.EngineAnswer answer && hear(asked, answer);
    if (isWrite && reply.filter(ClientReply::nothingApplied).isPresent())
      world.writes().refused(asked.write());
    if (decided(reply).isEmpty()) world.counts().unknown++;
    end(isDone && isWrite);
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
    long now = nowNanos();
    long version = fields.containsKey("version") ? number(fields.get("version")) : 0;
    if (was.write() >= 0) {
      log.check(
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
    violation.ifPresent(wrong -> log.violated("freshness: %s", wrong));
  }

  private static long number(JsonValue value) {
    return Long.parseLong(value.text());
  }
}
