package folkmoot.protocol.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class RedactionTest {
  private static final Redaction NO_KEYSPACE = new Redaction(name -> false);
  private static final Map<Class<?>, Object> FIGURES =
      Map.ofEntries(
          Map.entry(int.class, 1),
          Map.entry(Integer.class, 1),
          Map.entry(long.class, 1L),
          Map.entry(Long.class, 1L),
          Map.entry(double.class, 1.0),
          Map.entry(Double.class, 1.0),
          Map.entry(boolean.class, true),
          Map.entry(Boolean.class, true),
          Map.entry(OptionalInt.class, OptionalInt.of(1)),
          Map.entry(OptionalLong.class, OptionalLong.of(1)),
          Map.entry(Duration.class, Duration.ZERO));

  private final ObservedCluster cluster =
      ObservedCluster.withDefault()
          .keyspace("shop", "raft", "majority", new int[] {1, 2, 3})
          .keyspace("bank", "raft", "majority", new int[] {1, 2, 3});

  /** Returns a value in which every list has an item, and every text is the name of its field. */
  private static Object sample(Type type, String field) throws ReflectiveOperationException {
    if (type instanceof ParameterizedType container) {
      Type[] items = container.getActualTypeArguments();
      Object item = sample(items[0], field);
      Class<?> raw = (Class<?>) container.getRawType();
      if (raw == Optional.class) return Optional.of(item);
      if (Set.class.isAssignableFrom(raw)) return new TreeSet<>(List.of(item));
      return raw == List.class
          ? List.of(item)
          : new TreeMap<>(Map.of(item, sample(items[1], field)));
    }
    Class<?> plain = (Class<?>) type;
    if (plain == String.class) return "<" + field + ">";
    if (plain.isEnum()) return plain.getEnumConstants()[0];
    if (plain == int[].class || plain == long[].class)
      return Array.newInstance(plain.getComponentType(), 1);
    if (!plain.isRecord()) {
      assertThat(FIGURES).as("FieldRedaction must know the type of %s", field).containsKey(plain);
      return FIGURES.get(plain);
    }
    List<Class<?>> types = new ArrayList<>();
    List<Object> values = new ArrayList<>();
    for (RecordComponent each : plain.getRecordComponents()) {
      types.add(each.getType());
      values.add(sample(each.getGenericType(), plain.getSimpleName() + "." + each.getName()));
    }
    return plain
        .getDeclaredConstructor(types.toArray(Class<?>[]::new))
        .newInstance(values.toArray());
  }

  private static List<String> fieldsIn(Object shown) {
    return Pattern.compile("<([\\w.]+)>")
        .matcher(shown.toString())
        .results()
        .map(found -> found.group(1))
        .distinct()
        .toList();
  }

  private static Assessment assess(Observation seen, List<Availability> keyspaces) {
    Alerts alerts = Alerts.NONE;
    for (int step = 0; step < 2; step++)
      alerts = alerts.next(seen, keyspaces, ObservedCluster.THRESHOLDS, 100_000);
    return new Assessment("c", 0, seen, keyspaces, alerts, List.of());
  }

  private static String firing(AlertType type, Assessment all, Redaction reader) {
    ClusterEvent event =
        new ClusterEvent(
            1,
            0,
            ClusterEvent.Kind.ALERT,
            ClusterEvent.fires(type) + all.alerts().get(type).text(),
            Redaction.textsOfFiring(type, all.alerts(), all.seen()));
    return shown(event, reader);
  }

  /** The cause of the event is gone when it is read. */
  private static String shown(ClusterEvent event, Redaction reader) {
    Assessment later = ObservedCluster.withDefault().assessment();
    return reader
        .apply(
            new Assessment("c", 0, later.seen(), later.keyspaces(), later.alerts(), List.of(event)))
        .events()
        .get(0)
        .text();
  }

  @Test
  void ofAllTextsOfAReportOnlyThePublicOnesReachAViewAnAlertOrAnEvent()
      throws ReflectiveOperationException {
    NodeView node = (NodeView) sample(NodeView.class, "");
    Observation usual = cluster.seenFrom(1);
    SortedMap<String, NodeView> nodes = new TreeMap<>(usual.nodes());
    nodes.put("node-5", node);
    Observation seen =
        new Observation(
            usual.observer(),
            nodes,
            new TreeMap<>(Map.of("node-5", List.of(node.report().orElseThrow()))),
            usual.keyspaces(),
            usual.layout(),
            usual.types(),
            usual.writeQuorum());
    Assessment all = assess(seen, List.of((Availability) sample(Availability.class, "")));
    assertThat(fieldsIn(all.alerts())).contains("Entities.unindexed", "HotKey.key");

    Assessment visible = NO_KEYSPACE.apply(all);

    assertThat(fieldsIn(visible)).containsExactlyInAnyOrderElementsOf(FieldRedaction.PUBLIC);
    assertThat(fieldsIn(ClusterView.of(visible, true))).isSubsetOf(FieldRedaction.PUBLIC);
    for (AlertType type : AlertType.values())
      assertThat(fieldsIn(firing(type, all, NO_KEYSPACE))).isSubsetOf(FieldRedaction.PUBLIC);
    assertThat(FieldRedaction.PUBLIC)
        .doesNotContain(
            "Entities.unindexed",
            "Entities.waitingTypes",
            "Checks.damage",
            "Checks.firstViolation",
            "RepairReport.text");
    assertThat(visible.alerts().all())
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("text")
        .isEqualTo(all.alerts().all());
  }

  private void failIndexes(int node, boolean namesKeyspaces, NodeReport.Finding... found) {
    cluster.node(node).entities =
        Optional.of(
            new NodeReport.Entities(
                0,
                List.of(),
                Optional.empty(),
                Optional.of(List.of(found).stream().map(NodeReport.Finding::text).toList()),
                Optional.empty(),
                Optional.of(List.of(found)).filter(any -> namesKeyspaces),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()));
  }

  @Test
  void aReaderSeesTheFindingsOfItsKeyspaceWhateverTheOthersSay() {
    failIndexes(
        2,
        true,
        new NodeReport.Finding("shop", "the entity ann in shop"),
        new NodeReport.Finding("bank", "the entity bob in shop (x) in bank"),
        new NodeReport.Finding("bank", "the entity cleo in bank"));
    failIndexes(3, false, new NodeReport.Finding("shop", "the entity of an older node in shop"));
    Assessment all = cluster.assessment();
    Redaction shop = new Redaction("shop"::equals);

    for (String shown :
        List.of(
            shop.apply(all).toString(),
            shop.apply(all).alerts().toString(),
            firing(AlertType.ENTITY_INDEX_FAILED, all, shop)))
      assertThat(shown).contains("entity ann").doesNotContain("bob", "cleo", "older");
    assertThat(firing(AlertType.ENTITY_INDEX_FAILED, all, NO_KEYSPACE))
        .isEqualTo(
            "The alert entity_index_failed fires. An index cannot be finished: (hidden from this token).");
  }

  @Test
  void onlyAReaderOfItsKeyspaceSeesTheNameOfALaggingConsumer() {
    cluster.node(2).entities =
        AlertsTest.findings(
            List.of(),
            List.of(
                new NodeReport.Finding("shop", "report of order in shop"),
                new NodeReport.Finding("bank", "fraud of account in bank")));
    Assessment all = cluster.assessment();

    assertThat(firing(AlertType.ENTITY_FEED_LAG, all, new Redaction("shop"::equals)))
        .contains("report of order")
        .doesNotContain("fraud");
    assertThat(firing(AlertType.ENTITY_FEED_LAG, all, NO_KEYSPACE)).endsWith(Redaction.HIDDEN);
  }

  @Test
  void aLessHotKeyDoesNotStandForTheHottest() {
    cluster.node(2).traffic =
        new Traffic(
            1000,
            List.of(),
            List.of(new Traffic.HotKey("bank", "gold", 500), new Traffic.HotKey("shop", "tin", 2)),
            0);
    Assessment all = cluster.assessment();

    assertThat(new Redaction("bank"::equals).apply(all).alerts().get(AlertType.HOT_KEY).text())
        .contains("gold");
    assertThat(new Redaction("shop"::equals).apply(all).alerts().get(AlertType.HOT_KEY).text())
        .isEqualTo(Redaction.HIDDEN);
  }

  @Test
  void anEventIsHiddenUnlessItSaysWhoMaySeeIt() {
    for (ClusterEvent.Kind kind : ClusterEvent.Kind.values())
      assertThat(shown(new ClusterEvent(1, 0, kind, "shop"), new Redaction("shop"::equals)))
          .isEqualTo(Redaction.HIDDEN);
  }
}
