package folkmoot.node.store;

import folkmoot.protocol.catalog.Partitioning;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.entity.IdKeys;
import folkmoot.protocol.entity.KeyKind;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Parked;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.split.SplitRule;
import folkmoot.protocol.stream.Slices;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Finds the child that gets a record of a parent. It counts the children of that parent from 0. */
record RecordOwners(SplitCommand split, SplitRule rule) {

  static final int ALL = -1;
  static final int NONE = -2;

  /** The keys of the messages for other partitions begin with this. */
  static final String OUTGOING = StreamKeys.EVENTS + EntityKeys.OUTBOXES;

  /**
   * Returns the child of a record, {@link #ALL} or {@link #NONE}.
   *
   * @param records returns the record of a key, or null. Few keys need it
   */
  int of(byte[] key, UnaryOperator<byte[]> records) {
    if (RecordLayout.isExpiry(key)) return of(RecordLayout.expiring(key), records);
    if (!RecordLayout.isUserKey(key)) return RecordLayout.isForAllChildren(key) ? ALL : NONE;
    String text = RecordLayout.userKeyText(key);
    return switch (split.division()) {
      case KEY -> hashed(text);
      case TAG -> child(Partitioning.TAG.partitionOf(text, split.partitions()));
      case SLICE ->
          text.startsWith(StreamKeys.POSITIONS)
              ? named(text, records).map(this::ofStream).orElse(NONE)
              : ofStream(text);
      // An import can store anything. The first child keeps what cannot be read.
      case ENTITY -> Stored.read(() -> ofEntities(text, records)).orElse(0);
    };
  }

  private int ofStream(String key) {
    return StreamKeys.ownerOf(key)
        .map(stream ->
            child(Slices.partitionOf(Slices.of(StreamKeys.idOf(stream)), split.partitions())))
        .orElse(ALL);
  }

  private int ofEntities(String key, UnaryOperator<byte[]> records) {
    KeyKind kind = KeyKind.of(key).orElse(null);
    // No node builds such a key, but the replicas of all releases must agree on it.
    if (kind == null) return ALL;
    String rest = kind.rest(key);
    return switch (kind) {
      case RECORD -> hashed(rest);
      case RECEIPT -> ofReceipt(rest.substring(0, rest.indexOf('\1')));
      case TIMER ->
          hashed(
              new EntityId(rest.substring(0, rest.indexOf('/')), rest.split("\1", -1)[1])
                  .toString());
      case INDEX_ENTRY ->
          named(key, records).map(KeyKind.RECORD::rest).map(this::hashed).orElse(NONE);
      case EVENT -> ofEvent(key, records);
      case POSITION -> named(key, records).map(event -> ofEvent(event, records)).orElse(NONE);
      case WATERMARK, ATTEMPTS -> NONE;
      case STREAM_VERSION -> ofOwner(key).orElse(ALL);
      case ERASURE -> hashed(EventKeys.erasedBy(key).toString());
      case REQUESTS, ERASED ->
          child(Partitioning.partitionOfHash(IdKeys.hashIn(rest), split.partitions()));
      case LAST_POSITION, INDEX_LIST, INDEX_WALK, PAUSED -> ALL;
      case SUSPENDED, CONSUMER, FEED, HISTORY_START, MIGRATIONS -> ALL;
    };
  }

  /** The receipt of a bundle has no id, and answers for entities of all children. */
  private int ofReceipt(String entity) {
    return entity.indexOf('|') == entity.length() - 1 ? ALL : hashed(entity);
  }

  private Optional<Integer> ofOwner(String key) {
    return EventKeys.ownerOf(key)
        .filter(any -> rule.dividesEvents())
        .map(entity -> hashed(entity.toString()));
  }

  private int ofEvent(String key, UnaryOperator<byte[]> records) {
    Optional<Integer> owner = ofOwner(key);
    if (owner.isPresent()) return owner.get();
    if (key.startsWith(OUTGOING)) return NONE;
    return value(key, records)
        .map(value -> StreamEvent.of(new ScanRange.Item(key, 0, value)))
        .map(event -> hashed(message(event).to().toString()))
        .orElse(NONE);
  }

  private static Message message(StreamEvent event) {
    if (event.stream().equals(EntityKeys.PARKED)) return Parked.decode(event.data()).message();
    return event.stream().startsWith(EntityKeys.CALLS)
        ? Call.decode(event.data()).onFailure()
        : Message.decode(event.data());
  }

  /** Returns the key that is the value of another one. */
  private static Optional<String> named(String key, UnaryOperator<byte[]> records) {
    return value(key, records).map(value -> new String(value, StandardCharsets.UTF_8));
  }

  private static Optional<byte[]> value(String key, UnaryOperator<byte[]> records) {
    return Optional.ofNullable(records.apply(RecordLayout.userKey(key)))
        .map(record -> RecordLayout.versioned(record).value());
  }

  private int hashed(String text) {
    return child(Partitioning.KEY.partitionOf(text, split.partitions()));
  }

  /** The first child keeps a record that an import has put into the wrong partition. */
  private int child(int partition) {
    return Math.max(0, Collections.binarySearch(split.children(), partition));
  }
}
