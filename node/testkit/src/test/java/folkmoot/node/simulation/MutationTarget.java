package folkmoot.node.simulation;

import folkmoot.protocol.Rules;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/** A simulation that must find mutants: it runs by sound rules, or with one of them broken. */
final class MutationTarget<P extends Record> {
  private final P sound;
  private final BiFunction<Long, P, List<String>> simulation;

  /** The violations by sound rules: many mutants are found by one seed, which runs once for all. */
  private final Map<Long, List<String>> violations = new ConcurrentHashMap<>();

  /**
   * @param sound a plan with the rules as they are
   * @param simulation runs a seed by a plan, and returns the violations
   */
  MutationTarget(P sound, BiFunction<Long, P, List<String>> simulation) {
    this.sound = sound;
    this.simulation = simulation;
  }

  /** The hunt for a mutant that breaks one rule, wherever the plan has it. */
  MutantHunt hunt(String mutant, Object brokenRule) {
    return huntIn(mutant, Rules.replace(sound, brokenRule));
  }

  /** The hunt for a mutant that may break several rules. */
  MutantHunt huntIn(String mutant, P broken) {
    return new MutantHunt(
        mutant,
        seed -> simulation.apply(seed, broken),
        seed -> violations.computeIfAbsent(seed, each -> simulation.apply(each, sound)));
  }
}
