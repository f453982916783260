package folkmoot.node.entity;

import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.stream.StreamKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Limits the open calls of one queue for each participant, so that one which is down holds back no
 * other. The calls that find their lane full stay in the stream, and are read again when it has
 * room.
 *
 * <p>Calls with deadlines of a like length have a lane of their own, so none waits behind calls
 * that may take much longer.
 */
final class CallLanes {
  private static final int MAX_OPEN = 128;
  private static final int MAX_BYTES = 256 << 10;

  /** The calls of a lane with these numbers are to be read again. */
  record Gap(String lane, long first, long last) {}

  private record Open(Lane lane, int bytes) {}

  private static final class Lane {
    final String name;
    int open;
    int bytes;
    boolean isReading;
    Optional<Gap> skipped = Optional.empty();

    Lane(String name) {
      this.name = name;
    }

    void skip(long first, long last) {
      skipped =
          Optional.of(
              skipped
                  .map(
                      gap ->
                          new Gap(name, Math.min(first, gap.first()), Math.max(last, gap.last())))
                  .orElse(new Gap(name, first, last)));
    }

    boolean isBehind() {
      return isReading || skipped.isPresent();
    }

    /** A little always fits, since the calls to a participant that is down keep their room. */
    boolean hasRoomFor(int calls, HeapAccount share) {
      return open + calls <= MAX_OPEN
          && bytes < MAX_BYTES
          && (bytes < Room.SMALL_BYTES || share.hasRoom());
    }
  }

  private final Set<String> participants;
  private final HeapAccount share;
  private final SortedMap<String, Lane> lanes = new TreeMap<>();
  private final Map<String, Open> open = new HashMap<>();

  /** The calls whose results no host could take, by their lanes. */
  private final SortedMap<String, Lane> held = new TreeMap<>();

  /**
   * Creates lanes without calls.
   *
   * @param share in which {@link Deliveries} counts the open calls
   */
  CallLanes(Set<String> participants, HeapAccount share) {
    this.share = share;
    this.participants = participants;
  }

  String laneOf(Call call) {
    return (participants.contains(call.participant()) ? call.participant() : "")
        + "/"
        + Long.numberOfLeadingZeros(call.limitMillis());
  }

  /**
   * Counts a call as open, unless it is so already or must wait.
   *
   * @param isOfGap true if it was read again, so that it need not yield to earlier ones
   */
  boolean begin(Due due, Call call, int bytes, boolean isOfGap) {
    if (open.containsKey(Deliveries.keyOf(due))) return false;
    Lane lane = lanes.computeIfAbsent(laneOf(call), Lane::new);
    if (!lane.hasRoomFor(1, share) || (lane.isBehind() && !isOfGap)) {
      lane.skip(StreamKeys.numberOf(due.key()), StreamKeys.numberOf(due.key()));
      return false;
    }
    lane.open++;
    lane.bytes += bytes;
    open.put(Deliveries.keyOf(due), new Open(lane, bytes));
    return true;
  }

  void end(Due due, boolean isHeld) {
    Open ended = open.remove(Deliveries.keyOf(due));
    ended.lane().open--;
    ended.lane().bytes -= ended.bytes();
    long number = StreamKeys.numberOf(due.key());
    if (isHeld) held.computeIfAbsent(ended.lane().name, Lane::new).skip(number, number);
  }

  /** Returns the gaps of the lanes that have room again. Each must be followed by {@link #read}. */
  List<Gap> takeGaps() {
    List<Gap> gaps = new ArrayList<>();
    for (Lane lane : lanes.values()) {
      if (lane.isReading || lane.skipped.isEmpty() || !lane.hasRoomFor(MAX_OPEN / 4, share))
        continue;
      gaps.add(lane.skipped.get());
      lane.skipped = Optional.empty();
      lane.isReading = true;
    }
    return gaps;
  }

  /** A gap has been read up to this number. */
  void read(Gap gap, long through) {
    Lane lane = lanes.get(gap.lane());
    lane.isReading = false;
    if (through < gap.last()) lane.skip(through + 1, gap.last());
  }

  /**
   * Lets the held calls be tried again. Returns true if the stream is so short that it may be read
   * from its first call.
   */
  boolean restart() {
    boolean isShort = lanes.values().stream().noneMatch(Lane::isBehind);
    // A lane ends its pass first, so calls that cannot end starve no later ones.
    for (Lane calls : List.copyOf(held.values())) {
      Lane lane = lanes.get(calls.name);
      if (lane.isBehind()) continue;
      held.remove(calls.name);
      if (!isShort) calls.skipped.ifPresent(gap -> lane.skip(gap.first(), gap.last()));
    }

    return isShort;
  }
}
