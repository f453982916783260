package folkmoot.deploy.demo;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The leader is cut off with a minority: what chooses consistency, what has one copy, and what
 * chooses availability.
 */
final class PartitionPhase implements Phase {
  private static final String KEY = "side";
  private static final Duration WHILE = Duration.ofSeconds(2);

  /** Long enough for a leader that can write, and short for one that cannot. */
  private static final String SHORT = "timeout=1500";

  @Override
  public String name() {
    return "a partition";
  }

  /** Who is cut off from whom. */
  private record Sides(List<ClusterNode> few, List<ClusterNode> many) {
    static Sides of(Scene scene, ClusterNode leader) {
      List<ClusterNode> few = new ArrayList<>(List.of(leader));
      int most = (scene.nodes().size() - 1) / 2;
      scene.without(few).stream().limit(most - 1L).forEach(few::add);
      return new Sides(few, scene.without(few));
    }

    ClusterNode oneOfFew() {
      return few.getLast();
    }
  }

  @Override
  public void play(Scene scene) {
    CrdtScene merging = new CrdtScene(scene);
    merging.begin();
    ConflictScene conflicts = new ConflictScene(scene);
    conflicts.begin();
    ClusterNode leader = prepare(scene, 3);
    Sides sides = Sides.of(scene, leader);
    String few = Scene.names(sides.few());
    scene.command("partition", few, "/", Scene.names(sides.many()), "--for", "2m");
    Optional<HttpAnswer> alone =
        DemoClient.put(leader, DemoClient.path(Scene.KEYSPACE, KEY, "?w=1&" + SHORT), "\"alone\"");
    Traffic traffic = Traffic.to(sides.many(), scene);
    try (traffic) {
      consistent(scene, sides);
      single(scene, sides);
      merging.apart(sides.few(), sides.many());
      conflicts.apart(leader, sides.many().get(0));
      NodeProcess.rest(WHILE);
    }
    scene
        .narrator()
        .found(
            "the majority serves every request of five seconds",
            traffic.served() == traffic.requests(),
            String.format(
                Locale.ROOT,
                "%d of %d, the longest took %d ms",
                traffic.served(),
                traffic.requests(),
                traffic.longestMillis()));
    scene.command("heal");
    merging.healed();
    conflicts.healed(leader, sides.many().get(0));
    healed(scene, sides);
    NodeLostPhase.tellWhatIsKept(scene, traffic);
    oneCopy(scene, leader, alone);
  }

  /** Returns the leader to cut off. The balancer may choose another one meanwhile. */
  private static ClusterNode prepare(Scene scene, int attempts) {
    ClusterNode leader = scene.awaitLeader(scene.nodes());
    String keeper = Sides.of(scene, leader).oneOfFew().id();
    scene.command("keyspace", "create", Scene.SINGLE, "--strategy", "single", "--members", keeper);
    scene.ask(leader, "PUT", DemoClient.path(Scene.KEYSPACE, KEY, ""), "\"before\"");
    scene.ask(leader, "PUT", DemoClient.path(Scene.SINGLE, KEY, ""), "\"before\"");
    scene.await(() -> scene.allCopiesAgree(KEY));
    if (attempts == 1 || scene.awaitLeader(scene.nodes()).equals(leader)) return leader;
    scene.command("keyspace", "drop", Scene.SINGLE);
    return prepare(scene, attempts - 1);
  }

  /** The CP corner. */
  private static void consistent(Scene scene, Sides sides) {
    scene.narrator().say("CP: " + Scene.KEYSPACE + " refuses what it could not keep.");
    ClusterNode next = scene.awaitLeader(sides.many());
    Optional<HttpAnswer> put =
        scene.ask(next, "PUT", DemoClient.path(Scene.KEYSPACE, KEY, ""), "\"after\"");
    scene
        .narrator()
        .found(
            "the majority elects a leader and writes", DemoClient.isOk(put), next.id() + " leads");
    List<String> writes = new ArrayList<>();
    List<String> reads = new ArrayList<>();
    List<String> old = new ArrayList<>();
    for (ClusterNode node : sides.few()) {
      String path = DemoClient.path(Scene.KEYSPACE, KEY, "?" + SHORT);
      writes.add(DemoClient.status(DemoClient.put(node, path, "\"refused\"")));
      reads.add(DemoClient.status(DemoClient.get(node, path + "&consistency=strong")));
      old.add(
          DemoClient.value(DemoClient.get(node, path + "&consistency=eventual")).orElse("nothing"));
    }
    scene
        .narrator()
        .found(
            "the minority writes nothing",
            writes.stream().noneMatch("200"::equals),
            joined(writes));
    scene
        .narrator()
        .found(
            "the minority reads nothing as strong, which might be old",
            reads.stream().noneMatch("200"::equals),
            joined(reads));
    scene
        .narrator()
        .found(
            "who asks for eventual is answered in the minority, by the past",
            old.stream().allMatch(value -> value.matches("\"(before|alone)\"")),
            joined(old));
  }

  /** The CA corner. */
  private static void single(Scene scene, Sides sides) {
    scene.narrator().say("CA: " + Scene.SINGLE + " has one copy, on one side.");
    String path = DemoClient.path(Scene.SINGLE, KEY, "?" + SHORT);
    Optional<HttpAnswer> here = scene.ask(sides.oneOfFew(), "PUT", path, "\"after\"");
    Optional<HttpAnswer> there = DemoClient.get(sides.many().get(0), path);
    scene
        .narrator()
        .found(
            "it serves where its copy is, and is down for everyone else",
            DemoClient.isOk(here) && !DemoClient.isOk(there),
            String.format(
                Locale.ROOT,
                "answers %s and %s",
                DemoClient.status(here),
                DemoClient.status(there)));
  }

  private static void healed(Scene scene, Sides sides) {
    boolean agree = scene.await(() -> scene.allCopiesAgree(KEY));
    List<String> values = new ArrayList<>();
    for (ClusterNode node : sides.few()) {
      values.add(scene.strong(node, KEY).orElse("nothing"));
    }
    scene
        .narrator()
        .found(
            "healed, all copies are what the majority wrote",
            agree && values.stream().allMatch("\"after\""::equals),
            joined(values));
  }

  /** It was told that it may be lost: here it was. */
  private static void oneCopy(Scene scene, ClusterNode leader, Optional<HttpAnswer> alone) {
    if (!DemoClient.isOk(alone)) {
      scene
          .narrator()
          .say(
              String.format(
                  Locale.ROOT, "A write with w=1 came too late: %s led no more.", leader.id()));
      return;
    }
    String token = alone.get().headers().getOrDefault("X-Session-Token", "");
    String path = DemoClient.path(Scene.KEYSPACE, KEY, "?consistency=session");
    Optional<HttpAnswer> told =
        scene.ask(leader, "GET", path, "", java.util.Map.of("X-Session-Token", token));
    scene
        .narrator()
        .found(
            "a write that one copy answered is lost, and its session is told so",
            DemoClient.status(told).equals("409"),
            String.format(
                Locale.ROOT,
                "w=1 was answered by %s alone; its session: %s",
                leader.id(),
                DemoClient.status(told)));
  }

  private static String joined(List<String> words) {
    return String.join(" ", words);
  }
}
