package folkmoot.protocol.raft;

import java.util.function.ToLongFunction;

/** When a committed write has the durable copies that its client asked for. */
@FunctionalInterface
public interface WriteConcernRule {
  /**
   * @param copies how many voters must have the entry on their disks
   */
  boolean met(Configuration configuration, ToLongFunction<Voter> durable, long index, int copies);

  static WriteConcernRule paper() {
    return (configuration, durable, index, copies) -> {
      int holders = 0;
      for (Voter voter : configuration.isJoint() ? configuration.voters() : configuration.staying())
        if (durable.applyAsLong(voter) >= index) holders++;
      return holders >= copies;
    };
  }
}
