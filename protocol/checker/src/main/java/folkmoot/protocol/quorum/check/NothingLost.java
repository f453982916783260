package folkmoot.protocol.quorum.check;

import folkmoot.protocol.checker.Budget;
import folkmoot.protocol.checker.Checker;
import folkmoot.protocol.checker.History;
import folkmoot.protocol.checker.Operation;
import folkmoot.protocol.checker.Verdict;
import java.util.Collection;
import java.util.List;

/**
 * Judges what each copy shows when nothing is under way any more: every write that was answered,
 * unless it was replaced, and nothing that was replaced.
 *
 * @param quietFrom the time from which on nothing is under way
 */
public record NothingLost(long quietFrom) implements Checker {
  @Override
  public String promise() {
    return "nothing_lost";
  }

  @Override
  public Verdict check(History history, Budget budget) {
    return Replay.each(
        history,
        budget,
        this,
        new Replay.Judge() {
          @Override
          public boolean judges(Operation read) {
            return read.invoked() >= quietFrom;
          }

          @Override
          public Collection<KnownWrites.Violation> judge(
              KnownWrites writes, String key, List<Integer> values, Operation read) {
            return writes.judge(key, values, read.served().version(), read.returned());
          }
        });
  }
}
