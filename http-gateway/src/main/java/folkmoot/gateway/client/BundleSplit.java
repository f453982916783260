package folkmoot.gateway.client;

import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Splits the calls of one bundle into parts. The part of a call depends only on the calls before it
 * and on the partitioning, so every node splits a repetition in the same way.
 */
public final class BundleSplit {
  /** The values that answer one bundle have at most so many bytes. */
  public static final int MAX_READ_BYTES = 512 << 10;

  /** Each event is stored in several records, so an entry takes fewer bytes of appends. */
  private static final int APPEND_BYTES = 96 << 10;

  /** Deletes have entries of their own, since a full disk takes nothing else. */
  private record Place(String group, int round, boolean deletes) {}

  private record Call(int position, Operation operation) {}

  private final BundleRule rule;
  private final UnaryOperator<String> origins;
  private final Map<Place, List<Call>> places = new LinkedHashMap<>();
  private final Map<String, Integer> writesByKey = new HashMap<>();
  private final Map<String, Integer> appendBytesByOrigin = new HashMap<>();
  private int calls;

  public BundleSplit(BundleRule rule, UnaryOperator<String> origins) {
    this.rule = rule;
    this.origins = origins;
  }

  /** Adds the next call, which reads a key. Its operation is empty if it is not to be sent. */
  public void addRead(String group, Optional<Operation> read) {
    add(new Place(group, 0, false), read);
  }

  public void addWrite(String group, String key, boolean deletes, Optional<Operation> write) {
    int earlier =
        write.isPresent() || rule.countsOmitted() ? writesByKey.merge(key, 1, Integer::sum) - 1 : 0;
    add(new Place(group, rule.round(earlier), deletes), write);
  }

  /** Events are numbered by counters, so appends to one stream may share an entry. */
  public void addAppend(String group, int bytes, Optional<Operation> append) {
    int earlierBytes = appendBytesByOrigin.merge(origins.apply(group), bytes, Integer::sum) - bytes;
    add(new Place(group, earlierBytes / APPEND_BYTES, false), append);
  }

  private void add(Place place, Optional<Operation> operation) {
    int position = calls++;
    if (operation.isPresent())
      places
          .computeIfAbsent(place, first -> new ArrayList<>())
          .add(new Call(position, operation.get()));
  }

  /** Returns one read for each partition. They share the room of the answer. */
  public List<BundlePart> reads() {
    List<BundlePart> parts = new ArrayList<>(places.size());
    places.forEach((place, some) -> {
      List<String> keys = new ArrayList<>(some.size());
      for (Call call : some) keys.add(((Operation.Read) call.operation()).key());
      Operation read = new Operation.ReadMany(keys, MAX_READ_BYTES / calls * keys.size());
      parts.add(new BundlePart(place.group(), positions(some), read, Optional.empty()));
    });
    return parts;
  }

  /** Returns the entries, with earlier writes to a key before later ones. */
  public List<BundlePart> writes(IdempotencyKey ofBundle, WriteConcern concern) {
    return places.keySet().stream()
        .sorted(Comparator.comparingInt(Place::round))
        .map(place -> entry(place, ofBundle, concern))
        .toList();
  }

  private BundlePart entry(Place place, IdempotencyKey ofBundle, WriteConcern concern) {
    List<Call> some = places.get(place);
    List<Operation.Write> writes = new ArrayList<>(some.size());
    for (Call call : some) writes.add((Operation.Write) call.operation());
    int[] positions = positions(some);
    IdempotencyKey key =
        ofBundle.with(
            rule.name(ofBundle.name(), place.round(), place.deletes()),
            rule.request(ofBundle.request(), positions));
    return new BundlePart(
        place.group(), positions, new Operation.Bundle(writes, concern), Optional.of(key));
  }

  private static int[] positions(List<Call> some) {
    int[] positions = new int[some.size()];
    for (int at = 0; at < positions.length; at++) positions[at] = some.get(at).position();
    return positions;
  }
}
