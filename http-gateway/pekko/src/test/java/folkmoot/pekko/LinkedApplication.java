package folkmoot.pekko;

import static folkmoot.pekko.Fixture.within;

import folkmoot.client.FolkmootClient;
import folkmoot.node.InProcessNode;
import folkmoot.node.LocalNodes;
import folkmoot.node.Unhurried;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;

/** Runs an application that reaches each of three nodes through a link that can be cut. */
final class LinkedApplication implements AutoCloseable {
  private static final String KEYSPACE = "failover";

  private final LocalNodes nodes;
  private final List<Link> links = new ArrayList<>();
  private final List<ActorSystem> applications = new ArrayList<>();
  private final FolkmootClient client;

  LinkedApplication(Path folder) throws IOException {
    nodes = new LocalNodes(3, folder, Unhurried.SETTINGS);
    for (int node = 0; node < 3; node++) links.add(new Link(nodes.node(node).port()));
    client =
        FolkmootClient.builder(links.stream().map(Link::url).toArray(String[]::new))
            .timeout(Fixture.PATIENCE)
            .build();
  }

  /** Returns the nodes themselves. A link does not outlive a crash of its node. */
  List<InProcessNode> nodes() {
    return IntStream.range(0, 3).mapToObj(nodes::node).toList();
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

  /** Breaks the connections to the leader of the journal without an answer, and crashes it. */
  Void loseLeader() {
    String id =
        within(client.call("GET", "/v1/keyspaces/" + KEYSPACE, "")).at("/groups/0/leader").asText();
    int leader =
        IntStream.range(0, 3)
            .filter(node -> nodes.node(node).id().equals(id))
            .findFirst()
            .orElseThrow();
    try {
      links.get(leader).cut();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    nodes.node(leader).crash();
    return null;
  }

  @Override
  public void close() throws IOException {
    applications.forEach(Fixture::stop);
    client.close();
    for (Link link : links) link.cut();
    nodes.close();
  }
}
