package folkmoot.deploy.simulate;

import java.util.ArrayList;
import java.util.List;

/**
 * The words of a command line, as they were given; null for what was not.
 *
 * @param faults ids of those that are to happen
 * @param operations the same
 * @param time the value of {@code --for}
 * @param commit the commit of this build, from which the first seed follows
 */
public record Asked(
    String strategy,
    String seeds,
    String nodes,
    String seconds,
    String rate,
    boolean shortPlan,
    String threads,
    boolean trace,
    boolean shrink,
    String faults,
    String operations,
    String workloads,
    String favor,
    String time,
    String firstSeed,
    String commit) {

  Asked withStrategy(String other) {
    return new Asked(
        other,
        seeds,
        nodes,
        seconds,
        rate,
        shortPlan,
        threads,
        trace,
        shrink,
        faults,
        operations,
        workloads,
        favor,
        time,
        firstSeed,
        commit);
  }

  /** What the runs were made of, apart from the seeds. */
  List<String> options() {
    List<String> words = planOptions();
    add(words, "--workloads", workloads);
    add(words, "--favor", favor);
    add(words, "--faults", faults);
    add(words, "--operations", operations);
    return words;
  }

  /** The same without what is to happen. */
  List<String> planOptions() {
    List<String> words = new ArrayList<>();
    if (!strategy.equals("raft")) add(words, "--strategy", strategy);
    if (shortPlan) words.add("--short");
    add(words, "--nodes", nodes);
    add(words, "--seconds", seconds);
    add(words, "--rate", rate);
    return words;
  }

  private static void add(List<String> words, String name, String value) {
    if (value == null) return;
    words.add(name);
    words.add(value.isEmpty() ? "''" : value);
  }
}
