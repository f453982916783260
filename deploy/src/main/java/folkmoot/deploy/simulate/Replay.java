package folkmoot.deploy.simulate;

import folkmoot.node.simulation.Selection;
import folkmoot.node.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;

/**
 * The one command that repeats what a seed did under a plan.
 *
 * <p>{@code --faults} and {@code --operations} take lists of these ids, such as {@code f1,f4,t5}:
 *
 * <ul>
 *   <li>{@code f1}, {@code f2}, and so on: the faults that come at random times, in their order
 *   <li>{@code t5}: the fault that hits the new leader of term 5
 *   <li>{@code s2}: a crash during the second installation of a snapshot; with {@code pbft}, a
 *       fault at revision 2 of the group
 *   <li>{@code v5}: with {@code pbft}, a crash the fifth time that a member leaves or enters a
 *       view; with {@code quorum}, a fault at revision 5 of the group
 *   <li>{@code r1}: with {@code pbft} and {@code combined}, a damaged disk
 *   <li>{@code m4}: with {@code pbft}, step 4 of the operator who changes the members; with {@code
 *       combined}, a fault after a step of a move or a transaction
 *   <li>{@code d1}: with {@code combined}, a node that stays down after the other faults
 *   <li>{@code n1}: the first narrow links
 *   <li>{@code p4}: the fault after step 4 of a split
 *   <li>{@code 3.17}, {@code 3.17-19}: operation 17 of client 3; its operations 17 to 19
 * </ul>
 */
public final class Replay {
  private Replay() {}

  /**
   * @param options what the plan was made of, apart from seeds and selection
   */
  public static String command(long seed, List<String> options) {
    List<String> words = new ArrayList<>(List.of("deploy/moot", "simulate", "--seeds"));
    words.add(Long.toString(seed));
    words.addAll(options);
    words.add("--trace");
    return String.join(" ", words);
  }

  /** The same with only the faults and operations that have happened. */
  public static String command(Simulation.Report shortened, List<String> options) {
    List<String> words = new ArrayList<>(options);
    words.add("--faults");
    words.add(quoted(shortened.events()));
    if (!options.contains("--workloads"))
      words.addAll(List.of("--operations", quoted(shortened.asked())));
    return command(shortened.seed(), words);
  }

  private static String quoted(List<Simulation.Event> events) {
    String words = Selection.words(events.stream().map(Simulation.Event::id).distinct().toList());
    return words.isEmpty() ? "''" : words;
  }
}
