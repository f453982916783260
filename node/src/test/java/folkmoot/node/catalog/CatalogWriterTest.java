package folkmoot.node.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import folkmoot.gateway.Answer;
import folkmoot.gateway.Gateway;
import folkmoot.node.store.StateStore.Versioned;
import folkmoot.node.time.Clock;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CatalogWriteRule;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.data.Precondition;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.token.Point;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The test plays the gateway of a node that changes the catalog. All actors run in its thread. */
class CatalogWriterTest {
  private static final SortedSet<Voter> VOTERS =
      new TreeSet<>(List.of(voter(1), voter(2), voter(3)));
  private static final ClientReply.Served SERVED =
      new ClientReply.Served("node-1", Role.FOLLOWER, Optional.of("node-2"));
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Catalog CATALOG = with(with(with(Catalog.EMPTY, "a"), "b"), "c");

  private final ActorTestKit kit =
      ActorTestKit.create(
          ConfigFactory.parseString(
                  "pekko.actor.default-dispatcher.type = "
                      + "org.apache.pekko.testkit.CallingThreadDispatcherConfigurator")
              .withFallback(ManualTime.config()));
  private final AtomicLong nanos = new AtomicLong();
  private final TestProbe<Gateway.Command> gateway = kit.createTestProbe();
  private final TestProbe<CatalogReply> client = kit.createTestProbe();
  private final ActorRef<Keyspaces.Command> keyspaces =
      KeyspacesTest.start(
          kit, kit.spawn(withoutTimers(gateway.getRef())), VOTERS, new ManualClock());

  private final class ManualClock implements Clock {
    @Override
    public long nanos() {
      return nanos.get();
    }

    @Override
    public long wallMillis() {
      return nanos.get() / 1_000_000;
    }
  }

  /** Drops the timers of reads, so that other voters are asked only after a lost race. */
  private static Behavior<Gateway.Command> withoutTimers(ActorRef<Gateway.Command> gateway) {
    return Behaviors.receiveMessage(command -> {
      if (!(command instanceof Gateway.RunLater)) gateway.tell(command);
      return Behaviors.same();
    });
  }

  @AfterEach
  void tearDown() {
    kit.shutdownTestKit();
  }

  @Test
  void aChangeThatHasWaitedIsPlannedAgainAndEndsWithItsRequest() {
    Gateway.Submit first = beginDrop("a");
    drop("b", TIMEOUT);
    assertNothingIsSent();
    pass(Duration.ofSeconds(10));

    first.answer().accept(written(8));
    answerRead(CATALOG.without("a"), 8);
    Gateway.Submit second = nextSubmit();
    assertReplaces(second, 8, "c");
    assertThat(second.timeout()).isEqualTo(TIMEOUT.minusSeconds(10));
  }

  @Test
  void readsAndRefusalsNeedNoTurn() {
    keyspaces.tell(new Keyspaces.Announced(new Versioned(CatalogCodec.encode(CATALOG), 7)));
    beginDrop("a");

    drop("unknown", TIMEOUT);
    client.expectMessage(new CatalogReply.NoKeyspace("unknown"));
    ask(new CatalogRequest.Show(Optional.empty(), TIMEOUT, client.getRef()));
    client.expectMessageClass(CatalogReply.Shown.class);
  }

  @Test
  void aRequestThatWaitsForNewsHoldsNoTurn() {
    ask(new CatalogRequest.AddNode("node-4", TIMEOUT, client.getRef()));
    assertReplaces(beginDrop("a"), 7, "b", "c");
  }

  @Test
  void aChangeThatExpiresInTheQueueIsNeverWritten() {
    Gateway.Submit first = beginDrop("a");
    drop("b", Duration.ofSeconds(5));
    pass(Duration.ofSeconds(5));
    client.expectMessage(CatalogWriter.EXPIRED);

    first.answer().accept(written(8));
    assertNothingIsSent();
  }

  @Test
  void aChangeIsNotWrittenJustBeforeItsDeadline() {
    Gateway.Submit first = beginDrop("a");
    drop("b", Duration.ofSeconds(5));
    pass(Duration.ofMillis(4600));

    first.answer().accept(written(8));
    answerRead(CATALOG.without("a"), 8);
    client.expectMessage(CatalogWriter.EXPIRED);
    assertNothingIsSent();
  }

  @Test
  void aFullQueueRefusesAtOnceButTakesSteps() {
    Gateway.Submit first = beginDrop("a");
    int places = CatalogWriteRule.STANDARD.mostWaiting(CatalogWriteRule.Kind.OPERATOR);
    for (int place = 0; place < places; place++) drop("b", TIMEOUT);
    client.expectNoMessage(Duration.ZERO);
    drop("b", TIMEOUT);
    client.expectMessage(CatalogWriter.QUEUE_IS_FULL);

    ask(new CatalogRequest.Repair(catalog -> catalog.without("c"), TIMEOUT, client.getRef()));
    first.answer().accept(written(8));
    answerRead(CATALOG.without("a"), 8);
    assertReplaces(nextSubmit(), 8, "b");
  }

  @Test
  void afterAnUnknownOutcomeTheNextChangeWaitsForAnEmptyWrite() {
    Gateway.Submit empty = endUnknown(beginDrop("a"));
    drop("b", TIMEOUT);
    assertNothingIsSent();

    empty.answer().accept(new Answer.NoLeader(SERVED));
    pass(Duration.ofMillis(100));
    Gateway.Submit again = nextSubmit();
    assertThat(again.operation()).isEqualTo(empty.operation());
    again.answer().accept(new Answer.Replied(new ClientReply.Absent(1, SERVED)));
    answerRead(CATALOG.without("a"), 8);
    assertReplaces(nextSubmit(), 8, "c");
  }

  @Test
  void theWaitForAnEmptyWriteEndsAfterThirtySeconds() {
    Gateway.Submit empty = endUnknown(beginDrop("a"));
    drop("b", TIMEOUT);
    assertThat(empty.timeout()).isEqualTo(Duration.ofSeconds(30));

    pass(empty.timeout());
    empty.answer().accept(new Answer.Timeout());
    pass(Duration.ofMillis(100));
    answerRead(CATALOG, 7);
    assertReplaces(nextSubmit(), 7, "a", "c");
  }

  @Test
  void aRefusedWriteNeedsNoEmptyOne() {
    beginDrop("a").answer().accept(new Answer.NoLeader(SERVED));
    client.expectMessageClass(CatalogReply.Unavailable.class);
    assertReplaces(beginDrop("b"), 7, "a", "c");
  }

  @Test
  void aRecoveryWaitsForNoTurnAndNoEmptyWrite() {
    endUnknown(beginDrop("a"));
    drop("b", TIMEOUT);

    SortedSet<String> lost = new TreeSet<>(List.of("node-2", "node-3"));
    ask(new CatalogRequest.RecordRecovery(lost, List.of(), TIMEOUT, client.getRef()));
    assertReplaces(nextSubmit(), 7, "a", "b", "c");
  }

  /** The winner may be a node of any release. The own read is never answered here. */
  @Test
  void afterALostRaceTheFirstCatalogOfAnyVoterCounts() {
    ClientReply lost =
        new ClientReply.Undone(1, ClientReply.Undone.Why.NOT_MATCHED, 9, Point.NONE, SERVED, false);
    beginDrop("a").answer().accept(new Answer.Replied(lost));

    assertThat(nextSubmit().operation()).isInstanceOf(Operation.Read.class);
    Gateway.SubmitAt second = gateway.expectMessageClass(Gateway.SubmitAt.class);
    Gateway.SubmitAt third = gateway.expectMessageClass(Gateway.SubmitAt.class);
    assertThat(List.of(second.nodeId(), third.nodeId())).containsExactly("node-2", "node-3");
    assertThat(third.read()).isEqualTo(new Operation.Read(Catalog.KEY, ReadLevel.STRONG, 0));
    second.answer().accept(new Answer.NoLeader(SERVED));
    third.answer().accept(found(with(CATALOG, "d"), 9));
    assertReplaces(nextSubmit(), 9, "b", "c", "d");
  }

  @Test
  void allChangesThatWaitAreRefusedIfTheCatalogCannotBeRead() {
    Gateway.Submit first = beginDrop("a");
    drop("b", TIMEOUT);
    drop("c", TIMEOUT);
    first.answer().accept(written(8));

    nextSubmit().answer().accept(new Answer.NoLeader(SERVED));
    CatalogReply refusal =
        new CatalogReply.Unavailable("The catalog cannot be read: no leader answers");
    assertThat(client.receiveSeveralMessages(2)).containsOnly(refusal);
  }

  private Gateway.Submit beginDrop(String name) {
    drop(name, TIMEOUT);
    return nextSubmit();
  }

  private void drop(String name, Duration timeout) {
    ask(new CatalogRequest.Drop(name, timeout, client.getRef()));
  }

  /** Makes a request, and answers its first read. */
  private void ask(CatalogRequest request) {
    keyspaces.tell(new Keyspaces.Asked(request));
    answerRead(CATALOG, 7);
  }

  /** Returns the empty write that follows. */
  private Gateway.Submit endUnknown(Gateway.Submit write) {
    write.answer().accept(new Answer.Timeout());
    client.expectMessageClass(CatalogReply.Unknown.class);
    Gateway.Submit empty = nextSubmit();
    assertThat(empty.operation()).isInstanceOf(Operation.Delete.class);
    return empty;
  }

  private void answerRead(Catalog catalog, long version) {
    Gateway.Submit read = nextSubmit();
    assertThat(read.operation()).isInstanceOf(Operation.Read.class);
    read.answer().accept(found(catalog, version));
  }

  private Gateway.Submit nextSubmit() {
    return gateway.expectMessageClass(Gateway.Submit.class);
  }

  private void assertNothingIsSent() {
    gateway.expectNoMessage(Duration.ZERO);
  }

  private void pass(Duration time) {
    nanos.addAndGet(time.toNanos());
    ManualTime.get(kit.system()).timePasses(time);
  }

  private static void assertReplaces(Gateway.Submit write, long version, String... names) {
    Operation.Conditional change = (Operation.Conditional) write.operation();
    assertThat(change.condition()).isEqualTo(Precondition.at(version));
    assertThat(CatalogCodec.decode(((Operation.Put) change.write()).value()).keyspaces())
        .containsOnlyKeys(names);
  }

  private static Answer found(Catalog catalog, long version) {
    byte[] value = CatalogCodec.encode(catalog);
    return new Answer.Replied(new ClientReply.Found(1, value, version, ReadLevel.STRONG, SERVED));
  }

  private static Answer written(long version) {
    return new Answer.Replied(new ClientReply.Written(1, version, 2, 1, SERVED));
  }

  private static Catalog with(Catalog catalog, String name) {
    return catalog.with(name, new KeyspaceSettings("raft", 3, 1, new TreeSet<>()), List.of(VOTERS));
  }

  private static Voter voter(int number) {
    return new Voter("node-" + number, "disk-" + number);
  }
}
