package folkmoot.protocol.quorum.check;

import folkmoot.protocol.checker.Budget;
import folkmoot.protocol.checker.Checker;
import folkmoot.protocol.checker.History;
import folkmoot.protocol.checker.Operation;
import folkmoot.protocol.checker.Verdict;
import java.util.Collection;
import java.util.List;

/**
 * Judges what a read promises that has asked more than half of the copies. It shows each write that
 * as many copies had before, and each that such a read has shown before, unless it was replaced.
 */
public final class MajorityReads implements Checker {
  @Override
  public String promise() {
    return "majority_reads";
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
            return Replay.isMajority(read);
          }

          @Override
          public Collection<KnownWrites.Violation> judge(
              KnownWrites writes, String key, List<Integer> values, Operation read) {
            long version = read.served().version();
            return writes.read(key, values, version, read.invoked(), read.returned()).stream()
                .toList();
          }
        });
  }
}
