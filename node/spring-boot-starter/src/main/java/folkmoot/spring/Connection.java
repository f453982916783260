package folkmoot.spring;

import com.typesafe.config.Config;
import folkmoot.client.FolkmootClient;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.entity.json.SharedMappers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/**
 * Owns the embedded node or the remote client.
 *
 * @param temporary the folder that is deleted at the end
 */
record Connection(FolkmootClient client, Optional<EmbeddedNode> node, Optional<Path> temporary)
    implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

  /** A temporary node must not meet the cluster for which the application is configured. */
  private static final List<String> ADDRESSES =
      List.of(
          "data-dir",
          "http-port",
          "remote-port",
          "peers",
          "join",
          "host",
          "bind-host",
          "gateway.interface",
          "tls.dir");

  static Connection open(FolkmootProperties properties) throws IOException, InterruptedException {
    if (properties.isRemote())
      return new Connection(remote(properties), Optional.empty(), Optional.empty());
    if (properties.isTemporary()) return temporary(properties);
    String folder =
        properties
            .text("data-dir")
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "folkmoot.data-dir is missing: name a folder for the data of the node, or a"
                            + " cluster in folkmoot.urls, or set folkmoot.temporary=true in a test"));
    EmbeddedNode node =
        start(Path.of(folder), properties.node().withoutPath("folkmoot.data-dir"), properties);
    return new Connection(node.client(), Optional.of(node), Optional.empty());
  }

  private static FolkmootClient remote(FolkmootProperties properties) {
    if (!properties.node().getConfig("folkmoot").isEmpty())
      LOG.warn(
          "folkmoot.urls is set, so there is no node that would use these properties: {}",
          properties.node().getObject("folkmoot").keySet());
    FolkmootClient.Builder builder =
        FolkmootClient.builder(properties.list("urls").toArray(String[]::new));
    properties.text("token").ifPresent(builder::token);
    properties.text("token-file").map(Path::of).ifPresent(builder::tokenFile);
    properties.text("ca").map(Path::of).ifPresent(builder::ca);
    properties.get("timeout", Duration.class).ifPresent(builder::timeout);
    return builder.build();
  }

  private static Connection temporary(FolkmootProperties properties)
      throws IOException, InterruptedException {
    Config settings = properties.node();
    for (String key : ADDRESSES) settings = settings.withoutPath(FolkmootProperties.PREFIX + key);
    Path folder = Files.createTempDirectory("folkmoot");
    try {
      EmbeddedNode node = start(folder, settings, properties);
      return new Connection(node.client(), Optional.of(node), Optional.of(folder));
    } catch (RuntimeException refused) {
      FileSystemUtils.deleteRecursively(folder);
      throw refused;
    }
  }

  private static EmbeddedNode start(Path folder, Config settings, FolkmootProperties properties)
      throws InterruptedException {
    EmbeddedNode.Builder builder = EmbeddedNode.builder(folder).settings(settings);
    properties.get("timeout", Duration.class).ifPresent(builder::timeout);
    EmbeddedNode node = builder.start();
    // The types will come, so commands that arrive before them are to be repeated.
    node.withdraw(Duration.ZERO);
    return node;
  }

  @Override
  public void close() throws IOException {
    node.ifPresentOrElse(EmbeddedNode::close, client::close);
    // DevTools loads the classes of the application anew for each restart.
    SharedMappers.forgetClasses();
    if (temporary.isPresent()) FileSystemUtils.deleteRecursively(temporary.get());
  }
}
