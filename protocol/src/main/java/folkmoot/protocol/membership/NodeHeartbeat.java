package folkmoot.protocol.membership;

import com.fasterxml.jackson.annotation.JsonInclude;
import folkmoot.protocol.wire.WireMessage;
import java.util.List;
import java.util.Optional;

/**
 * What a node says to every other one at each beat, for all its groups that rest: that it runs, and
 * whom of it it has heard.
 *
 * @param number of this beat of the speaker, ascending over all its starts
 * @param echoed the highest number of the hearer that the speaker has heard; 0 for none
 * @param replicas empty as long as neither node lists a replica to the other
 * @param wallMillis what the clock of the speaker shows, right or wrong; only some heartbeats tell
 * @param confirmed true if that clock still has the time on which a majority has last agreed
 */
public record NodeHeartbeat(
    long number,
    long echoed,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Replicas> replicas,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> wallMillis,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> confirmed)
    implements WireMessage {
  /**
   * Says for which replicas of the sender this heartbeat counts.
   *
   * @param version the number of the heartbeat at which the sender's list last changed; 0 if it is
   *     empty
   * @param known the version of the receiver's list that the sender has
   * @param mayPause the garbage collector may stop the sender soon
   * @param ids the sender's list, until the receiver has this version
   */
  public record Replicas(
      long version,
      long known,
      boolean mayPause,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<List<Long>> ids) {}

  public NodeHeartbeat(long number, long echoed, Optional<Replicas> replicas) {
    this(number, echoed, replicas, Optional.empty(), Optional.empty());
  }

  public NodeHeartbeat withClock(long millis, boolean isConfirmed) {
    return new NodeHeartbeat(
        number, echoed, replicas, Optional.of(millis), Optional.of(isConfirmed));
  }

  public NodeHeartbeat withoutReplicas() {
    return new NodeHeartbeat(number, echoed, Optional.empty(), wallMillis, confirmed);
  }

  public NodeHeartbeat(long number, long echoed) {
    this(number, echoed, Optional.empty());
  }

  /** The channel on which a node expects it. */
  public static final String CHANNEL = "pulse";

  @Override
  public String channel() {
    return CHANNEL;
  }
}
