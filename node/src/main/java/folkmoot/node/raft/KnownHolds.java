package folkmoot.node.raft;

import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.hold.HoldState;
import folkmoot.protocol.hold.HoldState.OpenHold;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/** Holds what the state machine has last told of its holds, and finds them by key. */
final class KnownHolds {
  private final Map<HoldId, OpenHold> byId = new HashMap<>();
  private final Map<String, HoldId> byKey = new HashMap<>();

  /**
   * For each hold that another partition decides, a time at which its entry was not committed yet.
   * Its transaction may have committed at any later time.
   */
  private final Map<HoldId, OptionalLong> uncommittedAt = new HashMap<>();

  private HoldState state = HoldState.NONE;

  HoldState state() {
    return state;
  }

  void become(HoldState next, StalenessTracker staleness) {
    Set<HoldId> staying = new HashSet<>();
    for (OpenHold hold : next.holds()) staying.add(hold.id());
    for (OpenHold hold : state.holds())
      if (!staying.contains(hold.id())) byId.remove(hold.id()).keys().forEach(byKey::remove);
    for (OpenHold hold : next.holds())
      if (byId.putIfAbsent(hold.id(), hold) == null) {
        hold.keys().forEach(key -> byKey.put(key, hold.id()));
        if (hold.home().isPresent())
          uncommittedAt.put(hold.id(), staleness.since(hold.id().index() - 1));
      }
    uncommittedAt.keySet().retainAll(staying);
    state = next;
  }

  /**
   * Returns the time before which the keys of a hold miss nothing that was committed, if that is
   * known.
   *
   * @param since the same for the other keys
   */
  OptionalLong freshSince(HoldId id, OptionalLong since) {
    OptionalLong ofHold = uncommittedAt.getOrDefault(id, since);
    return since.isEmpty() || (ofHold.isPresent() && since.getAsLong() - ofHold.getAsLong() < 0)
        ? since
        : ofHold;
  }

  boolean hasHolds() {
    return !byId.isEmpty();
  }

  boolean isFrozen() {
    return state.freeze().isPresent();
  }

  boolean isOpen(HoldId id) {
    return byId.containsKey(id);
  }

  Optional<HoldId> of(String key) {
    return Optional.ofNullable(byKey.get(key));
  }

  /** Returns the holds that have a key in a range. */
  List<HoldId> within(ScanRange range) {
    byte[] lower = range.lower();
    byte[] upper = range.upper();
    Predicate<byte[]> isWithin =
        key -> Arrays.compareUnsigned(lower, key) <= 0 && Arrays.compareUnsigned(key, upper) < 0;
    return state.holds().stream()
        .filter(hold ->
            hold.keys().stream()
                .map(key -> key.getBytes(StandardCharsets.UTF_8))
                .anyMatch(isWithin))
        .map(OpenHold::id)
        .toList();
  }

  /** Tells whether a command has made an open hold or the freeze, and so is a repetition. */
  boolean hasApplied(HoldCommand command) {
    if (command instanceof HoldCommand.Freeze freeze)
      return state.freeze().filter(open -> open.id().nonce() == freeze.nonce()).isPresent();
    return command instanceof HoldCommand.Hold asked
        && state.holds().stream().anyMatch(hold -> hold.id().nonce() == asked.nonce());
  }
}
