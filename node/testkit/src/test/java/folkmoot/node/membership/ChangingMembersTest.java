package folkmoot.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.journal.DiskFile;
import folkmoot.node.membership.BootstrapFixture.House;
import folkmoot.node.time.SettledTime;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.membership.NodeRoster;
import folkmoot.protocol.membership.Successions;
import folkmoot.protocol.raft.Voter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Real bootstrap actors find each other while the members change, in manual time. */
class ChangingMembersTest {
  private final ActorTestKit testKit = ActorTestKit.create(SettledTime.config());
  private final ManualTime time = ManualTime.get(testKit.system());
  private final BootstrapFixture network = new BootstrapFixture(testKit);
  private final House a = network.house("a", "b");
  private final House b = network.house("b", "a");
  private long revision;

  @BeforeEach
  void found() {
    a.expectedIds = new TreeMap<>(Map.of("b:1", "b"));
    a.start();
    b.start();
    sees(a, b);
    sees(b, a);
  }

  @AfterEach
  void tearDown() {
    testKit.shutdownTestKit();
  }

  private House joining(String name, String host, String seed) {
    House house = network.house(name, seed);
    house.joins = true;
    house.host = host;
    return house.start();
  }

  private static void sees(House house, House other) {
    house.await(
        Bootstrap.PeerSeen.class,
        seen -> seen.hello().self().equals(other.voter) && seen.hello().founding().isPresent());
  }

  private static void refuses(House house, House other) {
    house.await(Bootstrap.PeerRefused.class, refused -> refused.hello().self().equals(other.voter));
  }

  private void members(House... houses) {
    rounds(1);
    SortedMap<Voter, String> members = new TreeMap<>();
    for (House house : houses) members.put(house.voter, house.address());
    NodeRoster roster = new NodeRoster(++revision, members);
    for (House house : houses) {
      house.bootstrap.tell(new Bootstrap.Members(roster));
      house.await(Bootstrap.MembersChanged.class);
    }
  }

  private DiskAssignments decide(DiskAssignments disks) {
    a.bootstrap.tell(new Bootstrap.Knows(Successions.of(disks)));
    return disks;
  }

  private DiskAssignments remove(House house) {
    return decide(DiskAssignments.NONE.with(new Voter(house.name, DiskAssignments.REMOVED)));
  }

  private void rounds(int count) {
    for (int i = 0; i < count; i++) time.timePasses(Duration.ofSeconds(2));
    time.timePasses(Duration.ZERO);
  }

  @Test
  void aJoiningNodeFindsAllMembersThroughOneAndIsForgottenIfItGivesUp() throws IOException {
    House c = joining("c", "c", "a");
    sees(c, b);
    sees(b, c);
    assertThat(a.disk.list()).containsExactly(Identity.FILE);
    c.crash();
    rounds(8);
    assertThat(b.await(Bootstrap.PeerGone.class).nodeId()).isEqualTo("c");
    assertThat(b.closed).containsExactly("c:1");
  }

  @Test
  void joiningNodesFoundNoCluster() {
    House x = joining("x", "x", "y");
    joining("y", "y", "x");
    rounds(3);
    x.awaitReason("no member of a cluster answers at y:1; JOIN must name one that runs");
    assertThat(x.joined).isEmpty();
  }

  @Test
  void membersFindEachOtherWhenAllConfiguredAddressesAreGone() {
    House c = joining("c", "c", "a");
    House d = joining("d", "d", "a");
    members(c, d);
    List.of(a, b, c, d).forEach(House::crash);
    c.start();
    d.start();
    sees(c, d);
    sees(d, c);

    d.crash();
    d.wipe();
    d.start();
    rounds(1);
    sees(c, d);
  }

  @Test
  void aNodeGoesOnWhileTheWriteOfItsRosterHangs() {
    List<Runnable> hanging = new CopyOnWriteArrayList<>();
    a.crash();
    a.rosterWrites = hanging::add;
    a.start();
    members(a, b);
    sees(a, joining("c", "c", "a"));
    assertThat(RosterFile.read(a.disk)).isEqualTo(RosterFile.NONE);

    assertThat(hanging).hasSize(1);
    hanging.get(0).run();
    assertThat(RosterFile.read(a.disk).roster().nodeIds()).containsExactly("a", "b");
  }

  @Test
  void aDamagedRosterIsIgnored() throws IOException {
    members(a, b);
    a.crash();
    try (DiskFile file = a.disk.open(RosterFile.NAME)) {
      file.write(2, ByteBuffer.wrap(new byte[] {1}));
    }
    assertThat(RosterFile.read(a.disk)).isEqualTo(RosterFile.NONE);
    sees(a.start(), b);
  }

  @Test
  void aRemovedNodeStopsForGoodAndAnotherMayTakeItsAddress() {
    members(a);
    remove(b);
    assertThat(b.await(Bootstrap.NotTheDisk.class).reason())
        .startsWith("b was removed from the cluster");
    a.await(Bootstrap.PeerGone.class);
    b.crash();
    b.cutOff();
    b.start().await(Bootstrap.NotTheDisk.class);
    b.crash();
    b.heal();
    rounds(8);
    assertThat(a.closed).containsExactly("b:1");
    sees(a, joining("e", "b", "a"));
  }

  @Test
  void aRemovedIdComesBackOnlyOnAnEmptyDiskThatIsAdded() {
    House c = joining("c", "c", "a");
    members(a, b, c);
    c.crash();
    members(a, b);
    DiskAssignments removed = remove(c);
    c.start().await(Bootstrap.NotTheDisk.class);
    c.crash();

    House again = joining("c", "elsewhere", "a");
    again.await(
        Bootstrap.Waiting.class, waiting -> waiting.reason().contains("POST /v1/cluster/nodes"));
    refuses(b, again);
    assertThat(again.joined).isEmpty();
    decide(removed.with(again.voter));
    rounds(1);
    sees(b, again);

    // It crashes when it has replayed the log up to the removal.
    again.crash();
    again.disks = removed;
    again.start().outcomes.expectMessageClass(Bootstrap.Joined.class);
  }

  @Test
  void aNewDiskAtAnotherAddressWaitsForItsReplacement() {
    b.crash();
    House moved = joining("b", "elsewhere", "a");
    rounds(5);
    refuses(a, moved);
    assertThat(a.bound).doesNotContain(new Transport.Bind("b", "elsewhere:1"));
    decide(DiskAssignments.NONE.with(moved.voter));
    rounds(1);
    sees(a, moved);
  }
}
