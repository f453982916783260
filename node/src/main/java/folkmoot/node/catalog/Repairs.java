package folkmoot.node.catalog;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.monitor.RepairReport;
import folkmoot.protocol.placement.PlacementRule;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Exchanges silent disks for volunteers, one at a time, while this node leads the catalog. It
 * stores nothing: a repair is one write to the catalog, and the usual moves follow.
 */
final class Repairs {
  /** A repair whose groups are being asked. */
  private record Check(DiskWatch.Candidate candidate, RepairPlanner plan) {}

  /** The last attempt at a repair, and why it has failed. */
  private record Attempt(Duration time, Optional<String> obstacle) {}

  private final ActorContext<Keyspaces.Command> context;
  private final Keyspaces.Dependencies dependencies;
  private final DiskWatch disks;
  private final BackgroundRequests requests;
  private final SortedMap<String, Attempt> attempts = new TreeMap<>();
  private Optional<Check> check = Optional.empty();
  private Optional<DiskWatch.Candidate> requested = Optional.empty();
  private Optional<DiskWatch.Candidate> moving = Optional.empty();

  Repairs(
      ActorContext<Keyspaces.Command> context,
      Keyspaces.Dependencies dependencies,
      DiskWatch disks,
      BackgroundRequests requests) {
    this.context = context;
    this.dependencies = dependencies;
    this.disks = disks;
    this.requests = requests;
  }

  /** Tries the overdue repair whose last attempt is the oldest, and reports on all repairs. */
  void look(Catalog catalog, CatalogPlanner planner) {
    List<DiskWatch.Candidate> candidates = disks.candidates(catalog, planner.membership().nodes());
    List<DiskWatch.Candidate> due = candidates.stream().filter(DiskWatch.Candidate::isDue).toList();
    attempts.keySet().retainAll(due.stream().map(Repairs::key).toList());
    boolean isBusy = check.isPresent() || requests.isOpen(BackgroundRequests.Task.REPAIR);
    if (!isBusy && catalog.find(Keyspace.DEFAULT).isPresent())
      due.stream()
          .min(Comparator.comparing(this::nextAttempt))
          .filter(candidate -> nextAttempt(candidate).compareTo(disks.now()) <= 0)
          .ifPresent(candidate -> attempt(candidate, catalog, planner));
    SortedMap<String, RepairReport> reports = new TreeMap<>();
    for (DiskWatch.Candidate each : candidates)
      reports.putIfAbsent(each.lost().nodeId(), report(each));
    moving.ifPresent(each ->
        reports.putIfAbsent(
            each.lost().nodeId(), report(each, RepairReport.MOVING, "is moving the copies")));
    dependencies.repair().report(List.copyOf(reports.values()));
  }

  private Duration nextAttempt(DiskWatch.Candidate candidate) {
    Attempt last = attempts.get(key(candidate));
    return last == null ? Duration.ZERO : last.time().plus(dependencies.presence());
  }

  private void attempt(DiskWatch.Candidate candidate, Catalog catalog, CatalogPlanner planner) {
    RepairPlanner plan =
        new RepairPlanner(dependencies.repair().rule(), planner, catalog, candidate);
    Optional<String> obstacle = plan.obstacle();
    if (obstacle.isPresent()) {
      note(candidate, obstacle);
      return;
    }
    check = Optional.of(new Check(candidate, plan));
    context.spawnAnonymous(
        MajorityCheck.create(dependencies.store(), plan.reads(), context.getSelf()));
  }

  /**
   * Meanwhile the disk may have answered, the volunteer stopped, or another node taken the lead.
   */
  void onChecked(Optional<String> silentGroup, Catalog catalog, KnownNodes nodes) {
    Check done = check.orElseThrow();
    check = Optional.empty();
    boolean isDue =
        disks.candidates(catalog, nodes).stream()
            .filter(each -> each.lackOfRoom().isEmpty())
            .anyMatch(each -> each.isDue() && key(each).equals(key(done.candidate())));
    if (!isDue) return;
    note(done.candidate(), silentGroup.map(group -> group + " does not answer a majority read"));
    if (silentGroup.isPresent()) return;
    requested = Optional.of(done.candidate());
    requests.repair(done.plan()::applyTo);
  }

  /**
   * Returns true if a repair has passed its check, and is not in the catalog yet. Each step of a
   * move can outdate that check, so an unbroken series of moves would keep the repair waiting.
   */
  boolean holdsMovesBack() {
    return requested
        .map(each -> attempts.get(key(each)))
        .filter(last -> last.obstacle().isEmpty())
        .isPresent();
  }

  /** Follows the repair that this node has asked for, until its moves have ended. */
  void onCatalog(Catalog catalog) {
    if (requested.filter(each -> catalog.disks().say(each.volunteer())).isPresent()) {
      moving = requested;
      requested = Optional.empty();
      context
          .getLog()
          .warn(
              "{} takes the place of the silent disk {}",
              moving.get().volunteer(),
              moving.get().lost());
    }
    moving =
        moving.filter(each ->
            PlacementRule.pending(catalog, dependencies.keyspaces().types()).stream()
                .anyMatch(move -> !move.isLost() && move.remove().contains(each.lost().nodeId())));
  }

  private void note(DiskWatch.Candidate candidate, Optional<String> obstacle) {
    Attempt last = attempts.put(key(candidate), new Attempt(disks.now(), obstacle));
    if (obstacle.isPresent() && (last == null || !last.obstacle().equals(obstacle)))
      context.getLog().warn("{}", report(candidate).text());
  }

  private RepairReport report(DiskWatch.Candidate candidate) {
    if (!candidate.isDue()) {
      long seconds = candidate.timeLeft().plusMillis(999).toSeconds();
      return report(candidate, RepairReport.WAITING, "is due in " + seconds + " s");
    }
    return Optional.ofNullable(attempts.get(key(candidate)))
        .flatMap(Attempt::obstacle)
        .map(obstacle -> report(candidate, RepairReport.BLOCKED, "waits, because " + obstacle))
        .orElseGet(() -> report(candidate, RepairReport.CHECKING, "is checking the other copies"));
  }

  private static RepairReport report(DiskWatch.Candidate candidate, String phase, String state) {
    String lost = candidate.lost().nodeId();
    String volunteer = candidate.volunteer().nodeId();
    String means = candidate.isSameNode() ? "its new disk" : "the spare " + volunteer;
    return new RepairReport(
        lost, volunteer, phase, "The repair of " + lost + " with " + means + " " + state + ".");
  }

  private static String key(DiskWatch.Candidate candidate) {
    return candidate.lost() + " " + candidate.volunteer();
  }
}
