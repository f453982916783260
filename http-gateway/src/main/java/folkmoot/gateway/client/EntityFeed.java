package folkmoot.gateway.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import folkmoot.gateway.Answer;
import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.ScanRange.Item;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.entity.StoredEvent;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Reads the events of a type of entities, and keeps the positions of their consumers. Each call
 * ends with its callback or with {@code onFailure}, as those of {@link StoreClient} do.
 */
public record EntityFeed(
    FeedRule rule,
    StoreClient store,
    Keyspace keyspace,
    String type,
    RequestOptions options,
    Consumer<Answer> onFailure) {
  /** The code of the refusal for a consumer that a partition lacks. */
  public static final String NO_CONSUMER = "consumer_not_found";

  /** The most entries that one read may ask for. */
  public static final int MAX_LIMIT = 10_000;

  private static final int PAGE_BYTES = 1 << 20;
  private static final String RESTORING = "The keyspace is being restored";

  /**
   * Holds an event with its entry in the stream of its entity, and the version of that entry's key.
   */
  public record Event(String entityId, StreamEvent entry, StoredEvent content, long version) {}

  /** A page of a feed may be empty although more follows. */
  public record Page(List<Event> events, boolean more) {}

  /**
   * Says to which position a consumer advances once it has processed a page.
   *
   * @param key of the consumer, which names its type
   * @param restoreVersion that of {@link EntityKeys#PAUSED}
   * @param positionVersion that of the key of the position, or 0 if the consumer stays where it is
   */
  public record Token(
      String group,
      String key,
      long keyVersion,
      long restoreVersion,
      long position,
      long positionVersion) {
    public boolean advances() {
      return positionVersion > 0;
    }

    public String text() {
      ByteWriter into = new ByteWriter().text(group).text(key).number(keyVersion);
      into.number(restoreVersion).number(position).number(positionVersion);
      return Base64.getUrlEncoder().withoutPadding().encodeToString(into.toBytes());
    }

    public static Optional<Token> parse(String text) {
      return Stored.read(() -> ByteReader.readAll(Base64.getUrlDecoder().decode(text), Token::read))
          .filter(token -> token.keyVersion > 0);
    }

    private static Token read(ByteReader from) {
      return new Token(
          from.text(), from.text(), from.number(), from.number(), from.number(), from.number());
    }
  }

  /** Holds a scan, and those of its events that are of this type and not erased. */
  private record Scanned(ClientReply.Page page, List<Event> events) {}

  /** Creates a consumer in each partition that lacks it. */
  public void create(String consumer, Runnable then) {
    all().write((calls, done) -> create(calls, keyOf(consumer), done), any -> then.run());
  }

  /** It reads the count of creations before the consumers, so that it misses none of them. */
  private void create(PartitionCalls calls, String key, Consumer<Boolean> then) {
    BiConsumer<Item, List<Item>> onRead =
        (feed, others) -> {
          if (others.stream().anyMatch(other -> other.key().equals(key))) then.accept(false);
          else if (others.size() < EntityLimits.CONSUMERS)
            count(
                calls,
                feed,
                count -> add(calls, key, count, EntityLimits.CONSUMERS - others.size(), then));
          else
            calls.refuse(
                "too_many_consumers",
                "A type has at most " + EntityLimits.CONSUMERS + " consumers: delete one first");
        };
    calls.read(
        EventKeys.feed(type), feed -> consumers(calls, others -> onRead.accept(feed, others)));
  }

  /** A count begins at 1, so that a creation notices if an older node has set it to 0. */
  private static void count(PartitionCalls calls, Item feed, LongConsumer then) {
    long count = Counters.decode(feed.value());
    if (count > 0) then.accept(count);
    else
      calls.write(
          List.of(unchanged(feed.key(), feed.version()), EntityKeys.notPaused()),
          List.of(new Step.Put(feed.key(), Counters.encode(1))),
          any -> then.accept(1));
  }

  /**
   * Creations do not conflict while there is room for all of them. One that has read the count 11
   * and 60 consumers of 64 succeeds as long as the count is below 15.
   */
  private void add(PartitionCalls calls, String key, long count, int room, Consumer<Boolean> then) {
    String feed = EventKeys.feed(type);
    List<Comparison> conditions =
        List.of(
            unchanged(key, 0),
            Comparison.ofValue(feed, Comparison.Relation.GE, Counters.encode(count)),
            Comparison.ofValue(feed, Comparison.Relation.LT, Counters.encode(count + room)));
    write(
        calls,
        conditions,
        rule.creation(type, key),
        isDone -> {
          if (isDone) then.accept(true);
          else create(calls, key, then);
        });
  }

  /** Tells {@code then} whether any partition had the consumer. */
  public void delete(String consumer, Consumer<Boolean> then) {
    String key = keyOf(consumer);
    List<Comparison> exists = List.of(Comparison.of(key, Comparison.Relation.EXISTS));
    all()
        .write(
            (calls, done) -> write(calls, exists, List.of(new Step.Delete(key)), done),
            found -> then.accept(found.contains(true)));
  }

  /** Moves a consumer before the oldest event, or behind the newest one. Its tokens then fail. */
  public void reset(String consumer, boolean toNow, Runnable then) {
    all().write((calls, done) -> reset(calls, keyOf(consumer), toNow, done), any -> then.run());
  }

  private void reset(PartitionCalls calls, String key, boolean toNow, Consumer<Boolean> then) {
    Consumer<Boolean> onWritten =
        isDone -> {
          if (isDone) then.accept(true);
          else consumer(calls, key, own -> reset(calls, key, toNow, then));
        };
    List<Comparison> exists = List.of(Comparison.of(key, Comparison.Relation.EXISTS));
    if (!toNow) write(calls, exists, rule.creation(type, key), onWritten);
    else
      calls.read(
          StreamKeys.LAST_POSITION,
          last -> {
            byte[] position = Counters.encode(Counters.decode(last.value()));
            write(calls, exists, List.of(new Step.Put(key, position)), onWritten);
          });
  }

  /** Reads the events among the next {@code limit} positions of a partition. */
  public void read(String consumer, int partition, int limit, BiConsumer<Page, Token> then) {
    PartitionCalls calls = calls(keyspace.groups().get(partition));
    BiConsumer<Item, Item> onRead =
        (mark, own) ->
            scan(
                calls,
                mark,
                positionsAfter(own, limit, PAGE_BYTES),
                found ->
                    then.accept(
                        new Page(found.events, found.page.more()), token(calls, own, mark, found)));
    unlessRestoring(
        calls, mark -> consumer(calls, keyOf(consumer), own -> onRead.accept(mark, own)));
  }

  /**
   * A token fails once its position is deleted, so it names the entry that lasts longest: an event
   * that waits for this consumer, or else any event. It names a message only to get past a full
   * page of them.
   */
  private static Token token(PartitionCalls calls, Item own, Item mark, Scanned found) {
    List<Item> positions = found.page.items().stream().filter(EntityFeed::isPosition).toList();
    Optional<Item> end =
        last(found.events, any -> true)
            .map(event -> StreamKeys.position(event.entry.position()))
            .flatMap(key -> last(positions, item -> item.key().equals(key)))
            .or(() ->
                last(
                    positions,
                    item -> EventKeys.ownerOf(new String(item.value(), UTF_8)).isPresent()))
            .or(() -> last(positions, any -> found.page.more()));
    long position =
        end.flatMap(item -> Stored.read(() -> StreamKeys.numberOf(item.key())))
            .orElse(Counters.decode(own.value()));
    long version = end.map(Item::version).orElse(0L);
    return new Token(calls.group(), own.key(), own.version(), mark.version(), position, version);
  }

  /** Stores the position of a token. {@code then} gets false if the consumer must read again. */
  public void advance(Token token, Consumer<Boolean> then) {
    Optional<Keyspace.Group> group =
        last(keyspace.groups(), each -> rule.isOfGroup(token, each.id()));
    PartitionCalls calls = calls(group.orElse(keyspace.groups().get(0)));
    Consumer<Boolean> onWritten =
        isDone -> {
          if (isDone) then.accept(true);
          else consumer(calls, token.key, own -> then.accept(false));
        };
    Step put = new Step.Put(token.key, Counters.encode(token.position));
    List<Step> steps = token.advances() ? List.of(put) : List.of();
    if (group.isEmpty()) onWritten.accept(false);
    else write(calls, rule.requiresSameFeed(token), steps, onWritten);
  }

  /** Reads the events of one entity that follow a number. If more follow, the page is not empty. */
  public void events(String id, long after, int limit, Consumer<Page> then) {
    EntityId entity = new EntityId(type, id);
    PartitionCalls calls = calls(keyspace.groupOf(entity.toString()));
    String prefix = StreamKeys.events(EventKeys.stream(entity));
    events(calls, StreamKeys.after(prefix, after, limit, PAGE_BYTES), limit, then);
  }

  /** Reads the number of the last event that an entity has had, which is 0 without any. */
  public void lastNumber(String id, LongConsumer then) {
    EntityId entity = new EntityId(type, id);
    calls(keyspace.groupOf(entity.toString()))
        .read(
            StreamKeys.version(EventKeys.stream(entity)),
            last -> then.accept(Counters.decode(last.value())));
  }

  private void events(PartitionCalls calls, ScanRange range, int limit, Consumer<Page> then) {
    Consumer<Scanned> onScanned =
        found -> {
          boolean more = found.page.more() || found.events.size() > limit;
          Optional<String> end = last(found.page.items(), any -> true).map(Item::key);
          if (more && found.events.isEmpty())
            events(calls, new ScanRange(range.prefix(), end, MAX_LIMIT, PAGE_BYTES), limit, then);
          else then.accept(new Page(found.events.stream().limit(limit).toList(), more));
        };
    unlessRestoring(calls, mark -> scan(calls, mark, range, onScanned));
  }

  /**
   * Finds the age of the oldest unread event of each consumer in milliseconds, or 0, by its name.
   */
  public void lags(long nowMillis, Consumer<SortedMap<String, Long>> then) {
    SortedMap<String, Long> lags = new TreeMap<>();
    BiConsumer<Item, ClientReply.Page> note =
        (own, unread) -> {
          long lag =
              oldest(unread).map(entry -> Math.max(1, nowMillis - entry.atMillis())).orElse(0L);
          lags.merge(own.key().substring(keyOf("").length()), lag, Math::max);
        };
    all()
        .<Boolean>read(
            (calls, done) -> consumers(calls, all -> peek(calls, byPosition(all), note, done)),
            any -> then.accept(lags));
  }

  private static Iterator<List<Item>> byPosition(List<Item> consumers) {
    return consumers.stream()
        .collect(groupingBy(own -> Counters.decode(own.value()), TreeMap::new, toList()))
        .values()
        .iterator();
  }

  private static void peek(
      PartitionCalls calls,
      Iterator<List<Item>> positions,
      BiConsumer<Item, ClientReply.Page> note,
      Consumer<Boolean> then) {
    if (positions.hasNext()) {
      List<Item> consumers = positions.next();
      Consumer<ClientReply.Page> onPage = page -> consumers.forEach(own -> note.accept(own, page));
      calls.scan(
          positionsAfter(consumers.getFirst(), 256, 64 << 10),
          onPage.andThen(any -> peek(calls, positions, note, then)));
    } else then.accept(true);
  }

  /** If a full page has no event of this type, none that follows is older than its last entry. */
  private Optional<StreamEvent> oldest(ClientReply.Page unread) {
    return unread.items().stream()
        .filter(item -> item.key().startsWith(EventKeys.events(type)))
        .findFirst()
        .or(() -> last(unread.items(), item -> unread.more() && !isPosition(item)))
        .flatMap(item -> Stored.read(() -> StreamEvent.of(item)));
  }

  /** It reads the erasures first, since one that ends after the page has left its events there. */
  private void scan(PartitionCalls calls, Item mark, ScanRange range, Consumer<Scanned> then) {
    Consumer<Scanned> onScanned =
        found ->
            calls.read(
                EntityKeys.PAUSED,
                after -> {
                  if (rule.isWhole(mark, after)) then.accept(found);
                  else calls.unavailable(RESTORING);
                });
    // The erasure of a single entity comes first among those whose ids begin with its id.
    String id = EventKeys.ownerOf(range.prefix()).map(EntityId::id).orElse("");
    calls.scan(
        new ScanRange(
            EventKeys.erasures(type, 0) + id,
            Optional.empty(),
            id.isEmpty() ? MAX_LIMIT : 1,
            PAGE_BYTES),
        erasures -> {
          if (erasures.more() && id.isEmpty())
            calls.unavailable("Too many entities of " + type + " are being erased");
          else calls.scan(range, page -> onScanned.accept(scanned(page, erasures.items(), mark)));
        });
  }

  /** Leaves out unreadable events, which a lying member of a PBFT group may have stored. */
  private Scanned scanned(ClientReply.Page page, List<Item> erasures, Item mark) {
    Map<String, Long> erased = new TreeMap<>();
    // A restore may have written the events after the key of their erasure.
    for (Item each : erasures)
      erased.put(EventKeys.erasedBy(each.key()).id(), Math.max(each.version(), mark.version()));
    String prefix = EventKeys.events(type);
    List<Event> events = new ArrayList<>();
    for (Item item : page.items())
      if (item.key().startsWith(prefix))
        Stored.read(() -> event(item))
            .filter(event -> !rule.isErased(event, erased.getOrDefault(event.entityId, 0L)))
            .ifPresent(events::add);
    return new Scanned(page, events);
  }

  private static Event event(Item item) {
    StreamEvent entry = StreamEvent.of(item);
    String id = EventKeys.entityOf(entry.stream()).orElseThrow(IllegalArgumentException::new).id();
    return new Event(id, entry, StoredEvent.of(entry), item.version());
  }

  private void write(
      PartitionCalls calls, List<Comparison> conditions, List<Step> steps, Consumer<Boolean> then) {
    List<Comparison> all = new ArrayList<>(conditions);
    all.add(EntityKeys.notPaused());
    calls.write(
        all,
        steps,
        isDone -> {
          if (isDone) then.accept(true);
          else unlessRestoring(calls, mark -> then.accept(false));
        });
  }

  private void unlessRestoring(PartitionCalls calls, Consumer<Item> then) {
    calls.read(
        EntityKeys.PAUSED,
        mark -> {
          if (rule.isWhole(mark, mark)) then.accept(mark);
          else calls.unavailable(RESTORING);
        });
  }

  private void consumer(PartitionCalls calls, String key, Consumer<Item> then) {
    calls.read(
        key,
        own -> {
          if (own.version() > 0) then.accept(own);
          else
            calls.refuse(
                NO_CONSUMER,
                type + " has no such consumer: it begins when it first runs, or with a PUT");
        });
  }

  private void consumers(PartitionCalls calls, Consumer<List<Item>> then) {
    calls.scan(EventKeys.consumerScan(type), page -> then.accept(page.items()));
  }

  private static ScanRange positionsAfter(Item consumer, int limit, int bytes) {
    return StreamKeys.after(StreamKeys.POSITIONS, Counters.decode(consumer.value()), limit, bytes)
        .within(ScanRange.Bounds.NONE.with(ScanRange.Content.VALUES_AND_TARGETS));
  }

  private static boolean isPosition(Item item) {
    return item.key().startsWith(StreamKeys.POSITIONS);
  }

  private static <T> Optional<T> last(List<T> items, Predicate<T> isWanted) {
    return items.stream().filter(isWanted).reduce((earlier, later) -> later);
  }

  static Comparison unchanged(String key, long version) {
    return Comparison.ofVersion(key, Comparison.Relation.EQ, version);
  }

  public String keyOf(String consumer) {
    return EventKeys.consumers(type) + consumer;
  }

  private PartitionCalls calls(Keyspace.Group group) {
    return new PartitionCalls(store, group.id(), options, onFailure);
  }

  private PartitionCalls.All all() {
    return new PartitionCalls.All(store, keyspace, options, onFailure);
  }
}
