package folkmoot.protocol.monitor;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.token.Point;

/**
 * Checks that answers keep real-time order, which linearizability requires (Herlihy and Wing 1990).
 * If any client was told of index {@code i} before an operation began, a strong answer to that
 * operation must come from {@code i} or later.
 *
 * <p>The rule needs no synchronised clocks, and a violation is certain. It compares positions, not
 * values, so passing it is no proof of linearizability.
 */
public final class RealTimeOrderRule {
  /** Says how an answer relates to earlier ones. */
  public enum Result {
    /** The answer has no committed position of its own. */
    UNCHECKED,
    IN_ORDER,
    VIOLATION,
    /** A read below {@code strong} has missed nothing. */
    FRESH,
    /** A read below {@code strong} came from an older state, which its level allows. */
    STALE
  }

  private RealTimeOrderRule() {}

  /** Returns the committed index that an answer reveals; 0 if it reveals none. */
  public static long acknowledged(ClientReply reply) {
    Point seen = reply.seen();
    return seen.provisional() ? 0 : seen.index();
  }

  /**
   * Judges one answer.
   *
   * @param floor the highest index of the group that was acknowledged when the operation began
   */
  public static Result judge(Operation operation, long floor, ClientReply reply) {
    long index = acknowledged(reply);
    if (index == 0 || isReplay(reply)) return Result.UNCHECKED;
    if (operation instanceof Operation.Query query && query.level() != ReadLevel.STRONG)
      return index < floor ? Result.STALE : Result.FRESH;
    return index < floor ? Result.VIOLATION : Result.IN_ORDER;
  }

  /** A write that repeats an idempotency key may get the position of the first request. */
  private static boolean isReplay(ClientReply reply) {
    return switch (reply) {
      case ClientReply.Written written -> written.firstLeader().isPresent();
      case ClientReply.Counted counted -> counted.firstLeader().isPresent();
      case ClientReply.Ran ran -> ran.firstLeader().isPresent();
      case ClientReply.Undone undone -> undone.repeated();
      case ClientReply.Absent absent -> absent.repeated();
      case ClientReply.Found _,
          ClientReply.Page _,
          ClientReply.Merged _,
          ClientReply.MergedPage _,
          ClientReply.Inspected _,
          ClientReply.EngineAnswer _,
          ClientReply.EntityAnswer _,
          ClientReply.NotLeader _,
          ClientReply.Unavailable _,
          ClientReply.DiskFull _,
          ClientReply.Unknown _,
          ClientReply.Refused _,
          ClientReply.Overloaded _,
          ClientReply.Conflict _,
          ClientReply.SessionLost _,
          ClientReply.SeenLost _,
          NodeStatus _ ->
          false;
    };
  }
}
