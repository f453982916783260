package folkmoot.pekko;

import static folkmoot.pekko.Fixture.within;

import folkmoot.client.FolkmootClient;
import folkmoot.embedded.EmbeddedNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;

/** Runs three nodes in this JVM, and an application that reaches each through a link. */
final class ThreeNodes implements AutoCloseable {
  private static final String KEYSPACE = "failover";

  private final List<EmbeddedNode> nodes = new ArrayList<>();
  private final List<Link> links = new ArrayList<>();
  private final List<ActorSystem> applications = new ArrayList<>();
  private final FolkmootClient client;

  ThreeNodes(Path folder) throws IOException {
    List<Integer> ports = Stream.generate(Fixture::freePort).limit(6).toList();
    String[] peers =
        IntStream.range(0, 3)
            .mapToObj(node -> "127.0.0.1:" + ports.get(node) + "/" + ports.get(3 + node))
            .toArray(String[]::new);
    for (int node = 0; node < 3; node++) {
      nodes.add(
          EmbeddedNode.builder(folder.resolve("" + node))
              .nodeId("" + node)
              .ports(ports.get(node), ports.get(3 + node))
              .peers(peers)
              .timeout(Fixture.PATIENCE)
              .start());
      links.add(new Link(ports.get(node)));
    }
    nodes.forEach(node -> within(node.ready()));
    client =
        FolkmootClient.builder(links.stream().map(Link::url).toArray(String[]::new))
            .timeout(Fixture.PATIENCE)
            .build();
  }

  FolkmootClient client() {
    return client;
  }

  ActorSystem application(String settings) {
    applications.add(
        ActorSystem.create(
            "application",
            ActorSystemSetup.create(
                BootstrapSetup.create(Fixture.config(KEYSPACE, settings)),
                FolkmootSetup.create(client))));
    return applications.get(applications.size() - 1);
  }

  /** Breaks the connections to the leader of the journal without an answer, and stops it. */
  Void loseLeader() {
    int leader =
        within(client.call("GET", "/v1/keyspaces/" + KEYSPACE, "")).at("/groups/0/leader").asInt();
    try {
      links.get(leader).cut();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    nodes.get(leader).close();
    return null;
  }

  @Override
  public void close() throws IOException {
    applications.forEach(Fixture::stop);
    client.close();
    for (Link link : links) link.cut();
    nodes.parallelStream().forEach(EmbeddedNode::close);
  }
}
