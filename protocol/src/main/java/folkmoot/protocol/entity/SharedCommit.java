package folkmoot.protocol.entity;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Joins the transactions of turns of different entities, within the limits of one turn. These turns
 * have only stored commands, so they have neither a window nor steps for a conflict.
 */
public final class SharedCommit {
  private final JointTurnRule rule;
  private final List<Transaction> turns = new ArrayList<>();
  private final List<Integer> firstSteps = new ArrayList<>();
  private final List<Step> steps = new ArrayList<>();
  private final SortedMap<String, List<byte[]>> appends = new TreeMap<>();
  private int bytes;
  private int events;

  public SharedCommit(JointTurnRule rule) {
    this.rule = rule;
  }

  /** Adds a turn. Returns false, and changes nothing, if others have left no room for it. */
  public boolean add(Transaction turn) {
    int moreBytes = TurnBuilder.size(turn.then());
    for (Comparison comparison : turn.compare()) moreBytes += TurnBuilder.size(comparison.key());
    int moreEvents = 0;
    for (Step step : turn.then())
      if (step instanceof Step.Append append) moreEvents += append.events().size();
    if (!turns.isEmpty()
        && (bytes + moreBytes > EntityLimits.TURN_BYTES
            || events + moreEvents > EntityLimits.APPENDS)) return false;

    bytes += moreBytes;
    events += moreEvents;
    turns.add(turn);
    firstSteps.add(steps.size());
    for (Step step : turn.then()) {
      if (step instanceof Step.Append append)
        appends.computeIfAbsent(append.key(), first -> new ArrayList<>()).addAll(append.events());
      else steps.add(step);
    }
    return true;
  }

  /** Returns where the steps of the turn with this index begin, and so its results. */
  public int firstStepOf(int turn) {
    return firstSteps.get(turn);
  }

  public Transaction build() {
    List<Step> all = new ArrayList<>(steps);
    appends.forEach((stream, some) -> all.add(new Step.Append(stream, some)));
    return new Transaction(rule.requiresAll(turns), all, List.of(), 0);
  }
}
