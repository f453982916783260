package folkmoot.deploy.demo;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.cluster.ClusterNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Both sides replace the same value: both new ones are kept until a client replaces them. */
final class ConflictScene {
  private static final String KEY = "address";
  private static final String CONTEXT = "X-Causal-Context";
  private static final String RESOLVED = "\"the one that is right\"";

  private final Scene scene;

  ConflictScene(Scene scene) {
    this.scene = scene;
  }

  /** Before anything is cut. */
  void begin() {
    scene.command("keyspace", "create", Scene.CONFLICTS, "--strategy", "multi_master");
    scene.await(() -> DemoClient.isOk(put(scene.nodes().get(0), "?w=all", "\"old\"", "")));
  }

  /** One client on each side reads the value and replaces it. */
  void apart(ClusterNode here, ClusterNode there) {
    scene
        .narrator()
        .say("AP: in " + Scene.CONFLICTS + " both sides write, and no write is thrown away.");
    List<String> statuses =
        List.of(here, there).stream()
            .map(node -> put(node, "", value(node), context(get(node))))
            .map(DemoClient::status)
            .toList();
    scene
        .narrator()
        .found(
            "both sides replace the same value",
            statuses.stream().allMatch("200"::equals),
            String.join(" ", statuses));
  }

  /** A client reads both values, and replaces them by one. */
  void healed(ClusterNode here, ClusterNode there) {
    TreeSet<String> both = new TreeSet<>(List.of(value(here), value(there)));
    boolean kept =
        scene.await(() -> scene.nodes().stream().allMatch(node -> siblings(node).equals(both)));
    scene.narrator().found("healed, every node shows both values", kept, siblings(here).toString());
    Optional<HttpAnswer> resolved = put(there, "", RESOLVED, context(get(there)));
    boolean agreed =
        scene.await(() ->
            scene.nodes().stream()
                .allMatch(
                    node -> DemoClient.value(get(node)).filter(RESOLVED::equals).isPresent()));
    scene
        .narrator()
        .found(
            "a write with the context of that read resolves the conflict",
            agreed,
            String.format(
                Locale.ROOT,
                "%s; %s everywhere",
                DemoClient.status(resolved),
                DemoClient.value(get(here)).orElse("nothing")));
  }

  private static String value(ClusterNode node) {
    return "\"from " + node.id() + "\"";
  }

  private static Optional<HttpAnswer> get(ClusterNode node) {
    return DemoClient.get(node, DemoClient.path(Scene.CONFLICTS, KEY, ""));
  }

  private Optional<HttpAnswer> put(ClusterNode node, String query, String value, String context) {
    return scene.ask(
        node, "PUT", DemoClient.path(Scene.CONFLICTS, KEY, query), value, Map.of(CONTEXT, context));
  }

  private static String context(Optional<HttpAnswer> read) {
    return read.map(answer -> answer.headers().getOrDefault(CONTEXT, "")).orElse("");
  }

  private static TreeSet<String> siblings(ClusterNode node) {
    TreeSet<String> values = new TreeSet<>();
    get(node)
        .ifPresent(
            answer -> answer.json().path("siblings").forEach(each -> values.add(each.toString())));
    return values;
  }
}
