package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.SeededRandom;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Names the workloads that a seed can combine.
 *
 * <p>Each has <em>probes</em>: events that a run counts, and that show that a path was reached. The
 * first probe shows that the workload has made progress.
 */
public enum WorkloadKind {
  PINNED_FORMAT("old_catalog", "format_unpinned"),
  ENTITIES(
      "command_answered",
      "activity_rerun",
      "call_cancelled",
      "found",
      "downgrade",
      "parked",
      "answer_parked",
      "parked_timer_dropped",
      "too_much_parked"),
  SUBSCRIPTIONS(
      "order_answered",
      "event_consumed",
      "call_during_pause",
      "version_pinned",
      "canary",
      "field_kept",
      "key_kept_in_restore",
      "key_kept_in_recovery",
      "activity_cancelled",
      "erasure_ended",
      "tombstone_hit",
      "ask_erased",
      "rejection_parked",
      "request_counted"),
  TRANSACTIONS("cross_committed", "cross_repeated", "cut_read", "late_hold", "lease_renewed"),
  KEYS("key_written", "keyspace_created", "keyspace_dropped", "snapshot"),
  MANY_GROUPS("written_among_many", "group_asleep", "alarm", "slow_heartbeats"),
  ALTER("keyspace_altered", "copy_deleted"),
  MEMBERSHIP("nodes_changed", "node_added", "node_removed", "node_replaced", "step_hit"),
  REPAIRS("node_repaired", "disk_replaced", "spare_used", "disk_returned"),
  SAGAS("saga_completed", "saga_compensated", "cancelled_too_late"),
  LOCKS("lock_acquired", "write_fenced"),
  STREAMS("append"),
  LOCK_QUEUE("lock_passed_on", "lock_forced"),
  RANGES("range_scanned", "range_deleted", "copies_equal"),
  BUNDLES("bundle_judged", "bundle_repeated"),
  BACKUPS(
      "restored_under_load", "backup_restored", "load_adopted", "load_aborted", "restored_turn"),
  ARCHIVE("point_replayed", "point_expired", "point_refused", "target_hanging", "target_full"),
  CLOCK_JUMPS("write_after_clock_jump", "late_attempt", "late_commit", "stamp_too_old"),
  WRONG_CLOCK("write_after_wrong_clock", "wrong_clock_at_leader", "wrong_clock_named"),
  LIFETIMES("lifetime_judged", "lifetime_in_doubt"),
  DAMAGE("write_after_disk_damaged", "repaired", "rebuilt", "crash_while_recovering"),
  FULL_DISKS("write_after_low_disk", "full_spare", "full_target", "copy_waits_for_room"),
  SLOW_DISK("write_after_lasting_slow_disk"),
  SPLITS("split_swapped", "split_under_faults", "split_reopened", "children_compared"),
  RECOVERY(
      "majority_recovered",
      "lost_with_hold",
      "lost_with_message",
      "lost_with_saga",
      "lost_with_move",
      "lost_with_split",
      "child_rescued",
      "group_without_survivor");

  /** These have a keyspace of their own, which can be split and backed up. */
  static final Set<WorkloadKind> WITH_KEYSPACE =
      EnumSet.of(ENTITIES, TRANSACTIONS, BUNDLES, RANGES);

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<String> probes;

  WorkloadKind(String... probes) {
    this.probes = List.of(probes);
  }

  public List<String> probes() {
    return probes;
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static String words(Set<WorkloadKind> kinds) {
    return kinds.stream().map(WorkloadKind::label).collect(Collectors.joining(","));
  }

  /** Reads labels with commas between them, or throws an exception that names the allowed ones. */
  public static Set<WorkloadKind> parse(String words) {
    return runnable(named(words));
  }

  /** Does the same for workloads that are added to drawn ones, of which one has a keyspace. */
  public static Set<WorkloadKind> parseFavored(String words) {
    Set<WorkloadKind> kinds = named(words);
    Set<WorkloadKind> withKeyspace = EnumSet.of(BUNDLES);
    withKeyspace.addAll(kinds);
    runnable(withKeyspace);
    return kinds;
  }

  private static Set<WorkloadKind> named(String words) {
    Set<WorkloadKind> all = EnumSet.allOf(WorkloadKind.class);
    Set<WorkloadKind> kinds = EnumSet.noneOf(WorkloadKind.class);
    for (String word : words.split(",", -1))
      kinds.add(
          all.stream()
              .filter(kind -> kind.label().equals(word.strip()))
              .findFirst()
              .orElseThrow(
                  () -> new IllegalArgumentException("'" + word + "' is none of " + words(all))));
    return kinds;
  }

  private static Set<WorkloadKind> runnable(Set<WorkloadKind> kinds) {
    if (!canRun(kinds))
      throw new IllegalArgumentException(
          lacksBank(kinds)
              ? "subscriptions needs entities beside it"
              : "splits needs one of " + words(WITH_KEYSPACE) + " beside it");
    return kinds;
  }

  static boolean canRun(Set<WorkloadKind> kinds) {
    return !kinds.isEmpty()
        && !lacksBank(kinds)
        && !(kinds.contains(SPLITS) && Collections.disjoint(kinds, WITH_KEYSPACE));
  }

  private static boolean lacksBank(Set<WorkloadKind> kinds) {
    return kinds.contains(SUBSCRIPTIONS) && !kinds.contains(ENTITIES);
  }

  /** A recovery ends the verdicts of the other workloads, and many groups cost time. */
  private int oneIn() {
    return this == RECOVERY || this == MANY_GROUPS ? 5 : 3;
  }

  /** Returns the workloads that a seed draws, and on every third seed also the favored ones. */
  public static Set<WorkloadKind> drawnBy(long seed, Set<WorkloadKind> favored) {
    Set<WorkloadKind> drawn = drawnBy(seed);
    if (seed % 3 == 0) drawn.addAll(favored);
    return drawn;
  }

  /** Returns the workloads of a combined seed. A new kind leaves the draws of the others alone. */
  public static Set<WorkloadKind> drawnBy(long seed) {
    Set<WorkloadKind> drawn = EnumSet.allOf(WorkloadKind.class);
    drawn.removeIf(
        kind -> new SeededRandom(seed).of("draws " + kind.label(), 0).nextInt(kind.oneIn()) > 0);
    if (Collections.disjoint(drawn, List.of(ENTITIES, TRANSACTIONS, RANGES))) drawn.add(BUNDLES);
    if (drawn.contains(ENTITIES)) drawn.add(SUBSCRIPTIONS);
    else drawn.remove(SUBSCRIPTIONS);
    return drawn;
  }
}
