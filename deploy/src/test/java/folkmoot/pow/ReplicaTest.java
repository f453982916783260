package folkmoot.pow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.EngineHost;
import folkmoot.node.store.rocks.RocksRowStore;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.Transport;
import folkmoot.pow.chain.Chain;
import folkmoot.pow.rules.Block;
import folkmoot.pow.rules.Header;
import folkmoot.pow.rules.PowRules;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.engine.Feature;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.wire.EngineMessage;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.pekko.actor.testkit.typed.Effect;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two members mine, and the test decides who finds each block. The member "slow" loses every race,
 * as one does on a busy machine if only its blocks have a large write.
 */
class ReplicaTest {
  private static final Keyspace.Group GROUP =
      new Keyspace.Group(
          "a.1.0", new TreeSet<>(List.of(new Voter("fast", "disk"), new Voter("slow", "disk"))));
  private static final KeyspaceSettings SETTINGS =
      new KeyspaceSettings(
          ProofOfWork.NAME,
          2,
          1,
          new TreeSet<>(),
          Optional.empty(),
          new TreeMap<>(
              Map.of(
                  "confirmations",
                  "1",
                  "blockMillis",
                  "100",
                  "difficulty",
                  "16",
                  "rivalPercent",
                  "10")));

  private final TestInbox<ClientReply> client = TestInbox.create();
  private final List<Gossip> delivered = new ArrayList<>();
  private long nanos;
  private Copy fast;
  private Copy slow;

  @BeforeEach
  void open(@TempDir Path folder) {
    fast = new Copy("fast", folder);
    slow = new Copy("slow", folder);
  }

  @AfterEach
  void close() {
    fast.rows.close();
    slow.rows.close();
  }

  @Test
  void anUndoneWriteReturnsToTheChainAlthoughItsMemberNeverWinsAgain() {
    slow.put("key");
    slow.tick();
    slow.findBlock();
    assertThat(client.receiveMessage())
        .isInstanceOfSatisfying(
            ClientReply.EngineAnswer.class, answer -> assertThat(answer.status()).isEqualTo(200));
    for (int block = 0; block < 3; block++) fast.findBlock();
    loseAllMessages();
    tick();
    assertThat(slow.has("key")).as("after the change to the better chain").isFalse();

    for (int block = 0; block < 5; block++) letSlowLoseARace();

    assertThat(List.of(fast.has("key"), slow.has("key"))).containsOnly(true);
  }

  @Test
  void aNewWriteWhoseMessageIsLostGetsIntoTheChainOfAnotherMember() {
    slow.put("key");
    loseAllMessages();

    for (int block = 0; block < 5; block++) letSlowLoseARace();

    assertThat(List.of(fast.has("key"), slow.has("key"))).containsOnly(true);
  }

  @Test
  void aMinerDoesNotRepeatAWriteThatNoBlockHasLeftOut() {
    slow.put("key");
    for (int tick = 0; tick < 5; tick++) tick();
    letSlowLoseARace();

    assertThat(fast.has("key")).isTrue();
    assertThat(delivered).filteredOn(Gossip.Writes.class::isInstance).hasSize(1);
  }

  /** Both find a block, but "fast" has found the next one before that of "slow" arrives. */
  private void letSlowLoseARace() {
    slow.findBlock();
    fast.findBlock();
    fast.findBlock();
    deliverAllMessages();
    tick();
  }

  /** Lets a quarter of a second pass, and then the time in which writes are gathered. */
  private void tick() {
    nanos += Duration.ofMillis(250).toNanos();
    for (Copy copy : List.of(fast, slow)) copy.tick();
    deliverAllMessages();
    for (Copy copy : List.of(fast, slow)) copy.fireTimers("GATHERED");
  }

  private void deliverAllMessages() {
    while (fast.transport.hasMessages() || slow.transport.hasMessages()) {
      fast.deliverTo(slow);
      slow.deliverTo(fast);
    }
  }

  private void loseAllMessages() {
    fast.transport.getAllReceived();
    slow.transport.getAllReceived();
  }

  /** Runs a real replica on a disk of its own, and stands in for its miner and its links. */
  private final class Copy {
    private final String name;
    private final RocksRowStore rows;
    private final Chain chain;
    private final TestInbox<Transport.Command> transport = TestInbox.create();
    private final TestInbox<Miner.Command> miner = TestInbox.create();
    private final BehaviorTestKit<Replica.Command> replica;
    private final Function<Block, Replica.Command> found;
    private final List<Effect> effects = new ArrayList<>();

    Copy(String name, Path folder) {
      this.name = name;
      this.rows = new RocksRowStore(folder.resolve(name), damage -> {});
      PowEngine engine =
          new PowEngine(
              host(), PowRules.standard(), new Budget(20, 1), Block.FULL_BYTES, PowObserver.NONE);
      Member member = new Member(engine, context(), GROUP, SETTINGS, new SplittableRandom(1));
      this.chain = member.openChain();
      this.replica =
          BehaviorTestKit.create(Replica.create(member, miner.getRef(), new AtomicLong()));
      this.found = adapterOf(replica);
    }

    /** The test kit records a message adapter, but does not apply it. */
    @SuppressWarnings("unchecked")
    private static Function<Block, Replica.Command> adapterOf(
        BehaviorTestKit<Replica.Command> replica) {
      return replica.expectEffectClass(Effect.MessageAdapter.class).adaptFunction();
    }

    /** A replica asks its host for nothing but the rows. */
    private EngineHost host() {
      return (EngineHost)
          Proxy.newProxyInstance(
              EngineHost.class.getClassLoader(),
              new Class<?>[] {EngineHost.class},
              (host, method, arguments) -> rows);
    }

    private EngineContext context() {
      Clock clock =
          new Clock() {
            @Override
            public long nanos() {
              return nanos;
            }

            @Override
            public long wallMillis() {
              return 0;
            }
          };
      Voter self = new Voter(name, "disk");
      return new EngineContext(
          self, 1, null, transport.getRef(), null, null, null, clock, null, null, Meters.NONE);
    }

    void put(String key) {
      Operation put =
          new Operation.EngineCall(
              Feature.PUT.label(), key, new TreeMap<>(), "1".getBytes(UTF_8), true);
      replica.run(
          new Replica.Execute(
              new ClientRequest(name, 1, GROUP.id(), put, Duration.ofMinutes(1), client.getRef())));
    }

    boolean has(String key) {
      return chain.ledger().read(key, chain.tip().height()).isPresent();
    }

    void tick() {
      fireTimers("TICK");
    }

    void fireTimers(String key) {
      effects.addAll(replica.getAllEffects());
      for (Effect effect : List.copyOf(effects))
        if (effect instanceof Effect.TimerScheduled<?> timer
            && timer.key().toString().equals(key)) {
          effects.remove(effect);
          timer.send().apply();
          replica.runOne();
        }
    }

    /** Finds a proof for the latest job of the miner. */
    void findBlock() {
      List<Miner.Command> jobs = miner.getAllReceived();
      Miner.Mine job = (Miner.Mine) jobs.get(jobs.size() - 1);
      Header header = job.candidate().header();
      // The first nonces differ, so that both do not find the same empty block.
      long nonce = (long) name.hashCode() << 32;
      while (!header.attempt(100, nonce).hasProof()) nonce++;
      replica.run(found.apply(new Block(header.attempt(100, nonce), job.candidate().writes())));
    }

    void deliverTo(Copy other) {
      for (Transport.Command command : transport.getAllReceived()) {
        byte[] body = ((EngineMessage) ((Transport.Send) command).message()).body();
        delivered.add(Gossip.decode(body).orElseThrow());
        other.replica.run(new Replica.Received(name, body, () -> {}));
      }
    }
  }
}
