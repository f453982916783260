package folkmoot.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import folkmoot.node.time.SettledTime;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.membership.DowningRule;
import folkmoot.protocol.membership.FormationRule;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.NodeRoster;
import folkmoot.protocol.membership.Successions;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommand.FormCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.cluster.ClusterEvent.MemberEvent;
import org.apache.pekko.cluster.ClusterEvent.MemberJoined;
import org.apache.pekko.cluster.ClusterEvent.MemberUp;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.typed.ClusterCommand;
import org.apache.pekko.cluster.typed.ClusterStateSubscription;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.cluster.typed.Subscribe;
import org.apache.pekko.remote.artery.ThisActorSystemQuarantinedEvent;
import org.apache.pekko.testkit.CallingThreadDispatcher;
import org.apache.pekko.util.Version;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import scala.collection.immutable.Set;

/**
 * What one membership actor does with its facts, and when; node a in its incarnation 3. It runs on
 * the thread of the test, so that it has heard what it was told before time passes.
 */
@Tag("long")
class MembershipTest {
  private static final Duration PRESENCE_TIMEOUT = Duration.ofSeconds(5);
  private static final FormCluster BY_B = new FormCluster(7, "b", 4);

  private static final UniqueAddress SELF = new UniqueAddress(address("a", 14001), 1L);

  private static final Membership.Rules RULES =
      new Membership.Rules(FormationRule.STRICT, DowningRule.STRICT);

  private final ActorTestKit testKit = ActorTestKit.create(SettledTime.config());
  private final ManualTime time = ManualTime.get(testKit.system());
  private final TestProbe<ClusterCommand> manager = testKit.createTestProbe();
  private final TestProbe<ClusterStateSubscription> subscriptions = testKit.createTestProbe();
  private final TestProbe<Bootstrap.Command> bootstrap = testKit.createTestProbe();
  private final TestProbe<Transport.Command> transport = testKit.createTestProbe();
  private final TestProbe<Membership.Request> parent = testKit.createTestProbe();
  private ActorRef<Membership.Command> membership;
  private ActorRef<?> members;
  private volatile boolean isKnown = true;

  @BeforeEach
  void start() {
    PekkoCluster cluster =
        new PekkoCluster(SELF, manager.ref(), subscriptions.ref(), () -> isKnown);
    MembershipSettings settings =
        new MembershipSettings(
            voter("a"),
            3,
            new TreeSet<>(List.of(voter("a"), voter("b"), voter("c"))),
            PRESENCE_TIMEOUT,
            Duration.ofMinutes(10));
    membership =
        testKit.spawn(
            Membership.create(
                settings, RULES, cluster, bootstrap.ref(), transport.ref(), parent.ref()),
            DispatcherSelector.fromConfig(CallingThreadDispatcher.Id()));
    members = subscriptions.expectMessageClass(Subscribe.class).subscriber();
    subscriptions.expectMessageClass(Subscribe.class);
  }

  @AfterEach
  void tearDown() {
    testKit.shutdownTestKit();
  }

  private static Address address(String host, int port) {
    return new Address("pekko", "folkmoot", host, port);
  }

  private void hear(String nodeId, long incarnation, long epoch) {
    Hello hello =
        new Hello(
            voter(nodeId),
            incarnation,
            nodeId + ":14001",
            new TreeSet<>(),
            new TreeSet<>(),
            Optional.empty(),
            epoch,
            false,
            "",
            "",
            0,
            Successions.NONE);
    membership.tell(new Membership.PeerSeen(hello));
  }

  private void expectNothing(Duration duration) {
    time.timePasses(duration);
    manager.expectNoMessage(Duration.ofMillis(20));
    parent.expectNoMessage(Duration.ofMillis(20));
  }

  private void expectProposal(long epoch) {
    assertThat(parent.receiveMessage())
        .isEqualTo(new Membership.Propose(new FormCluster(epoch, "a", 3)));
  }

  private static Voter voter(String nodeId) {
    return new Voter(nodeId, nodeId + "1");
  }

  @Test
  void theLeaderProposesTheFirstFormationUntilItIsApplied() {
    expectNothing(Duration.ofMinutes(1));
    membership.tell(new Membership.LeaderIs(true));
    expectProposal(1);
    expectNothing(PRESENCE_TIMEOUT.minusMillis(1));
    time.timePasses(Duration.ofMillis(1));
    expectProposal(1);
    membership.tell(new Membership.Applied(new FormCluster(1, "a", 3)));
    assertThat(manager.receiveMessage()).isEqualTo(Join.create(address("a", 14001)));
    expectNothing(Duration.ofMinutes(1));
  }

  @Test
  void itLogsUnderItsOwnNameAfterASlowStart() {
    Logger logger = (Logger) LoggerFactory.getLogger(Membership.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);
    logger.setLevel(Level.INFO);
    try {
      expectNothing(PRESENCE_TIMEOUT);
      membership.tell(new Membership.Applied(new FormCluster(913, "b", 4)));
    } finally {
      logger.setLevel(null);
      logger.detachAppender(lines);
    }
    assertThat(List.copyOf(lines.list))
        .anyMatch(line -> line.getFormattedMessage().matches("the log says: .*913.*"));
  }

  @Test
  void whoLeadsNoLongerProposesNoMore() {
    membership.tell(new Membership.LeaderIs(true));
    expectProposal(1);
    membership.tell(new Membership.LeaderIs(false));
    expectNothing(Duration.ofMinutes(1));
  }

  @Test
  void theSecondFormationOfAnEpochIsPassedOver() {
    membership.tell(new Membership.Applied(new FormCluster(1, "b", 1)));
    membership.tell(new Membership.Applied(new FormCluster(1, "a", 3)));
    expectNothing(Duration.ofMinutes(1));
  }

  @Test
  void aFounderThatKeepsSayingHelloIsWaitedFor() {
    membership.tell(new Membership.LeaderIs(false));
    membership.tell(new Membership.Applied(BY_B));
    membership.tell(new Membership.LeaderIs(true));
    for (int i = 0; i < 30; i++) {
      hear("b", 4, 0);
      expectNothing(Duration.ofSeconds(2));
    }
    hear("b", 4, 7);
    assertThat(manager.receiveMessage()).isEqualTo(Join.create(address("b", 14001)));
  }

  @Test
  void aFounderThatFallsSilentIsReplacedByTheLeader() {
    membership.tell(new Membership.Applied(BY_B));
    hear("b", 4, 0);
    membership.tell(new Membership.LeaderIs(true));
    expectNothing(PRESENCE_TIMEOUT.minusMillis(1));
    hear("c", 1, 0);
    time.timePasses(Duration.ofMillis(1));
    expectProposal(8);
  }

  /** A new epoch would restart all others at once. */
  @Test
  void aLeaderThatHearsNobodyBeginsNoNewEpoch() {
    membership.tell(new Membership.Applied(BY_B));
    membership.tell(new Membership.LeaderIs(true));
    expectNothing(Duration.ofMinutes(1));
  }

  @Test
  void aNodeThatIsUpIsNotAskedAgainWhetherItIsKnown() {
    becomeUp();
    isKnown = false;
    for (int look = 0; look < 10; look++) {
      hear("b", 4, 7);
      expectNothing(PRESENCE_TIMEOUT.minusMillis(1));
    }
  }

  @Test
  void aNodeThatIsCutOffWhileItJoinsDoesNotRestart() {
    membership.tell(new Membership.Applied(BY_B));
    hear("b", 4, 7);
    manager.expectMessageClass(Join.class);
    tellMember(new MemberJoined(self(MemberStatus.joining())));
    isKnown = false;
    for (int look = 0; look < 10; look++) expectNothing(PRESENCE_TIMEOUT);
  }

  /** The node "0" has a lower id than this one. */
  @Test
  void nodesOfAnOldEpochRestartOneAfterTheOther() {
    becomeUp();
    serveAmongOthers();
    membership.tell(new Membership.Applied(new FormCluster(8, "c", 2)));
    expectNothing(PRESENCE_TIMEOUT);
    expectNothing(PRESENCE_TIMEOUT);
    expectNothing(PRESENCE_TIMEOUT.minusMillis(1));
    hear("0", 2, 8);
    time.timePasses(Duration.ofMillis(1));
    parent.expectMessageClass(Membership.RestartSystem.class);
  }

  @Test
  void nodesThatOneNodeHasQuarantinedRestartOneAfterTheOther() {
    becomeUp();
    serveAmongOthers();
    quarantine();
    expectNothing(PRESENCE_TIMEOUT);
    for (int look = 0; look < 24; look++) time.timePasses(PRESENCE_TIMEOUT);
    parent.expectMessageClass(Membership.RestartSystem.class);
  }

  @Test
  void aNodeThatWasCutOffDoesNotWaitForItsTurn() {
    becomeUp();
    expectNothing(PRESENCE_TIMEOUT);
    hear("b", 4, 7);
    hear("0", 1, 7);
    quarantine();
    parent.expectMessageClass(Membership.RestartSystem.class);
  }

  private void serveAmongOthers() {
    for (int half = 0; half < 4; half++) {
      time.timePasses(PRESENCE_TIMEOUT.dividedBy(2));
      hear("b", 4, 7);
      hear("0", 1, 7);
    }
  }

  private void becomeUp() {
    membership.tell(new Membership.Applied(BY_B));
    hear("b", 4, 7);
    manager.expectMessageClass(Join.class);
    tellMember(new MemberUp(self(MemberStatus.up())));
    parent.expectMessage(new Membership.Joined(""));
  }

  @Test
  void aLeaderThatHasJustStartedListensFirst() {
    membership.tell(new Membership.Applied(BY_B));
    membership.tell(new Membership.LeaderIs(true));
    expectNothing(PRESENCE_TIMEOUT.minusMillis(1));
    hear("c", 1, 7);
    assertThat(manager.receiveMessage()).isEqualTo(Join.create(address("c", 14001)));
    time.timePasses(PRESENCE_TIMEOUT.minusMillis(1));
    parent.expectNoMessage(Duration.ofMillis(20));
  }

  @Test
  void aDoorThatFallsSilentIsReplacedByAnother() {
    membership.tell(new Membership.Applied(BY_B));
    hear("b", 4, 7);
    assertThat(manager.receiveMessage()).isEqualTo(Join.create(address("b", 14001)));
    expectNothing(Duration.ofSeconds(4));
    hear("c", 1, 7);
    expectNothing(Duration.ofMillis(999));
    time.timePasses(Duration.ofMillis(1));
    assertThat(manager.receiveMessage()).isEqualTo(Join.create(address("c", 14001)));
  }

  /** The member that let it in was killed before it told anybody, and the others ignore it. */
  @Test
  void whoIsNotKnownToTheOthersForLongAsksForANewActorSystem() {
    membership.tell(new Membership.Applied(BY_B));
    hear("b", 4, 7);
    manager.expectMessageClass(Join.class);
    tellMember(new MemberJoined(self(MemberStatus.joining())));
    isKnown = false;
    for (int i = 0; i < 3; i++) {
      parent.expectNoMessage(Duration.ofMillis(20));
      time.timePasses(Duration.ofMillis(1));
      hear("b", 4, 7);
      time.timePasses(PRESENCE_TIMEOUT.minusMillis(1));
    }
    assertThat(parent.receiveMessage())
        .isEqualTo(
            new Membership.RestartSystem(
                "other members of the Pekko Cluster do not know that this node has joined it"));
  }

  /** Else others would join through it a cluster that does not know it. */
  @Test
  void whoHasJoinedSaysSoOnceItIsUp() {
    membership.tell(new Membership.Applied(BY_B));
    hear("b", 4, 7);
    tellMember(new MemberJoined(self(MemberStatus.joining())));
    bootstrap.expectNoMessage(Duration.ofMillis(20));
    tellMember(new MemberUp(self(MemberStatus.up())));
    assertThat(bootstrap.receiveMessage()).isEqualTo(new Bootstrap.InFormation(7));
    assertThat(parent.receiveMessage()).isEqualTo(new Membership.Joined(""));
  }

  @Test
  void aRemovedNodeIsDownedOnceItIsForgotten() {
    membership.tell(new Membership.Applied(BY_B));
    hear("b", 4, 7);
    manager.expectMessageClass(Join.class);
    tellMember(new MemberUp(self(MemberStatus.up())));
    parent.expectMessage(new Membership.Joined(""));
    tellMember(
        new MemberUp(
            new Member(
                new UniqueAddress(address("c", 14001), 9L),
                2,
                MemberStatus.up(),
                new Set.Set1<>("dc-default"),
                Version.Zero())));
    membership.tell(new Membership.LeaderIs(true));
    expectNothing(PRESENCE_TIMEOUT);
    hear("c", 1, 7);
    membership.tell(
        new Membership.MembersChanged(
            new NodeRoster(
                1, new TreeMap<>(Map.of(voter("a"), "a:14001", voter("b"), "b:14001")))));
    expectNothing(Duration.ZERO);

    membership.tell(new Membership.PeerGone("c"));
    parent.expectMessage(
        new Membership.Propose(
            new FormCluster(
                7, "b", 4, new TreeSet<>(List.of(new StoreCommand.ClusterMember("c:14001", 9))))));
  }

  private static Member self(MemberStatus status) {
    return new Member(SELF, 1, status, new Set.Set1<>("dc-default"), Version.Zero());
  }

  private void tellMember(MemberEvent event) {
    members.<MemberEvent>unsafeUpcast().tell(event);
  }

  /** Nothing that the other has reaches it any more, so the log cannot say so. */
  @Test
  void whoIsQuarantinedAsksForANewActorSystem() {
    quarantine();
    assertThat(parent.receiveMessage())
        .isEqualTo(
            new Membership.RestartSystem(
                "folkmoot@b:14001 removed this node from the Pekko Cluster, and hears it no more"));
  }

  private void quarantine() {
    ThisActorSystemQuarantinedEvent event =
        new ThisActorSystemQuarantinedEvent(quarantinedAddress("a", 1), quarantinedAddress("b", 2));
    testKit.system().classicSystem().eventStream().publish(event);
  }

  private static org.apache.pekko.remote.UniqueAddress quarantinedAddress(String host, long uid) {
    return new org.apache.pekko.remote.UniqueAddress(address(host, 14001), uid);
  }
}
