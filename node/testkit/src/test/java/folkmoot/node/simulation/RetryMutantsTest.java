package folkmoot.node.simulation;

import folkmoot.client.transport.AttemptResult;
import folkmoot.client.transport.CallState;
import folkmoot.client.transport.CallState.Next;
import folkmoot.client.transport.Repeat;
import folkmoot.client.transport.RetryRule;
import folkmoot.node.simulation.machine.SeededRandom;
import java.util.EnumSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulated clients retry by the rule of the real ones, so the judges find its mistakes. */
@Tag("slow")
@Tag("long")
class RetryMutantsTest {
  private static final RetryRule SOUND = RetryRule.STANDARD;

  static final RetryRule TAKES_NEW_STAMP =
      deciding((call, result, newStamp) ->
          SOUND.after(
              result.refusesStamp() ? call.withMayBeApplied(false) : call, result, newStamp));

  private static final RetryRule TRUSTS_SILENCE =
      deciding((call, result, newStamp) ->
          SOUND.after(
              call,
              result.equals(AttemptResult.NO_ANSWER) ? AttemptResult.NOT_SENT : result,
              newStamp));

  private interface Decision {
    CallState after(CallState call, AttemptResult result, long newStamp);
  }

  private static RetryRule deciding(Decision decision) {
    return new RetryRule() {
      @Override
      public CallState after(CallState call, AttemptResult result, long newStamp) {
        return decision.after(call, result, newStamp);
      }
    };
  }

  private static CallState with(CallState call, Repeat repeat, String key) {
    return CallState.first(repeat, key, call.stamp()).withMayBeApplied(call.mayBeApplied());
  }

  private static MutationTarget<GroupsSimulation.Plan> target(GroupsSimulation.Plan plan) {
    return new MutationTarget<>(
        plan, (seed, broken) -> GroupsSimulation.run(seed, broken).violations());
  }

  private static boolean hasStamps(long seed) {
    return LateCalls.isDrawn(new SeededRandom(seed));
  }

  static Stream<MutantHunt> hunts() {
    var counters = target(GroupsSimulation.Plan.of(1, 10, WorkloadKind.TRANSACTIONS));
    var bundles = target(GroupsSimulation.Plan.of(1, 10, WorkloadKind.BUNDLES));
    var entities =
        target(
            GroupsSimulation.Plan.combined(
                EnumSet.of(WorkloadKind.ENTITIES, WorkloadKind.CLOCK_JUMPS), Selection.ALL));
    return Stream.of(
        counters.hunt("retry: a write without an answer counts as not sent", TRUSTS_SILENCE),
        entities.hunt("retry: a command without an answer counts as not sent", TRUSTS_SILENCE),
        counters
            .on(RetryMutantsTest::hasStamps)
            .hunt("retry: a write that may be applied takes a new stamp", TAKES_NEW_STAMP),
        counters.hunt(
            "retry: each attempt has a new idempotency key",
            deciding((call, result, newStamp) ->
                SOUND.after(
                    call.key().isEmpty() ? call : with(call, call.repeat(), call.key() + "+"),
                    result,
                    newStamp))),
        counters.hunt(
            "retry: a write without a key is sent again after a lost answer",
            deciding((call, result, newStamp) ->
                SOUND.after(
                    call.repeat() == Repeat.NEVER ? with(call, Repeat.FREELY, "") : call,
                    result,
                    newStamp))),
        bundles.hunt(
            "retry: only the last attempt counts for the outcome",
            deciding((call, result, newStamp) ->
                SOUND.after(call.withMayBeApplied(false), result, newStamp))),
        bundles.hunt(
            "retry: any error holds for all attempts",
            new RetryRule() {
              @Override
              public boolean holdsForAllAttempts(AttemptResult error) {
                return true;
              }
            }),
        bundles
            .on(RetryMutantsTest::hasStamps)
            .hunt(
                "retry: a call that may be applied leaves its bundle",
                deciding((call, result, newStamp) ->
                    result.refusesStamp()
                        ? call.then(Next.ALONE)
                        : SOUND.after(call, result, newStamp))),
        bundles
            .on(seed -> !hasStamps(seed))
            .hunt(
                "retry: an attempt does not state its age",
                new RetryRule() {
                  @Override
                  public long ageMillis(CallState call, long nanosSinceFirstAttempt) {
                    return 0;
                  }
                }),
        bundles.hunt(
            "retry: each error leaves the outcome unknown",
            deciding((call, result, newStamp) ->
                SOUND.after(call.withMayBeApplied(true), result, newStamp))));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
