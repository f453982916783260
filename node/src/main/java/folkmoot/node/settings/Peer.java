package folkmoot.node.settings;

import folkmoot.client.transport.Urls;
import folkmoot.gateway.Setting;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Another node, as it is configured.
 *
 * @param id its node id, if the configuration gives it; else it says so itself
 * @param host its name or address; IPv6 in brackets
 * @param httpPort its HTTP door
 * @param remotePort where its links listen
 */
public record Peer(Optional<String> id, String host, int httpPort, int remotePort) {
  static final int REMOTE_PORT_OFFSET = 10_000;

  private static final Pattern ENTRY =
      Pattern.compile(
          "(?:(?<id>[^=]*)=)?(?:https?://)?(?<host>\\[[^\\]]*\\]|[^:/\\[\\]]+):(?<port>\\d{1,5})"
              + "(?:/(?<remote>\\d{1,5})?)?");

  /** Where its links listen, {@code host:remotePort}. */
  public String address() {
    return address(host, remotePort);
  }

  static String address(String host, int remotePort) {
    return host + ":" + remotePort;
  }

  /** One entry of PEERS; what is wrong with it is said in terms of {@code peers}. */
  static Peer parse(String entry, Setting peers) {
    Matcher matcher = ENTRY.matcher(entry);
    if (!matcher.matches()) {
      throw peers.refused(
          String.format(
                  Locale.ROOT,
                  "'%s' is none of http://host:port, host:port and id=host:port, each with /remotePort or",
                  entry)
              + " without: "
              + fault(entry));
    }
    int httpPort = port(matcher.group("port"), entry, peers);
    String remote = matcher.group("remote");
    return new Peer(
        Optional.ofNullable(matcher.group("id")).map(id -> id(id, entry, peers)),
        host(matcher.group("host"), entry, peers),
        httpPort,
        remote == null ? derived(httpPort, entry, peers) : port(remote, entry, peers));
  }

  private static String fault(String entry) {
    String address = entry.substring(entry.indexOf('=') + 1);
    if (address.matches("(https?://)?(\\[[^\\]]*]|[^:/]+):?/?")) return "it has no port";
    return Urls.fault(address.contains("://") ? address : "http://" + address, false);
  }

  private static String host(String host, String entry, Setting peers) {
    try {
      String canonical = HostName.canonical(host);
      if (!HostName.isWildcard(canonical)) return canonical;
      throw peers.refused(
          String.format(Locale.ROOT, "'%s' names no node: it means all interfaces", entry));
    } catch (IllegalArgumentException malformed) {
      throw peers.refused(
          String.format(Locale.ROOT, "'%s' is not the host of a node in '%s': ", host, entry)
              + HostName.ALLOWED,
          malformed);
    }
  }

  private static String id(String id, String entry, Setting peers) {
    if (Setting.isName(id)) return id;
    throw peers.refused(
        String.format(Locale.ROOT, "'%s' has no proper node id before '='", entry)
            + ": "
            + Setting.NAMES);
  }

  private static int port(String digits, String entry, Setting peers) {
    int port = Integer.parseInt(digits);
    if (port >= 1 && port <= 65535) return port;
    throw peers.refused(
        String.format(Locale.ROOT, "'%s' has a port that is not from 1 to 65535", entry));
  }

  private static int derived(int httpPort, String entry, Setting peers) {
    if (httpPort + REMOTE_PORT_OFFSET <= 65535) return httpPort + REMOTE_PORT_OFFSET;
    throw peers.refused(
        String.format(
            Locale.ROOT,
            "'%s' needs /remotePort, as port + %d is above 65535",
            entry,
            REMOTE_PORT_OFFSET));
  }
}
