package folkmoot.node;

import folkmoot.gateway.Exposure;
import folkmoot.node.settings.NodeSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out who can reach a node, and refuses or reports what its settings do not allow. */
final class ExposureRule {
  private static final Logger LOG = LoggerFactory.getLogger(ExposureRule.class);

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
    String ports =
        String.format(
            Locale.ROOT,
            "HTTP on %s:%d, other nodes on %s:%d",
            httpInterface,
            settings.where().httpPort(),
            bindHost,
            settings.where().remotePort());
    String missing = hasTls ? "ACCESS_FILE" : hasTokens ? "TLS_DIR" : "TLS_DIR and ACCESS_FILE";
    return switch (settings.openNetwork()) {
      case ALLOWED -> Exposure.ALLOWED_NETWORK;
      case WARNED -> {
        LOG.warn(
            "this node listens on a network without {} ({}): whoever reaches these ports can change"
                + " all data; set TLS_DIR and ACCESS_FILE, or protect the ports by a firewall and"
                + " set INSECURE=true",
            missing,
            ports);
        yield Exposure.NETWORK;
      }
      case REFUSED ->
          throw new IOException(
              "this node would listen on a network without "
                  + missing
                  + " ("
                  + ports
                  + "): set TLS_DIR and ACCESS_FILE, or protect these ports by a firewall and set"
                  + " INSECURE=true, or set HOST and"
                  + " BIND_HOST to 127.0.0.1");
    };
  }

  private static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException unknown) {
      return true; // Nobody can listen there, which is refused next.
    }
  }
}
