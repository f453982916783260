package folkmoot.node.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.crdt.GCounter;
import folkmoot.crdt.MvRegister;
import folkmoot.crdt.OrMap;
import folkmoot.crdt.OrSet;
import folkmoot.crdt.PnCounter;
import folkmoot.crdt.ReplicaId;
import folkmoot.crdt.bucket.Bucket;
import folkmoot.crdt.bucket.BucketName;
import folkmoot.crdt.update.ReplicatedType;
import folkmoot.node.Poll;
import folkmoot.node.crdt.Peers.Peer;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.merge.Breadth;
import folkmoot.protocol.merge.Shown;
import folkmoot.protocol.merge.Update;
import folkmoot.protocol.raft.Voter;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node writes under the replica id of its present disk only. */
@Tag("slow")
@Tag("long")
class CrdtReplicaIdTest {
  private static final Voter SECOND_DISK = new Voter("c", "disk-c-1");
  private static final ReplicaId LOST = CrdtDisk.replica(new Voter("c", "disk-c"), 1);
  private static final ReplicaId OWN = CrdtDisk.replica(SECOND_DISK, 1);
  private static final DiskAssignments ASSIGNED =
      DiskAssignments.NONE
          .with(new Voter("a", "disk-a"))
          .with(new Voter("b", "disk-b"))
          .with(SECOND_DISK);

  /** With this key, earlier versions mark a disk on which they write under inherited ids. */
  private static final byte[] INHERITS = {2};

  @TempDir Path folder;
  private Peers peers;
  private Peer a;
  private Peer b;
  private Peer c;

  @BeforeEach
  void begin() throws IOException {
    peers = new Peers(folder, 3);
    a = peers.start("a");
    b = peers.start("b");
  }

  @AfterEach
  void end() {
    peers.close();
  }

  @Test
  void a_node_that_lost_its_disk_writes_under_a_new_replica_id() throws Exception {
    c = peers.start("c");
    peers.form(a, b, c);
    write(c, 1);
    c.kill();
    peers.replaceDisk("c");
    c = peers.start("c");
    joinAgain();
    for (Peer peer : List.of(a, b, c)) peer.decide(ASSIGNED);
    for (Peer peer : List.of(a, b, c))
      Poll.until(peer.name + " says it", () -> peer.said().equals(ASSIGNED));

    write(c, 2);

    everyNodeShows(2, "c1", "c2");
    assertThat(counts(c)).isEqualTo(Map.of(LOST, BigInteger.ONE, OWN, BigInteger.ONE));
  }

  /** So a node that starts again lets no replaced disk in. */
  @Test
  void the_disks_of_all_nodes_are_known_after_a_restart() throws IOException {
    a.decide(ASSIGNED);
    Poll.until("a says it", () -> a.said().equals(ASSIGNED));
    a.kill();

    assertThat(peers.start("a").disk().disks()).isEqualTo(ASSIGNED);
  }

  /**
   * An earlier version wrote under the replica ids of both disks that the node ever had. No other
   * node may miss an update because a dot was used for another one before.
   */
  @Test
  void a_node_that_inherited_replica_ids_writes_on_under_its_own_and_uses_no_dot_again()
      throws Exception {
    peers.replaceDisk("c");
    writeAsAnEarlierVersion();
    c = peers.start("c");
    peers.form(a, b, c);
    everyNodeShows(3, "lost1", "lost2", "own1");

    write(c, 1);
    everyNodeShows(4, "c1", "lost1", "lost2", "own1");
    c.kill();
    c = peers.start("c");
    joinAgain();
    write(c, 2);
    everyNodeShows(5, "c1", "c2", "lost1", "lost2", "own1");
    assertThat(counts(c)).isEqualTo(Map.of(LOST, BigInteger.TWO, OWN, BigInteger.valueOf(3)));
  }

  private void writeAsAnEarlierVersion() throws Exception {
    try (CrdtDisk disk = CrdtDisk.open(folder.resolve("c-1"), SECOND_DISK, 1)) {
      disk.note(ASSIGNED);
      disk.write(new TreeSet<>(), List.of(new Row(INHERITS, new byte[0])));
      GCounter views = GCounter.EMPTY.increment(LOST, 2).increment(OWN, 1);
      put(disk, ReplicatedType.G_COUNTER, "views", GCounter.CODEC.encode(views));
      PnCounter balance = PnCounter.EMPTY.decrement(LOST, 2).decrement(OWN, 1);
      put(disk, ReplicatedType.PN_COUNTER, "balance", PnCounter.CODEC.encode(balance));
      OrSet songs = OrSet.EMPTY.add(LOST, "lost1").add(LOST, "lost2").add(OWN, "own1");
      put(disk, ReplicatedType.OR_SET, "songs", OrSet.CODEC.encode(songs));
      OrMap profile =
          OrMap.EMPTY
              .put(LOST, "lost1", "1", 1)
              .put(LOST, "lost2", "1", 2)
              .put(OWN, "own1", "1", 3);
      put(disk, ReplicatedType.OR_MAP, "profile", OrMap.CODEC.encode(profile));
      MvRegister latest = MvRegister.EMPTY.set(LOST, "lost1").set(LOST, "lost2").set(OWN, "own1");
      put(disk, ReplicatedType.MV_REGISTER, "latest", MvRegister.CODEC.encode(latest));
    }
  }

  private static void put(CrdtDisk disk, ReplicatedType<?> type, String key, byte[] value)
      throws Exception {
    String bucket = BucketName.root(Peers.GROUP, type.name()).id();
    byte[] head = Rows.head(Bucket.empty(type));
    disk.write(new TreeSet<>(), List.of(Row.head(bucket, head), Row.part(bucket, key, value)));
  }

  private void joinAgain() {
    c.join(a);
    for (Peer peer : List.of(a, b, c)) peer.awaitMembers(3);
  }

  /** One update of each type whose updates have dots or are counted. */
  private static void write(Peer at, int round) {
    String name = at.name + round;
    made(at, "views", "g_counter", new Update.Increment(1));
    made(at, "balance", "pn_counter", new Update.Decrement(1));
    made(at, "songs", "or_set", new Update.Add(name));
    made(at, "profile", "or_map", new Update.Put(name, "1"));
    made(at, "latest", "mv_register", new Update.Set(name));
  }

  private static void made(Peer at, String key, String type, Update update) {
    assertThat(at.update(key, type, update, new Breadth.All()))
        .isInstanceOf(ClientReply.Merged.class);
  }

  /**
   * @param names of all updates, in the order of the letters
   */
  private void everyNodeShows(int updates, String... names) {
    SortedMap<String, String> fields = new TreeMap<>();
    for (String name : names) fields.put(name, "1");
    for (Peer peer : List.of(a, b, c)) {
      peer.awaitNumber("views", updates);
      peer.awaitNumber("balance", -updates);
      peer.awaitShown("songs", new Shown.Values(List.of(names)));
      peer.awaitShown("profile", new Shown.Fields(fields));
    }
  }

  /** What each replica has added to the counter, by the disk of this node. */
  private Map<ReplicaId, BigInteger> counts(Peer at) throws Exception {
    at.kill();
    TreeMap<ReplicaId, BigInteger> counts = new TreeMap<>();
    try (CrdtDisk disk = CrdtDisk.open(folder.resolve("c-1"), at.self, 9)) {
      Rows.Assembly assembly =
          new Rows.Assembly((entry, value) -> {
            if (value.orElseThrow() instanceof Bucket bucket
                && bucket.type() == ReplicatedType.G_COUNTER)
              bucket
                  .value(ReplicatedType.G_COUNTER, "views")
                  .ifPresent(views -> counts.putAll(views.counts()));
          });
      disk.forEach(assembly::add);
      assembly.end();
    }
    return counts;
  }
}
