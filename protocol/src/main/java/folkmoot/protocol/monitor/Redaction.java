package folkmoot.protocol.monitor;

import folkmoot.protocol.catalog.Keyspace;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Makes the assessment for a reader who may not read all keyspaces. A text stays only if it is
 * declared public, or belongs to a keyspace of that reader. The texts of alerts are made again from
 * what is left, so they cannot tell more than the reports do. States and figures stay.
 *
 * @param mayRead takes the name of a keyspace
 */
public record Redaction(Predicate<String> mayRead) {
  /** Stands for a text that the reader may not see. */
  public static final String HIDDEN = "(hidden from this token)";

  public Assessment apply(Assessment all) {
    FieldRedaction fields = fields(all.seen());
    Observation seen = observation(all.seen(), fields);
    List<Availability> keyspaces = all.keyspaces().stream().map(fields::apply).toList();
    return new Assessment(
        all.clusterId(),
        all.timeMs(),
        seen,
        keyspaces,
        all.alerts().describedBy(new Measurements(seen, keyspaces, all.alerts().moves())),
        all.events().stream().map(this::event).toList());
  }

  /**
   * Returns the {@link ClusterEvent#textByKeyspace} of the event that an alert fires. They must be
   * made now, since the event outlasts the reports.
   */
  public static SortedMap<String, String> textsOfFiring(
      AlertType type, Alerts alerts, Observation seen) {
    SortedMap<String, String> texts = new TreeMap<>();
    String open = new Redaction(name -> false).textOfFiring(type, alerts, seen);
    texts.put(ClusterEvent.ANY_TOKEN, open);
    String whole = alerts.get(type).text();
    if (open.endsWith(whole)) return texts;
    for (Keyspace keyspace : seen.keyspaces()) {
      if (!whole.contains(keyspace.name())) continue;
      String text = new Redaction(keyspace.name()::equals).textOfFiring(type, alerts, seen);
      if (!text.equals(open)) texts.put(keyspace.name(), text);
    }
    return texts;
  }

  private String textOfFiring(AlertType type, Alerts alerts, Observation seen) {
    Assessment now = new Assessment("", 0, seen, AvailabilityRule.now(seen), alerts, List.of());
    return ClusterEvent.fires(type) + apply(now).alerts().get(type).text();
  }

  /** A keyspace is never read out of a text, since a client may have chosen a part of that text. */
  private FieldRedaction fields(Observation seen) {
    Set<String> readable = new TreeSet<>();
    for (NodeReport report : seen.lastReports().values())
      for (NodeReport.Finding finding :
          report.host().entities().flatMap(NodeReport.Entities::findings).orElse(List.of()))
        if (mayRead.test(finding.keyspace())) readable.add(finding.text());
    return new FieldRedaction(mayRead, readable);
  }

  /** The parts that come from the catalog stay, since they have only names and settings. */
  private static Observation observation(Observation seen, FieldRedaction fields) {
    SortedMap<String, NodeView> nodes = new TreeMap<>(seen.nodes());
    nodes.replaceAll((id, node) -> fields.apply(node));
    SortedMap<String, List<NodeReport>> recent = new TreeMap<>(seen.recent());
    recent.replaceAll((id, reports) -> reports.stream().map(fields::apply).toList());
    return new Observation(
        seen.observer(),
        nodes,
        recent,
        seen.keyspaces(),
        seen.layout(),
        seen.types(),
        seen.writeQuorum());
  }

  private ClusterEvent event(ClusterEvent event) {
    String text = event.textByKeyspace().getOrDefault(ClusterEvent.ANY_TOKEN, HIDDEN);
    for (Map.Entry<String, String> each : event.textByKeyspace().entrySet())
      if (mayRead.test(each.getKey())) text = each.getValue();
    return new ClusterEvent(event.id(), event.timeMs(), event.kind(), text);
  }
}
