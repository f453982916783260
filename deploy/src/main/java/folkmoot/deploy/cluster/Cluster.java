package folkmoot.deploy.cluster;

import folkmoot.deploy.cluster.NodeChanges.Stage;
import folkmoot.deploy.terminal.Failure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes that belong together.
 *
 * @param token drawn when the cluster was made; another one means other data
 * @param regions name of the {@link Placement} of its nodes
 * @param faults whether its nodes have a fault lab
 * @param logFormat {@code text} or {@code json}
 */
public record Cluster(
    String token,
    Placement regions,
    List<ClusterNode> nodes,
    boolean faults,
    String logFormat,
    NodeChanges changes) {
  /** What logs are written as if nobody says. */
  public static final String TEXT = "text";

  /** One object a line. */
  public static final String JSON = "json";

  /** Remoting listens this far above HTTP. */
  public static final int REMOTE_OFFSET = 10_000;

  /** More JVMs than this on one machine are a slip of the finger. */
  public static final int MOST_NODES = 32;

  private static final String PREFIX = "node-";

  public Cluster {
    nodes = List.copyOf(nodes);
  }

  /** One whose nodes have a fault lab, and logs for people. */
  public Cluster(String token, Placement regions, List<ClusterNode> nodes) {
    this(token, regions, nodes, true, TEXT, NodeChanges.NONE);
  }

  /** The same with a fault lab in each node, or without. */
  public Cluster withFaults(boolean wanted) {
    return new Cluster(token, regions, nodes, wanted, logFormat, changes);
  }

  /** The same with logs of this format. */
  public Cluster withLogFormat(String wanted) {
    return new Cluster(token, regions, nodes, faults, wanted, changes);
  }

  /** Nodes {@code node-1}… with HTTP ports from {@code firstPort} on, data below {@code home}. */
  public static Cluster plan(String token, Placement regions, int count, int firstPort, Path home) {
    List<ClusterNode> nodes = new ArrayList<>();
    for (int number = 1; number <= count; number++)
      nodes.add(planNode(number, regions, firstPort, home));
    return new Cluster(token, regions, nodes);
  }

  /** Returns the node of this number, from 1. */
  public static ClusterNode planNode(int number, Placement regions, int firstPort, Path home) {
    String id = PREFIX + number;
    int port = firstPort + number - 1;
    return new ClusterNode(
        id,
        port,
        port + REMOTE_OFFSET,
        home.resolve(id),
        regions.region(number),
        Placement.DATACENTER);
  }

  /** Returns the same nodes in these regions and at these ports. */
  public Cluster replanned(Placement placement, int firstPort, Path home) {
    List<ClusterNode> planned =
        nodes.stream()
            .map(node -> planNode(numberOf(node.id()), placement, firstPort, home))
            .toList();
    Cluster moved = new Cluster(token, placement, planned, faults, logFormat, changes);
    return secure() ? moved.secured() : moved;
  }

  /** Tells whether its nodes use TLS and tokens. */
  public boolean secure() {
    return nodes.get(0).endpoint().tls();
  }

  /** Returns the same cluster with TLS and tokens. */
  public Cluster secured() {
    return with(
        nodes.stream().map(node -> node.at(secureFolder().endpoint(node.port()))).toList(),
        changes);
  }

  /** Returns the folder with the certificates and tokens, which lies beside those of the nodes. */
  public SecureFolder secureFolder() {
    return SecureFolder.in(nodes.get(0).data().getParent());
  }

  /** Returns the same cluster for a client with the token in this file. */
  public Cluster askedWith(Path tokenFile) {
    return with(
        nodes.stream().map(node -> node.at(node.endpoint().withToken(tokenFile))).toList(),
        changes);
  }

  /** Returns the HTTP port of {@code node-1}, also if that node was removed. */
  public int firstPort() {
    return nodes.get(0).port() - numberOf(nodes.get(0).id()) + 1;
  }

  /** Returns the highest number that a node has or had. */
  public int lastNumber() {
    return Stream.concat(nodes.stream().map(ClusterNode::id), changes.stages().keySet().stream())
        .mapToInt(Cluster::numberOf)
        .max()
        .orElse(0);
  }

  private static int numberOf(String id) {
    return Integer.parseInt(id.substring(PREFIX.length()));
  }

  public Cluster adding(ClusterNode node) {
    Cluster larger =
        with(
            Stream.concat(nodes.stream(), Stream.of(node)).toList(),
            changes.with(node.id(), Optional.of(Stage.ADDING)));
    return secure() ? larger.secured() : larger;
  }

  public Cluster without(String id) {
    return with(nodes.stream().filter(node -> !node.id().equals(id)).toList(), changes);
  }

  /** Sets the stage of a node, if it is one of these. */
  public Cluster withStage(String id, Optional<Stage> stage) {
    return find(id).isEmpty() ? this : with(nodes, changes.with(id, stage));
  }

  /** Notes that the members are no longer the founders. */
  public Cluster joining() {
    return with(nodes, new NodeChanges(true, changes.stages()));
  }

  /** Leaves out the nodes that are being added or removed, unless all are. */
  public Cluster settled() {
    List<ClusterNode> staying =
        nodes.stream().filter(node -> changes.of(node.id()).isEmpty()).toList();
    return staying.isEmpty() ? this : with(staying, changes);
  }

  private Cluster with(List<ClusterNode> others, NodeChanges changed) {
    return new Cluster(token, regions, others, faults, logFormat, changed);
  }

  /** Expands {@code n2} to {@code node-2}. */
  public static String idOf(String name) {
    return name.matches("n\\d+") ? PREFIX + name.substring(1) : name;
  }

  public Optional<ClusterNode> find(String id) {
    return nodes.stream().filter(node -> node.id().equals(id)).findFirst();
  }

  /** Tells whether a node starts with {@code JOIN}, so that it never founds a cluster. */
  boolean joins(ClusterNode node) {
    return changes.joins() || changes.in(Stage.ADDING).contains(node.id());
  }

  /**
   * The node of that name; {@code n2} is short for {@code node-2}.
   *
   * @throws Failure that names the nodes there are
   */
  public ClusterNode node(String name) {
    return find(idOf(name))
        .orElseThrow(() -> Failure.usage("no node '" + name + "' here: there are " + names()));
  }

  /** Returns {@code JOIN} or {@code PEERS} of one node: the others, each with its id. */
  public String peersOf(ClusterNode self) {
    return nodes.stream()
        .filter(node -> !node.id().equals(self.id()) && (joins(self) || !joins(node)))
        .map(node -> node.id() + "=127.0.0.1:" + node.port())
        .collect(Collectors.joining(","));
  }

  private String names() {
    return nodes.stream().map(ClusterNode::id).collect(Collectors.joining(", "));
  }
}
