package folkmoot.protocol.hold;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.token.SessionToken;
import java.util.List;

/**
 * Records at the home that a transaction has committed. It stays until all its holds have ended,
 * however long that takes. Aborts are not stored.
 *
 * @param home the hold at the home, which has ended with the decision
 * @param others the holds in the other partitions
 * @param sinceMillis the log time of the decision
 */
public record Decision(HoldId home, Branch branch, List<HoldRef> others, long sinceMillis) {
  public Decision {
    others = List.copyOf(others);
  }

  /** Returns what a reader of one share depends on in the other partitions. */
  public SessionToken token(String homeGroup) {
    return HoldRef.token(others).and(homeGroup, home.point());
  }

  public void write(ByteWriter into) {
    home.write(into);
    into.code(branch.code()).list(others, other -> other.write(into)).number(sinceMillis);
  }

  public static Decision read(ByteReader from) {
    return new Decision(
        HoldId.read(from),
        from.oneOf(Branch.values()),
        from.list(() -> HoldRef.read(from)),
        from.number());
  }
}
