package folkmoot.protocol.monitor;

import folkmoot.protocol.catalog.Keyspace;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** Says in one or two sentences how the cluster is, as one node sees it. */
public record Headline(State state, String text) {
  /** Tells how much attention the cluster needs. */
  public enum State {
    OK,
    UNKNOWN,
    WARNING,
    CRITICAL
  }

  static Headline of(Observation seen, List<Availability> keyspaces, Alerts alerts) {
    if (keyspaces.isEmpty())
      return new Headline(
          State.UNKNOWN,
          seen.observer() + " is starting and does not know the keyspaces yet." + absent(seen));
    Optional<Alert> worst =
        alerts.all().stream().filter(alert -> alert.state() == Alert.State.FIRING).findFirst();
    boolean isUnsafe =
        alerts.twoLeaders().isPresent()
            || alerts.state(AlertType.ORDER_VIOLATION) == Alert.State.FIRING;
    Optional<String> rejection = rejection(seen, keyspaces);
    if (rejection.isPresent() && !isUnsafe)
      return new Headline(State.CRITICAL, rejection.get() + absent(seen));
    if (worst.filter(Alert::critical).isPresent())
      return new Headline(State.CRITICAL, worst.get().text());
    List<String> unknown =
        Availability.names(
            keyspaces,
            each ->
                each.writes() == Availability.State.UNKNOWN
                    || each.reads() == Availability.State.UNKNOWN);
    if (!unknown.isEmpty())
      return new Headline(
          State.UNKNOWN,
          seen.observer()
              + " cannot tell whether it can serve "
              + Phrases.list(unknown)
              + "."
              + absent(seen));
    List<String> lost = seen.layout().lostGroups();
    if (!lost.isEmpty())
      return new Headline(State.WARNING, Phrases.cannotMove(lost) + absent(seen));
    if (!absent(seen).isEmpty())
      return new Headline(
          State.WARNING,
          seen.observer()
              + " serves everything."
              + absent(seen)
              + " "
              + reserve(seen, keyspaces)
              + moves(seen));
    if (worst.isPresent())
      return new Headline(State.WARNING, "Everything is served. " + worst.get().text());
    if (!seen.missing().isEmpty())
      return new Headline(
          State.UNKNOWN,
          seen.observer()
              + " serves everything, but reports are missing from "
              + Phrases.list(seen.missing())
              + ".");
    return new Headline(
        State.OK, "Everything is served. " + reserve(seen, keyspaces) + moves(seen));
  }

  /** Says which requests the observer rejects, and why. */
  static Optional<String> rejection(Observation seen, List<Availability> keyspaces) {
    List<String> writes = Availability.names(keyspaces, each -> each.writes().rejects());
    List<String> reads = Availability.names(keyspaces, each -> each.reads().rejects());
    if (writes.isEmpty() && reads.isEmpty())
      return AvailabilityRule.ofCatalog(seen)
          .filter(catalog -> catalog.writes().rejects())
          .map(catalog ->
              seen.observer()
                  + " rejects changes of keyspaces and nodes: "
                  + catalog.problems().first().text()
                  + ".");
    String what =
        writes.isEmpty() ? "reads of " + Phrases.list(reads) : "writes to " + Phrases.list(writes);
    Availability.Problem why =
        keyspaces.stream()
            .flatMap(each -> each.problems().stream())
            .min(Comparator.naturalOrder())
            .orElseThrow();
    return Optional.of(seen.observer() + " rejects " + what + ": " + why.text() + ".");
  }

  private static String absent(Observation seen) {
    SortedSet<String> absent = seen.members();
    absent.removeAll(seen.reachable());
    return absent.isEmpty() ? "" : " It cannot reach " + Phrases.list(absent) + ".";
  }

  private static String moves(Observation seen) {
    int count = seen.layout().moves().size();
    return count == 0 ? "" : " " + Phrases.yetToMove(count);
  }

  private static String reserve(Observation seen, List<Availability> keyspaces) {
    int canLose =
        Collections.min(keyspaces, Comparator.comparingInt(Availability::canLose)).canLose();
    if (canLose == 0)
      return "The next failure may stop "
          + Phrases.list(Availability.names(keyspaces, each -> each.canLose() == 0))
          + ".";
    return leader(seen).map(node -> node + " leads; ").orElse("")
        + canLose
        + " more of "
        + seen.members().size()
        + " nodes may fail.";
  }

  private static Optional<String> leader(Observation seen) {
    for (ReplicaReport replica :
        seen.nodes().get(seen.observer()).report().orElseThrow().groups().replicas().values())
      if (Keyspace.nameOf(replica.group()).equals(Keyspace.DEFAULT)) return replica.leader();
    return Optional.empty();
  }
}
