package folkmoot.node.simulation;

import folkmoot.node.NodeRules;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.once.SessionRule;
import folkmoot.protocol.once.Turn;
import folkmoot.protocol.raft.BackOff;
import folkmoot.protocol.raft.BackOffRule;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * Gives the nodes the times of real ones when the faults have ended. Short sessions and fixed
 * timeouts make rare paths common, but no real node has them, so progress is not judged with them.
 */
final class RealTimes {
  /** The settings of a node allow no less. */
  private static final Keeping LEAST_SESSIONS = new Keeping(16, Duration.ofMinutes(1).toMillis());

  private RealTimes() {}

  /**
   * Returns rules that take the real times as soon as {@code isCalm} holds.
   *
   * @param backsOff is true if the timeouts also grow during the faults
   */
  static NodeRules afterFaults(NodeRules rules, boolean backsOff, BooleanSupplier isCalm) {
    return rules
        .with(new LateBackOff(rules.backOff(), () -> backsOff || isCalm.getAsBoolean()))
        .with(new LongerSessions(rules.raft().session(), isCalm));
  }

  private record LateBackOff(BackOffRule rule, BooleanSupplier isOn) implements BackOffRule {
    @Override
    public int factor(BackOff backOff) {
      return rule.factor(backOff);
    }

    @Override
    public BackOff afterTerm(
        BackOff before, long beganNanos, OptionalLong ledNanos, long now, Duration electionMax) {
      return isOn.getAsBoolean()
          ? rule.afterTerm(before, beganNanos, ledNanos, now, electionMax)
          : before;
    }

    @Override
    public BackOff afterSilence(BackOff before, long silentNanos, long now, Duration electionMax) {
      return isOn.getAsBoolean()
          ? rule.afterSilence(before, silentNanos, now, electionMax)
          : before;
    }

    @Override
    public BackOff afterWait(BackOff before, long waitedNanos, Duration timeout, long now) {
      return rule.afterWait(before, waitedNanos, timeout, now);
    }

    @Override
    public BackOff faded(BackOff before, long now, Duration electionMax) {
      return rule.faded(before, now, electionMax);
    }
  }

  private record LongerSessions(SessionRule rule, BooleanSupplier isOn) implements SessionRule {
    @Override
    public Keeping keeping(Keeping configured) {
      if (!isOn.getAsBoolean()) return configured;
      return new Keeping(
          Math.max(configured.most(), LEAST_SESSIONS.most()),
          Math.max(configured.millis(), LEAST_SESSIONS.millis()));
    }

    @Override
    public Verdict judge(boolean open, long lowest, boolean answered, Turn turn) {
      return rule.judge(open, lowest, answered, turn);
    }

    @Override
    public long neededFrom(long lowest) {
      return rule.neededFrom(lowest);
    }

    @Override
    public Outcome repeated(Outcome first, long index) {
      return rule.repeated(first, index);
    }

    @Override
    public boolean takes(Optional<String> owner, String clientId) {
      return rule.takes(owner, clientId);
    }

    @Override
    public boolean makesRoom(Optional<String> owner, Optional<String> opening) {
      return rule.makesRoom(owner, opening);
    }
  }
}
