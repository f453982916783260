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
 * @param wallMillis the {@linkplain ClockRule steady clock} of the speaker, right or wrong; only
 *     some heartbeats tell
 * @param confirmed true if that clock is near the time on which a majority has agreed
 * @param shownMillis its wall clock with all jumps, if that differs from the steady one
 * @param agreedMillis the time on which a majority has agreed, if that differs from the steady one
 */
public record NodeHeartbeat(
    long number,
    long echoed,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Replicas> replicas,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> wallMillis,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> confirmed,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> shownMillis,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> agreedMillis)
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
    this(
        number,
        echoed,
        replicas,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  public NodeHeartbeat withClocks(long steady, long shown, Optional<Long> agreed) {
    return new NodeHeartbeat(
        number,
        echoed,
        replicas,
        Optional.of(steady),
        Optional.of(agreed.isPresent() && ClockRule.agrees(steady, agreed.get(), false)),
        Optional.of(shown).filter(millis -> millis != steady),
        agreed.filter(millis -> millis != steady));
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
