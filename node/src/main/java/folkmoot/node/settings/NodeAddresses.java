package folkmoot.node.settings;

import com.typesafe.config.Config;
import folkmoot.gateway.Setting;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Where this node and the others are found.
 *
 * @param nodeId name of this node
 * @param host name or address by which the others reach this node
 * @param bindHost name or address of the interface on which it listens for them
 * @param httpPort its HTTP door
 * @param remotePort where its links listen
 * @param peers the others, in the order in which they were given
 * @param joins true if JOIN is given: the peers are some members of a cluster that exists
 * @param tls true if this node, and so every node, speaks TLS
 */
public record NodeAddresses(
    String nodeId,
    String host,
    String bindHost,
    int httpPort,
    int remotePort,
    List<Peer> peers,
    boolean joins,
    boolean tls) {
  /** All interfaces, of IPv4 and IPv6. */
  public static final String EVERYWHERE = "0.0.0.0";

  private static final int DEFAULT_HTTP_PORT = 4000;

  public NodeAddresses {
    peers = List.copyOf(peers);
  }

  /** Where the links of this node listen, {@code host:remotePort}. */
  public String address() {
    return Peer.address(host, remotePort);
  }

  /** Returns the address of the HTTP API of this node. */
  public String url() {
    return urlOf(host, httpPort);
  }

  /** Returns the address of the HTTP API of any node of this cluster. */
  public String urlOf(String otherHost, int port) {
    return (tls ? "https://" : "http://") + otherHost + ":" + port;
  }

  /** True if only this machine reaches the node. */
  public boolean isOnLoopback() {
    return HostName.isLoopback(host);
  }

  /** The addresses of all configured nodes, this one's included. */
  public SortedSet<String> addresses() {
    TreeSet<String> addresses = new TreeSet<>();
    addresses.add(address());
    for (Peer peer : peers) addresses.add(peer.address());
    return addresses;
  }

  /** The names or addresses of all configured nodes, without ports. */
  public SortedSet<String> hosts() {
    TreeSet<String> hosts = new TreeSet<>(List.of(host));
    for (Peer peer : peers) hosts.add(peer.host());
    return hosts;
  }

  /** Node ids by address, of the peers that are configured with one. */
  public SortedMap<String, String> expectedIds() {
    TreeMap<String, String> ids = new TreeMap<>();
    for (Peer peer : peers) peer.id().ifPresent(id -> ids.put(peer.address(), id));
    return ids;
  }

  /** How many nodes are configured, this one included. */
  public int nodes() {
    return peers.size() + 1;
  }

  /**
   * @param machine asked for its name and interfaces, if they count
   */
  static NodeAddresses read(Config folkmoot, Machine machine) {
    Setting join = Setting.of(folkmoot, "join", "JOIN");
    Setting peersSetting = join.isGiven() ? join : Setting.of(folkmoot, "peers", "PEERS");
    if (peersSetting.text().contains("@"))
      throw peersSetting.withoutSecret().refused("an address has no user name or password");
    boolean tls = TlsSettings.folder(folkmoot).isGiven();
    if (!tls && peersSetting.text().contains("https://"))
      throw peersSetting.refused("https:// needs TLS_DIR");
    List<Peer> entries = new ArrayList<>();
    for (String entry : peersSetting.text().split(",")) {
      if (!entry.isBlank()) entries.add(Peer.parse(entry.strip(), peersSetting));
    }
    String host = host(folkmoot, entries, machine);
    Setting port = Setting.of(folkmoot, "http-port", "PORT");
    int httpPort = port.isGiven() ? port.port() : DEFAULT_HTTP_PORT;
    int remotePort = remotePort(folkmoot, httpPort);
    List<Peer> peers = new ArrayList<>(entries);
    peers.removeIf(peer -> peer.address().equals(Peer.address(host, remotePort)));
    if (join.isGiven() && peers.isEmpty())
      throw join.refused("it must name another node than this one");
    for (Peer peer : peers)
      if (peer.host().equals(host) && peer.httpPort() == httpPort)
        throw peersSetting.refused(
            String.format(
                Locale.ROOT,
                "%1$s:%2$d is this node, but is expected at %3$s, so the node would wait for itself: write %1$s:%2$d/%4$d, with the remote port",
                host,
                httpPort,
                peer.address(),
                remotePort));
    refuseDoubles(peers, peersSetting);
    String nodeId = nodeId(folkmoot, peers, join.isGiven() ? "JOIN" : "PEERS");
    refuseOwnId(nodeId, entries, Peer.address(host, remotePort), peersSetting);
    String bindHost = bindHost(folkmoot, host, peers, machine);
    return new NodeAddresses(
        nodeId, host, bindHost, httpPort, remotePort, peers, join.isGiven(), tls);
  }

  private static String host(Config folkmoot, List<Peer> entries, Machine machine) {
    Setting setting = Setting.of(folkmoot, "host", "HOST");
    if (setting.isGiven()) {
      String host = host(setting, setting.text(), "it is where the other nodes reach this one: ");
      if (!HostName.isWildcard(host)) return host;
      throw setting.refused(
          "it is where the other nodes reach this one; BIND_HOST is where this one listens");
    }
    if (entries.stream().allMatch(peer -> HostName.isLoopback(peer.host()))) {
      return HostName.LOOPBACK;
    }
    try {
      String name = machine.name();
      return host(setting, name, "it must be given, as this machine is called '" + name + "': ");
    } catch (UnknownHostException nameless) {
      throw setting.refused("it must be given, as this machine has no name", nameless);
    }
  }

  private static String host(Setting setting, String text, String why) {
    try {
      return HostName.canonical(text);
    } catch (IllegalArgumentException malformed) {
      throw setting.refused(why + HostName.ALLOWED, malformed);
    }
  }

  /** Nodes on one machine stay on the interface that they share. */
  private static String bindHost(Config folkmoot, String host, List<Peer> peers, Machine machine) {
    Setting setting = Setting.of(folkmoot, "bind-host", "BIND_HOST");
    if (setting.isGiven()) return host(setting, setting.text(), "it is where this node listens: ");
    boolean isAlone =
        peers.stream()
            .allMatch(peer -> peer.host().equals(host) || HostName.isLoopback(peer.host()));
    boolean isOwn = isAlone || HostName.isLoopback(host) || machine.hasInterfaceOf(host);
    return isOwn ? host : EVERYWHERE;
  }

  private static int remotePort(Config folkmoot, int httpPort) {
    Setting setting = Setting.of(folkmoot, "remote-port", "REMOTE_PORT");
    if (!setting.isGiven() && httpPort + Peer.REMOTE_PORT_OFFSET > 65535) {
      throw setting.refused(
          String.format(
              Locale.ROOT,
              "it must be given where PORT is above %d",
              65535 - Peer.REMOTE_PORT_OFFSET));
    }
    int remotePort = setting.isGiven() ? setting.port() : httpPort + Peer.REMOTE_PORT_OFFSET;
    if (remotePort == httpPort) throw setting.refused("it must be another port than PORT");
    return remotePort;
  }

  private static String nodeId(Config folkmoot, List<Peer> peers, String source) {
    Setting setting = Setting.of(folkmoot, "node-id", "NODE_ID");
    if (!setting.isGiven() && peers.isEmpty()) return "node-1";
    if (!setting.isGiven())
      throw setting.refused("a node with " + source + " needs a name of its own");
    return setting.name();
  }

  private static void refuseDoubles(List<Peer> peers, Setting setting) {
    TreeSet<String> addresses = new TreeSet<>();
    TreeSet<String> ids = new TreeSet<>();
    for (Peer peer : peers) {
      if (!addresses.add(peer.address())) {
        throw setting.refused(String.format(Locale.ROOT, "%s is named twice", peer.address()));
      }
      if (peer.id().isPresent() && !ids.add(peer.id().get())) {
        throw setting.refused(
            String.format(Locale.ROOT, "node id %s is given twice", peer.id().get()));
      }
    }
  }

  /** An entry with this node's id is this node, or there is a mistake that would never heal. */
  private static void refuseOwnId(
      String nodeId, List<Peer> entries, String ownAddress, Setting setting) {
    for (Peer peer : entries) {
      boolean ownId = peer.id().equals(Optional.of(nodeId));
      if (ownId && !peer.address().equals(ownAddress)) {
        throw setting.refused(
            String.format(
                Locale.ROOT,
                "%s is the NODE_ID of this node, but its address is %s and not %s; set HOST and PORT",
                nodeId,
                ownAddress,
                peer.address()));
      }
      if (peer.id().isPresent() && !ownId && peer.address().equals(ownAddress)) {
        throw setting.refused(
            String.format(
                Locale.ROOT,
                "%s is the address of this node, but its NODE_ID is %s and not %s",
                ownAddress,
                nodeId,
                peer.id().get()));
      }
    }
  }
}
