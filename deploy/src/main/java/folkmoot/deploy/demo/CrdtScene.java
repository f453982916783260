package folkmoot.deploy.demo;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.cluster.ClusterNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;

/** The AP corner: both sides go on writing, and what they wrote merges. */
final class CrdtScene {
  private static final String VISITS = "visits";
  private static final String LIST = "shopping";

  private final Scene scene;

  CrdtScene(Scene scene) {
    this.scene = scene;
  }

  /**
   * Before anything is cut. While a node that was restarted has not joined the Pekko Cluster, the
   * others would remove a node that is cut off, and that one would start its actor system again.
   * Such a node is not ready as soon as it knows of a keyspace that merges.
   */
  void begin() {
    scene.command("keyspace", "create", Scene.MERGING, "--strategy", "crdt");
    for (ClusterNode node : scene.nodes()) scene.await(() -> DemoClient.isOk(add(node, VISITS, 1)));
    for (ClusterNode node : scene.nodes())
      scene.await(() -> DemoClient.isOk(DemoClient.get(node, "/health/ready")));
  }

  /** Every node is asked for an update of its own, on whichever side it is. */
  void apart(List<ClusterNode> few, List<ClusterNode> many) {
    scene.narrator().say("AP: in " + Scene.MERGING + " both sides write, and their values merge.");
    List<String> statuses = new ArrayList<>();
    for (ClusterNode node : scene.nodes()) {
      statuses.add(DemoClient.status(add(node, VISITS, 10)));
      statuses.add(DemoClient.status(put(node, LIST, item(node))));
    }
    scene
        .narrator()
        .found(
            "every node takes updates, on both sides",
            statuses.stream().allMatch("200"::equals),
            new TreeSet<>(statuses).toString());
    String here = shown(few.get(0), LIST);
    String there = shown(many.get(0), LIST);
    scene
        .narrator()
        .found(
            "each side sees its own",
            !here.equals(there),
            String.format(Locale.ROOT, "%s and %s", here, there));
  }

  /** Nothing was refused, and nothing is lost. */
  void healed() {
    String visits = Integer.toString((1 + 10) * scene.nodes().size());
    TreeSet<String> items = new TreeSet<>();
    scene.nodes().forEach(node -> items.add("\"" + item(node) + "\""));
    String list = "[" + String.join(",", items) + "]";
    long begun = System.nanoTime();
    boolean merged =
        scene.await(() ->
            scene.nodes().stream()
                .allMatch(
                    node -> shown(node, VISITS).equals(visits) && shown(node, LIST).equals(list)));
    long millis = (System.nanoTime() - begun) / 1_000_000;
    ClusterNode any = scene.nodes().get(0);
    scene
        .narrator()
        .found(
            "healed, every node has what both sides wrote",
            merged,
            String.format(
                Locale.ROOT,
                "%s visits, %s, after %d ms",
                shown(any, VISITS),
                shown(any, LIST),
                millis));
  }

  private static String item(ClusterNode node) {
    return "from " + node.id();
  }

  private Optional<HttpAnswer> add(ClusterNode node, String key, int by) {
    return update(
        node,
        key,
        String.format(Locale.ROOT, "{\"type\":\"pn_counter\",\"op\":\"increment\",\"by\":%d}", by));
  }

  private Optional<HttpAnswer> put(ClusterNode node, String key, String value) {
    return update(
        node,
        key,
        String.format(Locale.ROOT, "{\"type\":\"or_set\",\"op\":\"add\",\"value\":\"%s\"}", value));
  }

  private Optional<HttpAnswer> update(ClusterNode node, String key, String body) {
    return scene.ask(node, "POST", DemoClient.path(Scene.MERGING, key, "/ops"), body);
  }

  private static String shown(ClusterNode node, String key) {
    return DemoClient.value(DemoClient.get(node, DemoClient.path(Scene.MERGING, key, "")))
        .orElse("nothing");
  }
}
