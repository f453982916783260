package folkmoot.node.simulation;

import folkmoot.node.NodeRules;
import folkmoot.protocol.Rules;
import folkmoot.protocol.catalog.CatalogRule;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.split.SplitRules;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs transactions, bundles or entities with their judges, while their keyspace is split twice.
 *
 * <p>{@code --strategy split} splits a keyspace twice, for example from 2 to 4 to 8 partitions. The
 * seeds take turns with the clients and checks of {@code transactions}, {@code bundles} and {@code
 * entities} (on Raft). Replicas copy their records slowly, so that writes meet the copying.
 *
 * <p>Right after any step of a split, one node or all may crash, a node may be cut off, a disk may
 * fill up, the split may be cancelled, or an old command may arrive. The summary counts the steps
 * as {@code split_filling}, {@code split_sealed}, {@code split_swapped} and so on.
 *
 * <p>A split needs all replicas. So most seeds leave out some of the other faults, and end them
 * after 5 s; {@code split_under_faults} counts the splits that were complete by then. Wrong reports
 * that a process has ended go on for 20 s more. Data are damaged only in clusters of three nodes
 * without entities. Under {@code bundles}, the limit on the rate of moves is at least 32 KiB/s,
 * since the data grow until the second split has ended.
 *
 * <p>The simulation also checks the old partitions (<em>parents</em>) and the new ones
 * (<em>children</em>):
 *
 * <ul>
 *   <li>No parent is sealed with a hold or an outgoing message. None goes back to an earlier stage,
 *       or reopens without a cancellation.
 *   <li>All finished replicas of a child are equal. Together, the children have the keys, values
 *       and versions of their parent, and each counts its keys correctly.
 *   <li>A majority has finished each child before the catalog creates it, and no restart destroys a
 *       finished one.
 *   <li>Both splits are completed while the clients work, in the times of the {@link
 *       ProgressJudge}, unless a node is lost for good. At the end, no partition is closed, and no
 *       disk has a parent or a staged state.
 * </ul>
 */
public final class SplitSimulation {
  /** Holds the rules that a mutant may break. */
  public record Plan(SplitRules splits, CatalogRule catalog) {
    public static final Plan USUAL =
        new Plan(Rules.replace(SplitRules.STANDARD, new SmallPages()), CatalogRule.strict());
  }

  private SplitSimulation() {}

  /**
   * Runs one seed, and gives {@code trace} a line for each event. Only the seeds without entities
   * take the plan's catalog rule.
   */
  public static Simulation.Report run(long seed, Plan plan, Optional<Consumer<String>> trace) {
    if (seed % 3 == 0) {
      EntitySimulation.Plan bank =
          new EntitySimulation.Plan(
              EntityRules.STANDARD, Selection.ALL, true, NodeRules.STANDARD.with(plan.splits()));
      return new EntitySimulation(seed, bank, trace, true).runSeed();
    }
    WorkloadKind users = seed % 3 == 1 ? WorkloadKind.TRANSACTIONS : WorkloadKind.BUNDLES;
    // Other keyspaces cost much time, so few seeds have them beside a split.
    GroupsSimulation.Plan keys =
        GroupsSimulation.Plan.of(
            1, 10, WorkloadKind.SPLITS, users, seed % 4 == 0 ? WorkloadKind.KEYS : users);
    return new GroupsSimulation(
            seed, Rules.replace(Rules.replace(keys, plan.splits()), plan.catalog()), trace)
        .runSeed();
  }
}
