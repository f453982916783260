package folkmoot.spring;

import com.typesafe.config.Config;
import folkmoot.client.Clients;
import folkmoot.client.FolkmootClient;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.entity.json.SharedMappers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/**
 * Holds the embedded node or the remote client.
 *
 * @param isOwned false if the node or the client is a bean of the application, which closes it
 * @param temporary the folder that is deleted at the end
 */
record Connection(
    FolkmootClient client, Optional<EmbeddedNode> node, boolean isOwned, Optional<Path> temporary)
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
          "tls",
          "archive");

  /** Uses a client of the application. */
  static Connection over(FolkmootClient client, FolkmootProperties properties) {
    if (properties.isRemote())
      LOG.warn("the application has a FolkmootClient of its own, so folkmoot.urls is not used");
    return new Connection(client, Optional.empty(), false, Optional.empty());
  }

  /** Uses a node of the application. */
  static Connection over(EmbeddedNode node) throws InterruptedException {
    return of(node, false, Optional.empty());
  }

  static Connection remote(
      FolkmootProperties properties, List<FolkmootClientBuilderCustomizer> customizers) {
    refuse(
        properties.node().getConfig("folkmoot").entrySet().stream()
            .filter(setting -> !setting.getValue().unwrapped().toString().isBlank())
            .map(Map.Entry::getKey),
        "folkmoot.urls is set, so there is no node that would use these properties");
    FolkmootClient.Builder builder =
        FolkmootClient.builder(properties.list("urls").toArray(String[]::new));
    properties.text("token").ifPresent(builder::token);
    properties.path("token-file").ifPresent(builder::tokenFile);
    properties.path("ca").ifPresent(builder::ca);
    builder.timeout(properties.duration("timeout"));
    customizers.forEach(customizer -> customizer.customize(builder));
    return new Connection(builder.build(), Optional.empty(), true, Optional.empty());
  }

  static Connection embedded(
      FolkmootProperties properties, List<EmbeddedNodeBuilderCustomizer> customizers)
      throws IOException, InterruptedException {
    if (!properties.describesNode())
      throw new IllegalArgumentException(
          "folkmoot.data-dir is missing: name a folder for the data of the node, or a"
              + " cluster in folkmoot.urls, or set folkmoot.temporary=true in a test");
    if (!properties.isTemporary())
      refuse(
          Stream.of("token", "token-file", "ca").filter(key -> properties.text(key).isPresent()),
          "only a client with folkmoot.urls uses these properties, and they do not protect a node");
    Config settings = properties.node();
    for (String key : properties.isTemporary() ? ADDRESSES : List.of("data-dir"))
      settings = settings.withoutPath(FolkmootProperties.PREFIX + key);
    Optional<Path> temporary =
        properties.isTemporary()
            ? Optional.of(Files.createTempDirectory("folkmoot"))
            : Optional.empty();
    try {
      EmbeddedNode.Builder builder =
          EmbeddedNode.builder(temporary.or(() -> properties.path("data-dir")).orElseThrow())
              .settings(settings)
              .timeout(properties.duration("timeout"));
      customizers.forEach(customizer -> customizer.customize(builder));
      return of(builder.start(), true, temporary);
    } catch (RuntimeException refused) {
      if (temporary.isPresent()) FileSystemUtils.deleteRecursively(temporary.get());
      throw refused;
    }
  }

  private static void refuse(Stream<String> keys, String reason) {
    String all =
        keys.sorted().map(FolkmootProperties.PREFIX::concat).collect(Collectors.joining(", "));
    if (!all.isEmpty())
      throw new IllegalArgumentException(reason + ": remove " + all + ", or set them to nothing");
  }

  private static Connection of(EmbeddedNode node, boolean isOwned, Optional<Path> temporary)
      throws InterruptedException {
    // The types will come, so commands that arrive before them are to be repeated.
    node.withdraw(Duration.ZERO);
    return new Connection(node.client(), Optional.of(node), isOwned, temporary);
  }

  /** Returns the client for the starter's own calls, which are no work of the user. */
  FolkmootClient withoutSpans() {
    return Clients.withoutSpans(client);
  }

  @Override
  public void close() throws IOException {
    if (isOwned) node.ifPresentOrElse(EmbeddedNode::close, client::close);
    // DevTools loads the classes of the application anew for each restart.
    SharedMappers.forgetClasses();
    if (temporary.isPresent()) FileSystemUtils.deleteRecursively(temporary.get());
  }
}
