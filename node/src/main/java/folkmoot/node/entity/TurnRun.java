package folkmoot.node.entity;

import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.entity.Input;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.entity.Turn;
import folkmoot.protocol.entity.TurnBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * Runs the commands of one turn on a worker. It stops early when the turn is full.
 *
 * @param failures the errors of the commands that must not run again, by their keys
 * @param seed of the random numbers of all commands
 */
record TurnRun(
    ActiveEntity.Host host,
    String group,
    TurnBuilder builder,
    List<Input> inputs,
    Map<String, String> failures,
    long seed,
    Consumer<Result> then)
    implements Workers.Job {

  /**
   * What the commands have come to.
   *
   * @param turn empty if there is nothing to commit
   * @param transaction of the turn
   * @param verdicts of the inputs that need no commit, by their indices
   */
  record Result(
      Optional<Turn> turn,
      Optional<Transaction> transaction,
      SortedMap<Integer, Verdict> verdicts) {}

  private static final String TOO_LARGE =
      "The effects of the command have more than "
          + (EntityLimits.TURN_BYTES >> 10)
          + " KiB together";

  @Override
  public void run(IntPredicate mayBegin) {
    SortedMap<Integer, Verdict> verdicts = new TreeMap<>();
    SplittableRandom seeds = new SplittableRandom(seed);
    for (int index = 0; index < inputs.size() && builder.mayTake(inputs.get(index)); index++) {
      if (!mayBegin.test(index)) return;
      Input input = inputs.get(index);
      // The job may have waited while others got stuck.
      if (host.workers().stuck() >= Workers.MAX_STUCK && !failures.containsKey(input.key())) {
        verdicts.put(index, new Verdict.Held(EntityRefusals.stuck(host.code().name())));
        break;
      }
      Effects effects = effects(input, seeds.nextLong());
      if (effects.status() == EntityCode.INVALID)
        verdicts.put(index, new Verdict.Invalid(effects.error()));
      else if (!add(input, effects)) {
        if (builder.isEmpty())
          verdicts.put(index, new Verdict.Held("The stored entity or command exceeds the limits"));
        break;
      }
    }
    if (!mayBegin.test(Workers.END)) return;
    Optional<Turn> turn = builder.isEmpty() ? Optional.empty() : Optional.of(builder.build());
    then.accept(
        new Result(
            turn,
            turn.map(built -> host.node().setup().observer().proposed(group, built)),
            verdicts));
  }

  private Effects effects(Input input, long ownSeed) {
    StoredEntity stored = withoutTimerOf(input);
    if (failures.containsKey(input.key()))
      return EntityCode.failure(stored, failures.get(input.key()));
    EntityCode.Invocation invocation =
        new EntityCode.Invocation(
            stored,
            input.message(),
            host.node().clock().wallMillis(),
            ownSeed,
            host.node().setup().participants());
    Effects effects = host.code().run(invocation);
    host.node().setup().observer().ran(host.code(), invocation, effects);
    return effects;
  }

  private boolean add(Input input, Effects effects) {
    return builder.add(input, effects)
        || (builder.isEmpty()
            && builder.add(input, EntityCode.failure(withoutTimerOf(input), TOO_LARGE)));
  }

  /** A timer is over when it fires, whatever its handler does. */
  private StoredEntity withoutTimerOf(Input input) {
    StoredEntity stored = builder.present();
    if (!(input instanceof Due due) || due.timer().isEmpty()) return stored;
    SortedMap<String, Long> others = new TreeMap<>(stored.timers());
    others.remove(due.timer().get(), due.atMillis());
    return new StoredEntity(stored.version(), stored.state(), others);
  }

  @Override
  public void onGivenUp(int index, String error) {
    then.accept(
        new Result(
            Optional.empty(),
            Optional.empty(),
            new TreeMap<>(Map.of(index, new Verdict.Failed(error)))));
  }
}
