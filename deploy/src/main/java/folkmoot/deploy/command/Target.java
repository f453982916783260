package folkmoot.deploy.command;

import folkmoot.client.transport.Urls;
import folkmoot.deploy.client.ClusterSnapshot;
import folkmoot.deploy.client.CredentialFiles;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.Credentials;
import folkmoot.deploy.cluster.Endpoint;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * Chooses the cluster of a command: that of {@code --url}, else of {@code MOOT_URL}, else the local
 * one.
 */
final class Target {
  static final String URL = "MOOT_URL";
  static final String TOKEN_FILE = "MOOT_TOKEN_FILE";

  @Option(
      names = "--url",
      paramLabel = "URL",
      description =
          "Ask the nodes at http[s]://HOST:PORT,... instead of the local cluster (MOOT_URL). MOOT_CA and MOOT_TOKEN_FILE name the files for a secure one.")
  String url;

  boolean isLocal(Dependencies dependencies) {
    return url == null && variable(dependencies, URL).isEmpty();
  }

  /**
   * Returns the nodes to ask, in order; of the local cluster those that run.
   *
   * @throws Failure if there are none
   */
  List<ClusterNode> nodes(Dependencies dependencies) {
    if (!isLocal(dependencies)) return remote(dependencies);
    List<ClusterNode> running = ClusterSnapshot.running(local(dependencies));
    if (running.isEmpty()) throw Failure.unavailable("no node runs: `moot up` starts them");
    return running;
  }

  /** Returns the node that {@code --node} names. */
  ClusterNode node(Dependencies dependencies, String name) {
    if (!isLocal(dependencies))
      throw Failure.usage("--node and " + source() + ": only one of them is allowed");
    return local(dependencies).node(name);
  }

  /** Returns the local cluster, to be asked with the user's token if there is one. */
  static Cluster local(Dependencies dependencies) {
    Cluster kept = dependencies.home().existing();
    Cluster cluster =
        variable(dependencies, TOKEN_FILE).map(Path::of).map(kept::askedWith).orElse(kept);
    CredentialFiles.check(cluster.nodes().get(0).endpoint());
    return cluster;
  }

  private List<ClusterNode> remote(Dependencies dependencies) {
    Credentials credentials =
        new Credentials(
            variable(dependencies, "MOOT_CA").map(Path::of),
            variable(dependencies, TOKEN_FILE).map(Path::of));
    String urls = url == null ? variable(dependencies, URL).orElseThrow() : url;
    List<ClusterNode> nodes = new ArrayList<>();
    for (String each : urls.split(",", -1)) {
      Endpoint endpoint =
          Endpoint.parse(each.strip(), credentials)
              .orElseThrow(() ->
                  Failure.usage(
                      source()
                          + " "
                          + Terminal.plain(Urls.withoutSecret(urls))
                          + ": http://HOST:PORT or https://HOST:PORT is allowed, or several with commas, but "
                          + (urls.contains(",") ? "in URL " + (nodes.size() + 1) + ", " : "")
                          + Urls.fault(each.strip(), false)));
      CredentialFiles.check(endpoint);
      nodes.add(ClusterNode.remote(each.strip(), endpoint));
    }
    if (variable(dependencies, "MOOT_CA").isPresent() && !urls.contains("https://"))
      throw Failure.usage(
          "MOOT_CA has no effect, since " + source() + " has no TLS: use https://, or unset it");
    return nodes;
  }

  private String source() {
    return url == null ? URL : "--url";
  }

  private static Optional<String> variable(Dependencies dependencies, String name) {
    return Optional.ofNullable(dependencies.environment().get(name))
        .filter(text -> !text.isBlank());
  }
}
