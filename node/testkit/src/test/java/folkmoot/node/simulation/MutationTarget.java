package folkmoot.node.simulation;

import folkmoot.protocol.Rules;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.LongPredicate;

/** A simulation that must find mutants: it runs by sound rules, or with one of them broken. */
final class MutationTarget<P extends Record> {
  private final P sound;
  private final BiFunction<Long, P, List<String>> simulation;
  private final LongPredicate suits;

  /** The violations by sound rules: many mutants are found by one seed, which runs once for all. */
  private final Map<Long, List<String>> violations;

  /**
   * Makes a target that tries all seeds.
   *
   * @param sound a plan with the rules as they are
   * @param simulation runs a seed by a plan, and returns the violations
   */
  MutationTarget(P sound, BiFunction<Long, P, List<String>> simulation) {
    this(sound, simulation, seed -> true, new ConcurrentHashMap<>());
  }

  private MutationTarget(
      P sound,
      BiFunction<Long, P, List<String>> simulation,
      LongPredicate suits,
      Map<Long, List<String>> violations) {
    this.sound = sound;
    this.simulation = simulation;
    this.suits = suits;
    this.violations = violations;
  }

  /** Returns the same simulation, which tries only these seeds. */
  MutationTarget<P> on(LongPredicate seeds) {
    return new MutationTarget<>(sound, simulation, suits.and(seeds), violations);
  }

  /** Returns the hunt for a mutant: a rule, or a record of rules, wherever the plan has it. */
  MutantHunt hunt(String mutant, Object brokenRule) {
    P broken = Rules.replace(sound, brokenRule);
    return new MutantHunt(mutant, suits, seed -> simulation.apply(seed, broken), this::soundRun);
  }

  /** Returns the violations of a seed by the rules as they are. */
  List<String> soundRun(long seed) {
    return violations.computeIfAbsent(seed, each -> simulation.apply(each, sound));
  }
}
