package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.OPTIONS;
import static folkmoot.node.simulation.SplitStoryCluster.TIMEOUT;
import static folkmoot.node.simulation.SplitStoryCluster.keyIn;
import static folkmoot.node.simulation.SplitStoryCluster.reply;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.node.journal.JournalSettings;
import folkmoot.node.simulation.machine.MachineDisk;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.SnapshotMessage;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.store.Growth;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import folkmoot.protocol.token.SessionToken;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A replica that has missed the switch of a split loses nothing that its disk has acknowledged. */
final class MissedSwitchStories {
  private static final WriteConcern ALL = new WriteConcern.Copies(3);

  private final SplitStoryCluster cluster;
  private final int late;
  private final MachineDisk disk;
  private final String parent;
  private final Map<String, String> acknowledged = new TreeMap<>();

  /** These nodes get no snapshots, and survive. */
  private final Set<String> heirs = new HashSet<>();

  /** Has the node and the group of each replica that gets no entries. */
  private final Set<List<String>> deaf = new HashSet<>();

  MissedSwitchStories(SplitStoryCluster cluster) {
    this(cluster, cluster.followerBeside(cluster.catalogLeader()));
  }

  private MissedSwitchStories(SplitStoryCluster cluster, int late) {
    this.cluster = cluster;
    this.late = late;
    this.disk = machine(late).disk();
    this.parent = cluster.group(0);
    addHeir(late);
    cluster.losesMessage = this::isLost;
  }

  /** The restart leaves the node without leaderships. */
  private void addHeir(int node) {
    heirs.add(nodeId(node));
    cluster.machines().crash(machine(node), 3000);
    cluster.pass(5000);
  }

  private boolean isLost(Transport.Send send) {
    return send.message() instanceof RaftMessage message
        ? deaf.contains(List.of(send.toNode(), message.group()))
        : send.message() instanceof SnapshotMessage && heirs.contains(send.toNode());
  }

  /** The node does not learn that the last key is committed, so only its log has that. */
  private static MissedSwitchStories withKeys(SplitStoryCluster cluster) {
    cluster.start(1);
    MissedSwitchStories story = new MissedSwitchStories(cluster);
    long known = story.put("key-", ALL).reply().writtenAt();
    cluster.losesMessage =
        send ->
            story.isLost(send)
                || (story.heirs.contains(send.toNode())
                    && send.message() instanceof RaftMessage.AppendEntries append
                    && append.group().equals(story.parent)
                    && append.commitIndex() > known);
    Answer.Replied last = cluster.put(cluster.catalogLeader(), "last", "1", ALL);
    story.acknowledged.put("last", "1");
    story.deafen(story.late);
    assertThat(cluster.state(story.late, story.parent).appliedIndex())
        .as("the state of the parent")
        .isLessThan(last.reply().writtenAt());
    return story;
  }

  static void catchingUp(SplitStoryCluster cluster) {
    MissedSwitchStories story = withKeys(cluster);
    long applied = cluster.state(story.late, story.parent).appliedIndex();
    story.missSplit(2);
    assertThat(story.disk.flushed(story.parent)).as("the replayed parent").isGreaterThan(applied);
    cluster.heal();
    cluster.awaitAllCopies();
    story.awaitDeletion();
  }

  /** A parent stays although its children find no room. The recovery says what they need. */
  static void withoutRoom(SplitStoryCluster cluster) {
    cluster.start(1);
    MissedSwitchStories story = new MissedSwitchStories(cluster);
    story.put("key-" + "x".repeat(1000), ALL);
    story.missSplit(2);
    JournalSettings journal =
        cluster.node(story.late).orElseThrow().environment.settings().journal();
    story.disk.showAtMost(journal.reserveBytes() + 8000);
    cluster.heal();
    cluster.pass(10_000);
    assertThat(story.disk.flushed(cluster.group(0))).isZero();
    story.loseOthers();
    assertThat(story.askForRecovery(false).toString())
        .contains(story.nodeId(story.late) + " needs room on its disk");
    story.disk.showAtMost(Long.MAX_VALUE);
    story.recover();
    story.requireAll();
  }

  static void onlySurvivor(SplitStoryCluster cluster) {
    MissedSwitchStories story = withKeys(cluster);
    Answer.Replied kept =
        (Answer.Replied) cluster.read(story.late, "absent", ReadLevel.EVENTUAL, SessionToken.EMPTY);
    Answer.Replied lost = cluster.put(cluster.catalogLeader(), "lost", "1", MAJORITY);
    story.missSplit(2);
    story.loseOthers();
    assertThat(((CatalogReply.Recovered) story.askForRecovery(true)).groups())
        .allMatch(group -> group.nodeId().equals(Optional.of(story.nodeId(story.late))));
    assertThat(story.disk.flushed(cluster.group(0))).as("the child after a preview").isZero();
    story.recover();
    story.requireAll();
    SplitTokenStories.requireLoss(cluster, story.late, lost.seen());
    reply(
        cluster.read(story.late, "absent", ReadLevel.SESSION, kept.seen()),
        ClientReply.Absent.class);
    story.awaitDeletion();
  }

  /** A child without a state acknowledges entries, too. */
  static void entriesOfChildren(SplitStoryCluster cluster) {
    MissedSwitchStories story = withKeys(cluster);
    story.missSplit(2);
    story.put("child-", ALL);
    story.recover();
    story.requireAll();
    cluster.machines().crash(story.machine(story.late), 100);
    cluster.pass(5000);
    story.requireAll();
  }

  static void twoSplits(SplitStoryCluster cluster) {
    MissedSwitchStories story = withKeys(cluster);
    story.missSplit(2);
    story.put("child-", ALL);
    story.missSplit(4);
    story.put("grandchild-", ALL);
    story.recover();
    story.requireAll();
    cluster.until(
        "the ancestors are deleted",
        () -> story.disk.states().stream().noneMatch(cluster.catalog()::isDropped));
  }

  /** The parent has moved to the node, and some of its children move away. */
  static void movedParent(SplitStoryCluster cluster) {
    cluster.start(1);
    cluster.split(5);
    awaitMoves(cluster);
    Keyspace.Group moved =
        cluster.keyspace().groups().stream()
            .filter(group -> group.members().stream().anyMatch(copy -> copy.addedIn() > 0))
            .findFirst()
            .orElseThrow();
    Voter copy =
        moved.members().stream().filter(each -> each.addedIn() > 0).findFirst().orElseThrow();
    MissedSwitchStories story = new MissedSwitchStories(cluster, cluster.indexOf(copy.nodeId()));
    story.put("key-", ALL);
    story.missSplit(20);
    List<Keyspace.Group> here =
        cluster.keyspace().groups().stream()
            .filter(group ->
                group.founders().contains(copy.disk()) && group.copies().contains(copy.disk()))
            .toList();
    Ancestry ancestry = new Ancestry(cluster.keyspace());
    assertThat(here)
        .anyMatch(child -> ancestry.of(child.id()).getLast().group().equals(moved.id()));
    story.recover();
    for (Keyspace.Group child : here)
      assertThat(cluster.scan(child.id(), "").stream().map(ScanRange.Item::key))
          .containsExactlyInAnyOrderElementsOf(
              story.acknowledged.keySet().stream()
                  .filter(key -> cluster.keyspace().groupOf(key).id().equals(child.id()))
                  .toList());
  }

  private static void awaitMoves(SplitStoryCluster cluster) {
    cluster.poll(
        "the moves end",
        () ->
            PlacementRule.pending(cluster.catalog(), cluster.client(0).keyspaces().types())
                .isEmpty());
  }

  static void damagedParent(SplitStoryCluster cluster) {
    MissedSwitchStories story = withKeys(cluster);
    story.missSplit(2);
    story.disk.medium(story.parent).rotKey(story.parent, keyIn(0, 20, "key-"));
    assertThat(story.recover())
        .filteredOn(each -> cluster.keyspace().group(each.group()).isPresent())
        .hasSize(2)
        .allSatisfy(child ->
            assertThat(child.damage().orElseThrow().advice(child.group()))
                .contains("is damaged", "moot backup --data-dir"));
    assertThat(story.disk.flushed(story.parent)).as("the state of the parent").isPositive();
  }

  /** One survivor has more of the parent, and the other one has the entries of the children. */
  static void twoHeirs(SplitStoryCluster cluster) {
    cluster.replicas = 5;
    cluster.start(1);
    MissedSwitchStories story = new MissedSwitchStories(cluster);
    int other = cluster.followerBeside(story.late);
    story.addHeir(other);
    story.put("both-", new WriteConcern.Copies(5));
    story.deafen(other);
    story.put("parent-", new WriteConcern.Copies(4));
    story.missSplit(2);
    story.deafen(story.late);
    story.put("child-", new WriteConcern.Copies(4));
    story.recover();
    story.requireAll();
  }

  /** The survivor has the decision at the home, and in the other partition only the hold. */
  static void openTransaction(SplitStoryCluster cluster) {
    cluster.start(2);
    MissedSwitchStories story = new MissedSwitchStories(cluster);
    cluster.losesMessage =
        send ->
            story.isLost(send)
                || (story.heirs.contains(send.toNode())
                    && send.message() instanceof RaftMessage.AppendEntries append
                    && append.entries().stream().anyMatch(MissedSwitchStories::followsDecision));
    String from = keyIn(0, 4, "from-");
    String to = keyIn(3, 4, "to-");
    List<Step> steps = List.of(new Step.Increment(from, -5), new Step.Increment(to, 5));
    Operation transfer =
        new Operation.Transact(new Transaction(List.of(), steps, List.of(), 100), MAJORITY);
    reply(cluster.execute(cluster.catalogLeader(), transfer, OPTIONS), ClientReply.Ran.class);
    cluster.pass(500);
    assertThat(cluster.state(story.late, cluster.group(1)).holds().holds())
        .as("the holds")
        .hasSize(1);
    story.missSplit(4);
    story.recover();
    assertThat(cluster.content()).isEqualTo(Map.of(from, "-5", to, "5"));
  }

  private static boolean followsDecision(LogEntry entry) {
    return entry.kind() == LogEntry.Kind.COMMAND
        && Growth.bare(StoreCommandCodec.decode(entry.command()))
            instanceof StoreCommand.Holding step
        && (step.command() instanceof HoldCommand.EndHold
            || step.command() instanceof HoldCommand.Forget);
  }

  // ---- steps

  /** Writes a key into each of twenty partitions, and returns the last answer. */
  private Answer.Replied put(String prefix, WriteConcern concern) {
    Answer.Replied last = null;
    for (int partition = 0; partition < 20; partition++) {
      String key = keyIn(partition, 20, prefix);
      last = cluster.put(cluster.catalogLeader(), key, "1", concern);
      acknowledged.put(key, "1");
    }
    return last;
  }

  private void deafen(int node) {
    cluster.keyspace().groups().forEach(group -> deaf.add(List.of(nodeId(node), group.id())));
  }

  /** Splits while the node hears nothing of the parents, and then restarts that node. */
  void missSplit(int partitions) {
    deafen(late);
    cluster.beginSplit(partitions);
    cluster.awaitSwap();
    cluster.awaitCatalogAt(late);
    cluster.pass(3000);
    cluster.machines().crash(machine(late), 100);
    cluster.pass(5000);
  }

  private void loseOthers() {
    for (SimulatedMachine machine : cluster.members())
      if (machine.isAlive() && !heirs.contains(machine.voter.nodeId()))
        cluster.machines().crash(machine);
    cluster.pass(3000);
    cluster.heal();
  }

  private CatalogReply askForRecovery(boolean isPreview) {
    SortedSet<String> lost = new TreeSet<>(cluster.nodes().mapToObj(this::nodeId).toList());
    lost.removeAll(heirs);
    return cluster.ask(late, to -> new CatalogRequest.Recover(lost, isPreview, TIMEOUT, to));
  }

  /**
   * Loses the other nodes, and repeats the recovery while it asks for that, as the command does.
   */
  List<CatalogReply.Survivor> recover() {
    loseOthers();
    CatalogReply reply = askForRecovery(false);
    // An heir may first have to fetch a state, which has taken up to 7 s.
    for (int times = 0; times < 100 && reply instanceof CatalogReply.Unknown; times++) {
      cluster.pass(100);
      reply = askForRecovery(false);
    }
    assertThat(reply).isInstanceOf(CatalogReply.Recovered.class);
    return ((CatalogReply.Recovered) reply).groups();
  }

  private void requireAll() {
    assertThat(cluster.content()).isEqualTo(acknowledged);
  }

  private void awaitDeletion() {
    cluster.until("the parent is deleted", () -> !disk.states().contains(parent));
  }

  private SimulatedMachine machine(int node) {
    return cluster.members().get(node);
  }

  private String nodeId(int node) {
    return machine(node).voter.nodeId();
  }
}
