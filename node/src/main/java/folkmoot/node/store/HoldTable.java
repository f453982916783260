package folkmoot.node.store;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.hold.Decision;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.hold.HoldRule;
import folkmoot.protocol.hold.HoldState;
import folkmoot.protocol.hold.HoldState.OpenFreeze;
import folkmoot.protocol.hold.HoldState.OpenHold;
import folkmoot.protocol.store.HoldCommandCodec;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the holds, the decisions and the freeze of a partition. Each is a record, so snapshots have
 * them, and all but the shares are in memory as well.
 *
 * <p>A record begins with the index of its hold or freeze. A hold goes on with its id, its log time
 * and its command; a decision as it writes itself; a freeze with its id and its last log time.
 */
final class HoldTable {
  static final int MOST = 1024;
  static final long MOST_BYTES = 16 << 20;

  private record Sized<T>(T value, int bytes) {}

  private record StoredHold(HoldId id, long sinceMillis, HoldCommand.Hold command) {
    static StoredHold decode(byte[] bytes) {
      return ByteReader.readAll(
          bytes,
          from ->
              new StoredHold(
                  HoldId.read(from),
                  from.number(),
                  (HoldCommand.Hold) HoldCommandCodec.decode(from.block())));
    }
  }

  private final HoldRule rule;
  private final Map<HoldId, Sized<OpenHold>> holds = new LinkedHashMap<>();
  private final Map<HoldId, Sized<Decision>> decisions = new LinkedHashMap<>();
  private final Set<String> heldKeys = new HashSet<>();
  private Optional<OpenFreeze> freeze = Optional.empty();
  private long bytes;

  /** Null after a change. */
  private HoldState shown = HoldState.NONE;

  HoldTable(HoldRule rule, RecordStateStore store) {
    this.rule = rule;
    store.each(
        RecordLayout.HOLDS,
        (key, stored) -> note(StoredHold.decode(stored.value()), stored.value().length));
    store.each(
        RecordLayout.DECISIONS,
        (key, stored) ->
            note(ByteReader.readAll(stored.value(), Decision::read), stored.value().length));
    store.each(
        RecordLayout.FREEZE,
        (key, stored) ->
            note(
                Optional.of(
                    ByteReader.readAll(
                        stored.value(),
                        from -> new OpenFreeze(HoldId.read(from), from.number())))));
  }

  /** Returns the same object for as long as nothing changes. */
  HoldState state() {
    if (shown == null)
      shown =
          new HoldState(holds.values().stream().map(Sized::value).toList(), decisions(), freeze);
    return shown;
  }

  boolean stopsNothing() {
    return heldKeys.isEmpty() && freeze.isEmpty();
  }

  boolean isFull() {
    return holds.size() + decisions.size() >= MOST || bytes >= MOST_BYTES;
  }

  boolean isHeld(String key) {
    return heldKeys.contains(key);
  }

  Optional<OpenHold> hold(HoldId id) {
    return Optional.ofNullable(holds.get(id)).map(Sized::value);
  }

  void add(HoldId id, HoldCommand.Hold command, StateBatch records) {
    ByteWriter into = new ByteWriter();
    id.write(into);
    into.number(records.logTime()).block(HoldCommandCodec.encode(command));
    note(
        new StoredHold(id, records.logTime(), command), set(RecordLayout.HOLDS, id, into, records));
  }

  private void note(StoredHold stored, int size) {
    HoldCommand.Hold command = stored.command();
    OpenHold hold =
        new OpenHold(
            stored.id(),
            command.home(),
            command.coordinator(),
            stored.sinceMillis(),
            command.patienceMillis(),
            rule.keys(command.share()));
    holds.put(hold.id(), new Sized<>(hold, size));
    heldKeys.addAll(hold.keys());
    grow(size);
  }

  /** Removes a hold, and returns its share. */
  Transaction remove(OpenHold hold, StateBatch records) {
    byte[] key = RecordLayout.indexed(RecordLayout.HOLDS, hold.id().index());
    byte[] stored = RecordLayout.versioned(records.value(key).orElseThrow()).value();
    records.remove(key);
    hold.keys().forEach(heldKeys::remove);
    grow(-holds.remove(hold.id()).bytes());
    return StoredHold.decode(stored).command().share();
  }

  Optional<Decision> decision(HoldId home) {
    return Optional.ofNullable(decisions.get(home)).map(Sized::value);
  }

  List<Decision> decisions() {
    // The order of the records, which is the same at a replica that has restarted.
    return decisions.values().stream()
        .map(Sized::value)
        .sorted(Comparator.comparingLong(decision -> decision.home().index()))
        .toList();
  }

  void add(Decision decision, StateBatch records) {
    ByteWriter into = new ByteWriter();
    decision.write(into);
    note(decision, set(RecordLayout.DECISIONS, decision.home(), into, records));
  }

  private void note(Decision decision, int size) {
    decisions.put(decision.home(), new Sized<>(decision, size));
    grow(size);
  }

  void forget(HoldId home, StateBatch records) {
    Sized<Decision> gone = decisions.remove(home);
    if (gone == null) return;
    records.remove(RecordLayout.indexed(RecordLayout.DECISIONS, home.index()));
    grow(-gone.bytes());
  }

  Optional<OpenFreeze> freeze() {
    return freeze;
  }

  void add(OpenFreeze begun, StateBatch records) {
    ByteWriter into = new ByteWriter();
    begun.id().write(into);
    records.set(
        RecordLayout.FREEZE,
        RecordLayout.value(begun.id().index(), into.number(begun.untilMillis()).toBytes()));
    note(Optional.of(begun));
  }

  void thaw(StateBatch records) {
    records.remove(RecordLayout.FREEZE);
    note(Optional.empty());
  }

  private void note(Optional<OpenFreeze> now) {
    freeze = now;
    shown = null;
  }

  private void grow(int size) {
    bytes += size;
    shown = null;
  }

  private static int set(byte[] prefix, HoldId id, ByteWriter content, StateBatch records) {
    byte[] value = content.toBytes();
    records.set(RecordLayout.indexed(prefix, id.index()), RecordLayout.value(id.index(), value));
    return value.length;
  }
}
