package folkmoot.node;

import folkmoot.gateway.Exposure;
import folkmoot.node.settings.NodeSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;

/** Finds out who can reach a node, and refuses what its settings do not allow. */
final class ExposureRule {
  private ExposureRule() {}

  /**
   * @param httpInterface name or address on which HTTP listens
   * @throws IOException if the node would listen on a network, and must not
   */
  static Exposure require(NodeSettings settings, String httpInterface, boolean hasTokens)
      throws IOException {
    boolean hasTls = settings.where().tls();
    if (hasTls && hasTokens) return Exposure.SECURED;
    String bindHost = settings.where().bindHost();
    if (isLoopback(httpInterface) && isLoopback(bindHost)) return Exposure.LOOPBACK;
    if (settings.insecure()) return Exposure.ALLOWED_NETWORK;
    String ports =
        String.format(
            Locale.ROOT,
            "HTTP on %s:%d, other nodes on %s:%d",
            httpInterface,
            settings.where().httpPort(),
            bindHost,
            settings.where().remotePort());
    String missing = hasTls ? "ACCESS_FILE" : hasTokens ? "TLS_DIR" : "TLS_DIR and ACCESS_FILE";
    throw new IOException(
        "this node would listen on a network without "
            + missing
            + " ("
            + ports
            + "): set TLS_DIR and ACCESS_FILE, or protect these ports by a firewall and set"
            + " INSECURE=true, or set HOST and BIND_HOST to 127.0.0.1");
  }

  private static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException unknown) {
      return true; // Nobody can listen there, which is refused next.
    }
  }
}
