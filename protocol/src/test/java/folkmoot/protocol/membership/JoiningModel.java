package folkmoot.protocol.membership;

import folkmoot.protocol.membership.DowningRule.Reach;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.store.StoreCommand.ClusterMember;
import folkmoot.protocol.store.StoreCommand.FormCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Nodes that form the Pekko Cluster by the rules while chance kills and starts them and chooses who
 * leads. Of Pekko it has what decides who gets in: each member has a view of the cluster; two that
 * know each other merge their views; and members become Up, and downed ones are removed, when all
 * that are Up have the same view and nobody in it is unreachable and not downed.
 */
final class JoiningModel {
  /** In the order in which the later one wins a merge. */
  private enum Status {
    JOINING,
    UP,
    DOWN,
    REMOVED
  }

  private static final class Node {
    final String name;
    long incarnation;
    boolean runs;
    int applied;
    Optional<FormCluster> formation = Optional.empty();
    long inEpoch;
    Optional<JoinBlocked> blocked = Optional.empty();
    int roundsUnknown;
    TreeMap<ClusterMember, Status> view = new TreeMap<>();

    Node(String name) {
      this.name = name;
    }

    String address() {
      return name + ":1";
    }

    ClusterMember member() {
      return new ClusterMember(address(), incarnation);
    }

    boolean isUp() {
      return view.get(member()) == Status.UP;
    }
  }

  /** Rounds after which a member that does not know another one is not about to learn of it. */
  private static final int LONG = 6;

  private final DowningRule downing;
  private final Random random;
  private final List<Node> nodes = new ArrayList<>();
  private final List<FormCluster> log = new ArrayList<>();

  /** Killed, and not missed yet: the others still count on them. */
  private final TreeSet<ClusterMember> missed = new TreeSet<>();

  private final TreeSet<Integer> leaders = new TreeSet<>();
  private int leader = -1;

  JoiningModel(long seed, int count, DowningRule downing) {
    this.downing = downing;
    random = new Random(seed);
    for (int i = 0; i < count; i++) nodes.add(new Node("" + (char) ('a' + i)));
  }

  /** Kills and starts nodes at any moment; then enough of them run, and nothing more is done. */
  JoiningModel disturb(int steps) {
    for (Node node : nodes) start(node);
    for (int i = 0; i < steps; i++) {
      Node node = nodes.get(random.nextInt(nodes.size()));
      int what = random.nextInt(12);
      if (what == 0) kill(node);
      else if (what == 1) start(node);
      else if (what == 2) elect();
      else if (what == 3) notice();
      else act(node);
    }
    while (running().size() <= nodes.size() / 2) start(nodes.get(random.nextInt(nodes.size())));
    if (leader < 0 || !nodes.get(leader).runs) elect();
    return this;
  }

  /**
   * @return after how many rounds all that run are Up in one cluster; {@code most} if they are not
   */
  int roundsUntilOne(int most) {
    for (int round = 0; round < most; round++) {
      if (isOne()) return round;
      while (notice()) {}
      for (Node node : nodes) act(node);
    }
    return most;
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("the log says " + log);
    for (Node node : nodes) {
      if (!node.runs) continue;
      text.append("\n").append(node.member()).append(" in ").append(node.inEpoch);
      text.append(leads(node) ? ", leads" : "").append(", sees ").append(present(node));
    }
    return text.toString();
  }

  private boolean isOne() {
    List<Node> running = running();
    for (Node node : running) {
      if (node.inEpoch != running.get(0).inEpoch) return false;
      for (Node other : running) if (node.view.get(other.member()) != Status.UP) return false;
    }
    return true;
  }

  private List<Node> running() {
    return nodes.stream().filter(node -> node.runs).toList();
  }

  private static TreeMap<ClusterMember, Status> present(Node node) {
    TreeMap<ClusterMember, Status> present = new TreeMap<>(node.view);
    present.values().removeIf(Status.REMOVED::equals);
    return present;
  }

  // ---- what happens to nodes

  private void kill(Node node) {
    node.runs = false;
  }

  private void start(Node node) {
    if (node.runs) return;
    node.runs = true;
    node.incarnation++;
    node.inEpoch = 0;
    node.roundsUnknown = 0;
    node.blocked = Optional.empty();
    node.view = new TreeMap<>();
  }

  private void restart(Node node) {
    kill(node);
    start(node);
  }

  private void elect() {
    List<Node> running = running();
    leader =
        running.size() > nodes.size() / 2
            ? nodes.indexOf(running.get(random.nextInt(running.size())))
            : -1;
  }

  /** The failure detectors find one more that does not run. */
  private boolean notice() {
    for (Node node : nodes) {
      for (ClusterMember member : node.view.keySet()) {
        if (!isAlive(member) && missed.add(member)) return true;
      }
    }
    return false;
  }

  private boolean isAlive(ClusterMember member) {
    return running().stream().anyMatch(node -> node.member().equals(member));
  }

  // ---- what a node does

  private void act(Node node) {
    if (!node.runs) return;
    while (node.applied < log.size()) {
      FormCluster next = log.get(node.applied++);
      if (FormationRule.STRICT.accepts(node.formation, next)) node.formation = Optional.of(next);
    }
    if (node.inEpoch != 0) {
      gossip(node, nodes.get(random.nextInt(nodes.size())));
      leadPekko(node);
    }
    if (node.view.get(node.member()) == Status.DOWN) restart(node);
    form(node);
    down(node);
  }

  private boolean leads(Node node) {
    return leader >= 0 && nodes.get(leader) == node && running().size() > nodes.size() / 2;
  }

  private TreeMap<String, Hello> heard(Node node) {
    TreeMap<String, Hello> heard = new TreeMap<>();
    for (Node other : running()) {
      if (other != node) heard.put(other.name, hello(other));
    }
    return heard;
  }

  private static Hello hello(Node node) {
    return new Hello(
        HelloSamples.voter(node.name + 1),
        node.incarnation,
        node.address(),
        new TreeSet<>(),
        new TreeSet<>(),
        Optional.empty(),
        node.isUp() ? node.inEpoch : 0,
        true,
        "",
        "",
        0,
        Successions.NONE);
  }

  private void form(Node node) {
    TreeSet<Voter> voters = new TreeSet<>();
    for (Node each : nodes) voters.add(HelloSamples.voter(each.name + 1));
    FormationRule.Decision decision =
        FormationRule.STRICT.decide(
            new FormationRule.Facts(
                HelloSamples.voter(node.name + 1),
                node.incarnation,
                node.formation,
                node.inEpoch,
                heard(node),
                voters,
                NodeRoster.ofFounders(voters).nodeIds(),
                true,
                leads(node)));
    if (decision instanceof FormationRule.ProposeFormation proposal) log.add(proposal.formation());
    else if (decision instanceof FormationRule.RestartActorSystem) restart(node);
    else if (decision instanceof FormationRule.JoinSelf self) {
      node.inEpoch = self.epoch();
      node.view.put(node.member(), Status.UP);
    } else if (decision instanceof FormationRule.JoinVia via) {
      for (Node door : nodes) {
        if (door.address().equals(via.address())) join(node, door, via.epoch());
      }
    }
  }

  /** A former life of the node at the same address goes first. */
  private void join(Node node, Node door, long epoch) {
    for (ClusterMember member : present(door).keySet()) {
      if (!member.address().equals(node.address())) continue;
      door.view.put(member, Status.DOWN);
      missed.add(member);
      return;
    }
    for (Node each : nodes) {
      each.view.keySet().removeIf(member -> isUnconfirmedLife(each, member, node));
    }
    door.view.put(node.member(), Status.JOINING);
    node.view = new TreeMap<>(door.view);
    node.inEpoch = epoch;
  }

  private boolean isUnknown(Node node) {
    if (node.inEpoch == 0) return false;
    List<Node> up =
        running().stream()
            .filter(other -> other != node && node.view.get(other.member()) == Status.UP)
            .toList();
    return up.isEmpty() && !node.isUp()
        || up.stream().anyMatch(other -> !present(other).containsKey(node.member()));
  }

  /**
   * What is left out: lives of one node that join through different members within a moment. Pekko
   * tells them apart by their address only.
   */
  private static boolean isUnconfirmedLife(Node at, ClusterMember member, Node joining) {
    return at.view.get(member) == Status.JOINING && member.address().equals(joining.address());
  }

  private void down(Node node) {
    node.roundsUnknown = isUnknown(node) ? node.roundsUnknown + 1 : 0;
    if (node.formation.isEmpty()) return;
    DowningRule.Decision decision = downing.decide(facts(node));
    if (decision instanceof DowningRule.ProposeDowning proposal) log.add(proposal.formation());
    else if (decision instanceof DowningRule.RestartActorSystem) restart(node);
    else if (decision instanceof DowningRule.Down down) {
      down.members().forEach(member -> node.view.put(member, Status.DOWN));
    } else if (decision instanceof DowningRule.Report report) {
      for (Node other : running()) {
        if (report.addresses().contains(other.address()))
          other.blocked = Optional.of(report.blocked());
      }
    }
  }

  private DowningRule.Facts facts(Node node) {
    TreeMap<String, Hello> heard = heard(node);
    TreeSet<String> waiting = new TreeSet<>();
    if (!node.isUp()) waiting.add(node.address());
    TreeSet<String> speaking = new TreeSet<>();
    for (Hello hello : heard.values()) {
      speaking.add(hello.address());
      if (hello.formationEpoch() == 0) waiting.add(hello.address());
    }
    TreeMap<ClusterMember, Reach> members = new TreeMap<>();
    if (!node.isUp()) {
      node.blocked
          .filter(told -> told.epoch() == node.formation.get().epoch())
          .ifPresent(told -> told.unreachable().forEach(it -> members.put(it, Reach.UNREACHABLE)));
    } else {
      present(node)
          .forEach((member, status) -> {
            if (status == Status.DOWN) return;
            members.put(member, missed.contains(member) ? Reach.UNREACHABLE : Reach.REACHABLE);
          });
    }
    members.replaceAll((member, reach) ->
        reach == Reach.UNREACHABLE && !speaking.contains(member.address()) ? Reach.SILENT : reach);
    return new DowningRule.Facts(
        node.member(),
        node.formation.get(),
        node.isUp() ? node.inEpoch : 0,
        members,
        node.roundsUnknown > LONG,
        waiting,
        leads(node));
  }

  // ---- what Pekko does

  /** One that the other does not know is not listened to. */
  private void gossip(Node from, Node to) {
    if (!to.runs || !present(from).containsKey(to.member())) return;
    if (!present(to).containsKey(from.member())) return;
    TreeMap<ClusterMember, Status> merged = new TreeMap<>(from.view);
    to.view.forEach(
        (member, status) -> merged.merge(member, status, (a, b) -> a.compareTo(b) > 0 ? a : b));
    from.view = merged;
    to.view = new TreeMap<>(merged);
  }

  private void leadPekko(Node node) {
    TreeMap<ClusterMember, Status> present = present(node);
    boolean anyUp = present.containsValue(Status.UP);
    for (var each : present.entrySet()) {
      if (each.getValue() == Status.DOWN) continue;
      if (missed.contains(each.getKey())) return;
      boolean mustHaveSeen = each.getValue() == Status.UP || !anyUp;
      if (mustHaveSeen && !hasSeen(each.getKey(), node.view)) return;
    }
    for (ClusterMember member : present.keySet()) {
      if (present.get(member) == Status.JOINING) node.view.put(member, Status.UP);
      if (present.get(member) == Status.DOWN && missed.contains(member))
        node.view.put(member, Status.REMOVED);
    }
  }

  private boolean hasSeen(ClusterMember member, TreeMap<ClusterMember, Status> view) {
    return running().stream()
        .anyMatch(node -> node.member().equals(member) && node.view.equals(view));
  }
}
