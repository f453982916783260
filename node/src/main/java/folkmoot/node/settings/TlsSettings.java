package folkmoot.node.settings;

import com.typesafe.config.Config;
import folkmoot.gateway.Setting;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Says where the certificates of a node are; see {@code folkmoot.tls}.
 *
 * @param peerName the name in the certificates of all nodes, if it is not their common name
 */
public record TlsSettings(Path folder, Optional<String> peerName, Duration reloadInterval) {
  /** Returns nothing if TLS is off. */
  public static Optional<TlsSettings> read(Config config) {
    Config folkmoot = config.getConfig("folkmoot");
    Setting folder = folder(folkmoot);
    if (!folder.isGiven()) return Optional.empty();
    Setting name = Setting.of(folkmoot, "tls.peer-name", "TLS_PEER_NAME");
    try {
      return Optional.of(
          new TlsSettings(
              Path.of(folder.text()),
              name.isGiven() ? Optional.of(name.text()) : Optional.empty(),
              Setting.of(folkmoot, "tls.reload-interval")
                  .duration(Duration.ofMillis(100), Duration.ofHours(1))));
    } catch (InvalidPathException malformed) {
      throw folder.refused("allowed is the path of a folder", malformed);
    }
  }

  static Setting folder(Config folkmoot) {
    return Setting.of(folkmoot, "tls.dir", "TLS_DIR");
  }
}
