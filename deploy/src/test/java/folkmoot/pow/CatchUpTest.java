package folkmoot.pow;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.engine.EngineContext;
import folkmoot.node.store.rocks.RocksRowStore;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.Transport;
import folkmoot.pow.chain.Chain;
import folkmoot.pow.chain.Table;
import folkmoot.pow.rules.Block;
import folkmoot.pow.rules.Header;
import folkmoot.pow.rules.PowRules;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.wire.EngineMessage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The member "slow" fetches a chain from the member "ahead", over a link that takes long. */
class CatchUpTest {
  private static final Block GENESIS = Block.genesis("a.1.0", 16, 100);
  private static final long TICK_NANOS = 250_000_000;

  private final TestInbox<Transport.Command> transport = TestInbox.create();
  private RocksRowStore rocks;
  private long nanos;
  private Copy slow;
  private Copy ahead;

  private record Copy(Chain chain, Peers peers, CatchUp catchUp) {}

  @BeforeEach
  void open(@TempDir Path folder) {
    rocks = new RocksRowStore(folder, damage -> {});
    slow = copy("slow");
    ahead = copy("ahead");
    for (int i = 0; i < 40; i++) ahead.chain().add(List.of(mine(ahead.chain(), 100)));
  }

  @AfterEach
  void close() {
    rocks.close();
  }

  @Test
  void lateAnswersAreTakenAndQuestionsAreHardlyRepeated() {
    assertThat(catchUp(12)).as("answers for 40 parts").isLessThan(45);
  }

  @Test
  void itGetsPastTheSharedBlocksThatTheLocatorDoesNotName() {
    slow.chain().add(ahead.chain().blocksAfter(0, Integer.MAX_VALUE).subList(0, 10));
    for (int i = 0; i < 20; i++) slow.chain().add(List.of(mine(slow.chain(), 101)));

    assertThat(catchUp(1)).as("answers for at most 40 parts").isLessThan(45);
  }

  /** Returns the number of answers until both have the same chain. Each takes so many ticks. */
  private int catchUp(int delayTicks) {
    List<List<Transport.Send>> askedAt = new ArrayList<>();
    int answers = 0;
    while (!slow.chain().tip().equals(ahead.chain().tip())) {
      assertThat(askedAt).as("ticks").hasSizeLessThan(1000);
      slow.peers().heard("ahead", statusOf(ahead));
      slow.catchUp().fetchIfBehind();
      askedAt.add(sent());
      nanos += TICK_NANOS;
      if (askedAt.size() < delayTicks) continue;
      for (Transport.Send question : askedAt.get(askedAt.size() - delayTicks)) {
        List<Transport.Send> waiting = sent();
        Gossip.Fetched part = (Gossip.Fetched) read(answer(question));
        answers++;
        waiting.forEach(transport.getRef()::tell);
        slow.chain()
            .add(part.blocks())
            .last()
            .ifPresent(last -> slow.catchUp().stored("ahead", part, last));
      }
    }
    return answers;
  }

  @Test
  void theLinkCanTellThatAPartIsAskedForAgain() {
    slow.peers().heard("ahead", statusOf(ahead));
    slow.catchUp().fetchIfBehind();
    nanos += 5 * TICK_NANOS;
    slow.catchUp().fetchIfBehind();
    List<Transport.Send> questions = sent();

    assertThat(answer(questions.get(0)).delivery().subject())
        .isPresent()
        .isEqualTo(answer(questions.get(1)).delivery().subject());
  }

  @Test
  void aMemberThatIsFarBehindGetsNoNewBlocks() {
    Gossip mined = new Gossip.Mined(mine(ahead.chain(), 100));
    ahead.peers().heard("slow", statusOf(slow));
    ahead.peers().offer(mined);
    assertThat(sent()).isEmpty();

    ahead.peers().heard("slow", statusOf(ahead));
    ahead.peers().offer(mined);
    assertThat(sent()).hasSize(1);
  }

  private Transport.Send answer(Transport.Send question) {
    ahead.catchUp().answer("slow", (Gossip.Fetch) read(question));
    return (Transport.Send) transport.receiveMessage();
  }

  private List<Transport.Send> sent() {
    return transport.getAllReceived().stream().map(Transport.Send.class::cast).toList();
  }

  private static Gossip read(Transport.Send send) {
    return Gossip.decode(((EngineMessage) send.message()).body()).orElseThrow();
  }

  private static Gossip.Status statusOf(Copy copy) {
    return new Gossip.Status(copy.chain().tip(), copy.chain().locator(), 1);
  }

  private static Block mine(Chain chain, long millis) {
    for (long nonce = 0; ; nonce++) {
      Header attempt = chain.candidate(List.of()).header().attempt(millis, nonce);
      if (attempt.hasProof()) return new Block(attempt, List.of());
    }
  }

  /** Each part has one block. */
  private Copy copy(String name) {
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
    EngineContext node =
        new EngineContext(
            new Voter(name, "disk"),
            1,
            null,
            transport.getRef(),
            null,
            null,
            null,
            clock,
            null,
            null,
            null);
    PowEngine engine =
        new PowEngine(null, PowRules.standard(), new Budget(0, 0), 1, PowObserver.NONE);
    Keyspace.Group group =
        new Keyspace.Group(
            "a.1.0", new TreeSet<>(List.of(new Voter("slow", "disk"), new Voter("ahead", "disk"))));
    Member member = new Member(engine, node, group, null, null);
    Chain chain = new Chain(new Table(rocks, name), GENESIS, 100, PowRules.standard());
    Peers peers = new Peers(member, chain);
    return new Copy(chain, peers, new CatchUp(member, chain, peers));
  }
}
