package folkmoot.deploy.demo;

import folkmoot.deploy.client.ClusterSnapshot;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.terminal.Table;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;

/** How the cluster is at the end. */
final class StatusPhase implements Phase {
  private static final double ENOUGH = 99.9;

  @Override
  public String name() {
    return "final status";
  }

  @Override
  public void play(Scene scene) {
    boolean agreed = scene.await(() -> ClusterSnapshot.of(scene.cluster()).agreed());
    ClusterSnapshot clusterSnapshot = ClusterSnapshot.of(scene.cluster());
    Table table = new Table("NODE", "REGION", "ROLE", "TERM", "LEADER", "COMMIT");
    for (ClusterSnapshot.Finding each : clusterSnapshot.findings()) {
      table.row(
          each.node().id(),
          each.node().region(),
          each.role(),
          each.status().path("term").asText(""),
          each.status().path("leaderId").asText(""),
          each.status().path("commitIndex").asText(""));
    }
    scene.narrator().say(table.lines());
    scene
        .narrator()
        .found(
            "exactly one node leads, and every node says which",
            agreed,
            clusterSnapshot.leader().map(leader -> leader.node().id()).orElse("nobody"));
    leads(scene);
    boolean same = scene.await(() -> scene.allCopiesAgree("traffic-0"));
    scene.narrator().found("every copy is the same", same, scene.nodes().size() + " copies");
    scene
        .narrator()
        .found(
            String.format(Locale.ROOT, "%s %% of what was asked is served", ENOUGH),
            scene.tally().rate() >= ENOUGH,
            String.format(
                Locale.ROOT,
                "%.2f %%: %d of %d",
                scene.tally().rate(),
                scene.tally().served(),
                scene.tally().asked()));
  }

  private static void leads(Scene scene) {
    SortedSet<String> named = new TreeSet<>();
    boolean one =
        scene.await(() -> {
          named.clear();
          for (ClusterNode node : scene.nodes()) {
            named.add(scene.leader(List.of(node)).map(ClusterNode::id).orElse("nobody"));
          }
          return named.size() == 1 && !named.contains("nobody");
        });
    scene
        .narrator()
        .found(
            "so it is in " + Scene.KEYSPACE + ", whichever node is asked",
            one,
            String.join(", ", named));
  }
}
