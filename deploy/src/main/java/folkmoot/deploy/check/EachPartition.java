package folkmoot.deploy.check;

import folkmoot.protocol.checker.Budget;
import folkmoot.protocol.checker.Checker;
import folkmoot.protocol.checker.History;
import folkmoot.protocol.checker.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * This checker judges a promise in each partition by itself. A history names the partition in the
 * place of the keyspace.
 *
 * @param checkerOf gives the checker for the history of one partition
 */
record EachPartition(String promise, Function<History, Checker> checkerOf) implements Checker {
  static Checker of(Checker checker) {
    return new EachPartition(checker.promise(), part -> checker);
  }

  static List<String> partitions(History history) {
    return history.operations().stream().map(each -> each.target().keyspace()).distinct().toList();
  }

  @Override
  public Verdict check(History history, Budget budget) {
    Optional<Verdict> unknown = Optional.empty();
    int judged = 0;
    for (String partition : partitions(history)) {
      History part = history.only(each -> each.target().keyspace().equals(partition));
      Verdict verdict = checkerOf.apply(part).check(part, budget);
      if (verdict.isViolation()) return verdict;
      if (verdict instanceof Verdict.Pass pass) judged += pass.operations();
      else if (unknown.isEmpty()) unknown = Optional.of(verdict);
    }
    return unknown.orElse(new Verdict.Pass(promise, judged));
  }
}
