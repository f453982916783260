package folkmoot.deploy.check;

import folkmoot.protocol.checker.Budget;
import folkmoot.protocol.checker.Checker;
import folkmoot.protocol.checker.History;
import folkmoot.protocol.checker.Operation;
import folkmoot.protocol.checker.Verdict;
import folkmoot.protocol.checker.check.Causality;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * This checker judges causality. Within a partition, the log gives it to {@code strong} and {@code
 * sequential} reads, too. Across partitions only a {@code causal} read has it, and only a session
 * token orders the writes of a client.
 */
final class CausalReads implements Checker {
  private final Checker causality = Causality.checker();

  @Override
  public String promise() {
    return causality.promise();
  }

  @Override
  public Verdict check(History history, Budget budget) {
    Verdict within = EachPartition.of(causality).check(history, budget);
    if (within.isViolation() || EachPartition.partitions(history).size() == 1) return within;
    Verdict across = causality.check(acrossPartitions(history), budget);
    return across.isPass() ? within : across;
  }

  /** A client without a causal read may have no token, so it is another one in each partition. */
  private static History acrossPartitions(History history) {
    Set<String> sessions =
        history.operations().stream()
            .filter(CausalReads::isCausalRead)
            .map(Operation::client)
            .collect(Collectors.toSet());
    return new History(
        history.operations().stream()
            .filter(each -> each.action().mayWrite() || isCausalRead(each))
            .map(each -> sessions.contains(each.client()) ? each : withoutSession(each))
            .toList(),
        history.faults());
  }

  private static boolean isCausalRead(Operation operation) {
    return !operation.action().mayWrite()
        && operation.served().level().orElse("causal").equals("causal");
  }

  private static Operation withoutSession(Operation write) {
    return new Operation(
        write.index(),
        write.client() + " in " + write.target().keyspace(),
        write.target(),
        write.action(),
        write.invoked(),
        write.returned(),
        write.outcome(),
        write.served());
  }
}
