package folkmoot.deploy.demo;

import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.terminal.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** The primary of a PBFT keyspace lies to the others, and is replaced. */
final class ByzantinePhase implements Phase {
  private static final int FEWEST_NODES = 4;
  private static final Duration BEFORE = Duration.ofMillis(500);
  private static final Duration AFTER = Duration.ofSeconds(2);

  @Override
  public String name() {
    return "a node lies";
  }

  @Override
  public void play(Scene scene) {
    int nodes = scene.nodes().size();
    if (nodes >= FEWEST_NODES) {
      lie(scene.in(Scene.PBFT));
      return;
    }
    scene
        .narrator()
        .say(
            String.format(
                Locale.ROOT,
                "Left out: it needs %d nodes, and there are %d. `moot down --wipe` removes them with"
                    + " their data, `moot up -n %d` starts enough.",
                FEWEST_NODES,
                nodes,
                FEWEST_NODES));
  }

  private static void lie(Scene scene) {
    create(scene);
    ClusterNode primary = scene.awaitLeader(scene.nodes());
    List<ClusterNode> others = scene.without(List.of(primary));
    scene
        .narrator()
        .say(
            String.format(
                Locale.ROOT,
                "%s is the primary. It proposes other writes to half of the nodes than to the rest,"
                    + " while a client of the other nodes goes on writing.",
                primary.id()));
    Traffic traffic = Traffic.to(others, scene);
    try (traffic) {
      NodeProcess.rest(BEFORE);
      scene.command("byzantine", primary.id(), "--mode", "equivocate", "--for", "1m");
      NodeLostPhase.tellNextLeader(scene, primary, others);
      NodeProcess.rest(AFTER);
    }
    NodeLostPhase.tellWhatIsServed(scene, traffic);
    NodeLostPhase.tellWhatIsKept(scene, traffic);
    scene.command("byzantine", primary.id(), "--mode", "none");
    scene.command("keyspace", "drop", scene.keyspace());
  }

  /** Just after its creation a keyspace may not serve yet, and the command says so. */
  private static void create(Scene scene) {
    String[] words = {"keyspace", "create", scene.keyspace(), "--strategy", "pbft"};
    scene.narrator().types(words);
    Moot.Said said = scene.moot().run(words);
    String path = DemoClient.path(scene.keyspace(), "first", "");
    boolean serves =
        scene.await(() ->
            scene.nodes().stream()
                .allMatch(node -> DemoClient.isOk(DemoClient.put(node, path, "1"))));
    if (!serves)
      throw Failure.unavailable(
          String.format(
              Locale.ROOT,
              "the demo cannot go on: %s does not serve: %s",
              scene.keyspace(),
              said.result().path("error").asText()));
  }
}
