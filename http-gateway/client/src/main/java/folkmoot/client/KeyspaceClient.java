package folkmoot.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.type.TypeReference;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.Repeat;
import folkmoot.client.transport.Response;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityRef;
import folkmoot.entity.EntityType;
import folkmoot.workflow.RunInfo;
import folkmoot.workflow.ScheduleInfo;
import folkmoot.workflow.WorkflowRef;
import folkmoot.workflow.WorkflowType;
import folkmoot.workflow.run.Run;
import folkmoot.workflow.run.Schedule;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Calls one keyspace. A call that its strategy does not have fails with {@code not_offered}.
 *
 * <p>Each read takes the type of its values as a class, or as a {@link TypeReference} for a type
 * such as {@code List<User>}. It fails with {@code invalid_value} if a value does not fit.
 *
 * <p>A publisher begins anew for each subscriber, and reads no faster than that one asks.
 */
public final class KeyspaceClient {
  private static final int PAGE_KEYS = 1000;
  private static final String DESCENDING = "d.";
  private static final Set<String> CHANGES =
      Set.of("put", "delete", "expire", "progress", "value", "present");

  private final Calls calls;
  private final String name;

  KeyspaceClient(Calls calls, String name) {
    this.calls = calls;
    this.name = Objects.requireNonNull(name, "name");
  }

  public String name() {
    return name;
  }

  private String path() {
    return "/v1/keyspaces/" + Text.escaped(name);
  }

  private Call ofKey(String method, String key, String suffix, String body) {
    return Call.of(
        method, path() + "/keys/" + Text.escaped(key) + suffix, body, place(Optional.of(key)));
  }

  private Optional<Call.Place> place(Optional<String> key) {
    return Optional.of(new Call.Place(name, key));
  }

  /**
   * Reads a key: linearizably in a Raft or PBFT keyspace, and else at the level of the keyspace. It
   * fails with {@code conflict} if the key has {@link #siblings}.
   */
  public <T> CompletableFuture<Optional<Versioned<T>>> get(String key, Class<T> type) {
    return get(key, ValueType.of(type));
  }

  public <T> CompletableFuture<Optional<Versioned<T>>> get(String key, TypeReference<T> type) {
    return get(key, ValueType.of(type));
  }

  public <T> CompletableFuture<Optional<Versioned<T>>> get(
      String key, Class<T> type, Consistency level) {
    return get(calls, () -> level.addTo(ofKey("GET", key, "", "")), ValueType.of(type));
  }

  public <T> CompletableFuture<Optional<Versioned<T>>> get(
      String key, TypeReference<T> type, Consistency level) {
    return get(calls, () -> level.addTo(ofKey("GET", key, "", "")), ValueType.of(type));
  }

  private <T> CompletableFuture<Optional<Versioned<T>>> get(String key, ValueType<T> type) {
    return calls.bundled(
        name,
        () -> new Bundle.Item(Bundle.Verb.GET, key, Bundle.Item.NO_VALUE, Bundle.Item.ALWAYS, 0),
        new BundledCall.Form<>(
            found ->
                found.status() == 200
                    ? Optional.of(calls.values().versioned(key, found, type))
                    : Optional.empty(),
            (alone, item) -> get(alone, () -> ofKey("GET", key, "", ""), type)));
  }

  private static <T> CompletableFuture<Optional<Versioned<T>>> get(
      Calls calls, Supplier<Call> call, ValueType<T> type) {
    return calls.find(call, found -> onlyValue(calls, found, type));
  }

  private static <T> Versioned<T> onlyValue(Calls calls, Fields item, ValueType<T> type) {
    if (item.has("siblings"))
      throw FolkmootException.refused(
              "conflict", "It has several values: read them with siblings()", null)
          .at(item.text("key"), "");
    return calls.values().versioned(item, type);
  }

  /** Sets a key, and returns its version. */
  public CompletableFuture<Long> put(String key, Object value) {
    return put(key, value, WriteOptions.NONE);
  }

  /** Sets a key. If a condition does not hold, it fails with {@code precondition_failed}. */
  public CompletableFuture<Long> put(String key, Object value, WriteOptions options) {
    return calls
        .bundlingIf(options.fitInBundle())
        .bundled(
            name,
            () ->
                new Bundle.Item(
                    Bundle.Verb.PUT,
                    key,
                    calls.values().bytes(value),
                    options.condition(),
                    options.ttlMillis()),
            new BundledCall.Form<>(
                Bundle.Result::number,
                (alone, item) ->
                    alone.ask(
                        () ->
                            options.addTo(
                                ofKey("PUT", key, "", new String(item.value(), UTF_8)),
                                () -> calls.values().withSortedSets(value)),
                        KeyspaceClient::version)));
  }

  static long version(Response written) {
    String tag = written.header("ETag");
    return tag.isEmpty()
        ? Fields.of(written.body()).number("version")
        : Long.parseLong(tag, tag.indexOf('"') + 1, tag.lastIndexOf('"'), 10);
  }

  /** Deletes a key, and returns false if it did not exist. */
  public CompletableFuture<Boolean> delete(String key) {
    return delete(key, WriteOptions.NONE);
  }

  public CompletableFuture<Boolean> delete(String key, WriteOptions options) {
    return calls
        .bundlingIf(options.fitInBundle() && options.ttlMillis() == 0)
        .bundled(
            name,
            () ->
                new Bundle.Item(
                    Bundle.Verb.DELETE, key, Bundle.Item.NO_VALUE, options.condition(), 0),
            new BundledCall.Form<>(
                deleted -> deleted.status() == 200,
                (alone, item) ->
                    alone.toUser(
                        alone.run(() -> options.addTo(ofKey("DELETE", key, "", ""))),
                        Response::isOk)));
  }

  /** Adds to a whole number, which begins at 0, and returns the sum. */
  public CompletableFuture<Long> increment(String key, long by) {
    return increment(key, by, WriteOptions.NONE);
  }

  /**
   * Does the same with options, such as an {@linkplain WriteOptions#idempotencyKey idempotency
   * key}.
   */
  public CompletableFuture<Long> increment(String key, long by, WriteOptions options) {
    return calls
        .bundlingIf(options.isEmpty())
        .bundled(
            name,
            () ->
                new Bundle.Item(
                    Bundle.Verb.INCREMENT, key, Bundle.Item.NO_VALUE, Bundle.Item.ALWAYS, by),
            new BundledCall.Form<>(
                Bundle.Result::number,
                (alone, item) ->
                    alone.ask(
                        () ->
                            options.addTo(ofKey("POST", key, "/increment", "{\"by\":" + by + "}")),
                        response -> Fields.of(response.body()).requiredNumber("value"))));
  }

  /** Runs a transaction. In a Raft keyspace its keys may be in any partitions. */
  public CompletableFuture<TxnResult> transact(Txn txn) {
    return transact(txn, WriteOptions.NONE);
  }

  /**
   * Does the same with options, such as an {@linkplain WriteOptions#idempotencyKey idempotency
   * key}.
   */
  public CompletableFuture<TxnResult> transact(Txn txn, WriteOptions options) {
    // An idempotency key would make the nodes store all that it reads.
    Repeat repeat = txn.mayWrite() || options.hasIdempotencyKey() ? Repeat.WITH_KEY : Repeat.READ;
    return calls.ask(
        () ->
            options
                .addTo(
                    Call.of(
                        "POST",
                        path() + "/txn",
                        txn.body(calls.values()::write),
                        place(txn.anyKey())),
                    () -> txn.body(calls.values()::withSortedSets))
                .repeated(repeat),
        response -> new TxnResult(Fields.of(response.body()), calls.values()));
  }

  /** Publishes the keys with a prefix, in the order of their bytes. */
  public <T> Flow.Publisher<Versioned<T>> scan(String prefix, Class<T> type) {
    return scan(Range.prefix(prefix), type);
  }

  public <T> Flow.Publisher<Versioned<T>> scan(String prefix, TypeReference<T> type) {
    return scan(Range.prefix(prefix), type);
  }

  /**
   * Publishes a range. Each page of 1000 keys is one state, so a key that is written meanwhile may
   * be missing. It fails with {@code conflict} at a key that has {@link #siblings}.
   */
  public <T> Flow.Publisher<Versioned<T>> scan(Range range, Class<T> type) {
    return scan(range, ValueType.of(type), call -> call);
  }

  public <T> Flow.Publisher<Versioned<T>> scan(Range range, TypeReference<T> type) {
    return scan(range, ValueType.of(type), call -> call);
  }

  public <T> Flow.Publisher<Versioned<T>> scan(Range range, Class<T> type, Consistency level) {
    return scan(range, ValueType.of(type), level::addTo);
  }

  public <T> Flow.Publisher<Versioned<T>> scan(
      Range range, TypeReference<T> type, Consistency level) {
    return scan(range, ValueType.of(type), level::addTo);
  }

  private <T> Flow.Publisher<Versioned<T>> scan(
      Range range, ValueType<T> type, UnaryOperator<Call> level) {
    Supplier<Call> first =
        () -> level.apply(range.addToScan(ofRange("GET"))).withParameter("limit", PAGE_KEYS);
    return calls.publish(() -> pages(first, "items"), item -> onlyValue(calls, item, type));
  }

  /**
   * Reads one page of a range.
   *
   * @param limit from 1 to 1000, or to {@code gateway.scan-max-keys} of the nodes
   * @param cursor of the previous page, or null for the first one
   */
  public <T> CompletableFuture<VersionedPage<T>> scanPage(
      Range range, Class<T> type, int limit, String cursor) {
    return scanPage(range, ValueType.of(type), limit, cursor);
  }

  public <T> CompletableFuture<VersionedPage<T>> scanPage(
      Range range, TypeReference<T> type, int limit, String cursor) {
    return scanPage(range, ValueType.of(type), limit, cursor);
  }

  /** The cursor of a node does not say in which direction it was made, so the client marks it. */
  private <T> CompletableFuture<VersionedPage<T>> scanPage(
      Range range, ValueType<T> type, int limit, String cursor) {
    String given = cursor == null ? "" : cursor;
    boolean isMarked = given.startsWith(DESCENDING);
    Supplier<Call> first =
        () -> {
          if (!given.isEmpty() && isMarked != range.isReverse())
            throw new FolkmootException(
                400,
                "invalid_cursor",
                "The cursor is one for the other direction",
                FolkmootException.Outcome.NOT_APPLIED,
                null);
          return range.addToScan(ofRange("GET"));
        };
    return new PageRead(calls, first, limit, page -> page.objects("items"))
        .read(
            isMarked ? given.substring(DESCENDING.length()) : given,
            item -> onlyValue(calls, item, type),
            next -> range.isReverse() ? DESCENDING + next : next);
  }

  private Pages<Fields> pages(Supplier<Call> first, String field) {
    return calls.pages(first, field, page -> following(first, page));
  }

  private static Optional<Call> following(Supplier<Call> first, Fields page) {
    return Optional.of(page.text("cursor"))
        .filter(cursor -> !cursor.isEmpty())
        .map(cursor -> first.get().withParameter("cursor", Text.escaped(cursor)));
  }

  /**
   * Deletes a range, and returns how many keys it had. That is not atomic: a failure after the
   * first keys has the outcome {@code UNKNOWN}.
   */
  public CompletableFuture<Long> deleteAll(Range range) {
    return calls.deleteAll(() -> range.addTo(ofRange("DELETE")));
  }

  private Call ofRange(String method) {
    return Call.of(method, path() + "/keys", "", place(Optional.empty()));
  }

  /**
   * Publishes the changes of the keys with a prefix, each once and in the order of its partition.
   * The first has the kind {@code PROGRESS}, and says that the watch has begun.
   */
  public <T> Flow.Publisher<Change<T>> watch(String prefix, Class<T> type) {
    return watch(prefix, ValueType.of(type), Optional.empty());
  }

  public <T> Flow.Publisher<Change<T>> watch(String prefix, TypeReference<T> type) {
    return watch(prefix, ValueType.of(type), Optional.empty());
  }

  /**
   * Publishes the changes after that with this {@link Change#id}. It fails with {@code compacted}
   * if they are gone.
   */
  public <T> Flow.Publisher<Change<T>> watch(String prefix, Class<T> type, String afterId) {
    return watch(prefix, ValueType.of(type), Optional.of(afterId));
  }

  public <T> Flow.Publisher<Change<T>> watch(String prefix, TypeReference<T> type, String afterId) {
    return watch(prefix, ValueType.of(type), Optional.of(afterId));
  }

  private <T> Flow.Publisher<Change<T>> watch(
      String prefix, ValueType<T> type, Optional<String> after) {
    return calls.publish(
        () -> calls.feed(path() + "/watch?prefix=" + Text.escaped(prefix), after, CHANGES),
        event -> change(event, type));
  }

  private <T> Change<T> change(EventFeed.Event event, ValueType<T> type) {
    Change.Kind kind =
        switch (event.type()) {
          case "put", "value" -> Change.Kind.PUT;
          case "delete" -> Change.Kind.DELETE;
          case "expire" -> Change.Kind.EXPIRE;
          default -> Change.Kind.PROGRESS;
        };
    Fields data = Fields.of(event.data());
    T value = kind == Change.Kind.PUT ? calls.values().valueOf(data, event.id(), type) : null;
    return new Change<>(kind, data.text("key"), value, data.number("version"), event.id());
  }

  /** Reads all values of a key in a quorum keyspace, with the context that replaces them. */
  public <T> CompletableFuture<Siblings<T>> siblings(String key, Class<T> type) {
    return siblings(() -> ofKey("GET", key, "", ""), ValueType.of(type));
  }

  public <T> CompletableFuture<Siblings<T>> siblings(String key, TypeReference<T> type) {
    return siblings(() -> ofKey("GET", key, "", ""), ValueType.of(type));
  }

  public <T> CompletableFuture<Siblings<T>> siblings(String key, Class<T> type, Consistency level) {
    return siblings(() -> level.addTo(ofKey("GET", key, "", "")), ValueType.of(type));
  }

  public <T> CompletableFuture<Siblings<T>> siblings(
      String key, TypeReference<T> type, Consistency level) {
    return siblings(() -> level.addTo(ofKey("GET", key, "", "")), ValueType.of(type));
  }

  private <T> CompletableFuture<Siblings<T>> siblings(Supplier<Call> call, ValueType<T> type) {
    return calls.toUser(
        calls.run(call),
        response -> {
          Fields found = Fields.of(response.body());
          List<String> values =
              found.has("siblings")
                  ? Fields.elements(found.json("siblings"))
                  : response.isOk() ? List.of(found.json("value")) : List.of();
          return new Siblings<>(
              values.stream()
                  .map(value -> calls.values().read(value, type, found.text("key"), ""))
                  .toList(),
              response.header("X-Causal-Context"));
        });
  }

  /**
   * Returns the calls of a stream in a keyspace of streams. The streams of {@code default} are
   * those of {@code /v1/streams}, with the rights of the keyspace {@code _services}.
   */
  public EventStream stream(String id) {
    return name.equals("default")
        ? new EventStream(calls, () -> "/v1/streams/" + Text.escaped(id), Call.SERVICES)
        : new EventStream(
            calls, () -> path() + "/streams/" + Text.escaped(id), place(Optional.of(id)));
  }

  /**
   * Publishes the events of a keyspace of streams in the order of their positions, each once.
   *
   * @param afterPosition that of the last event that the subscriber has, or 0. If the partition has
   *     had fewer events, or a restore or a recovery has lost that one, the publisher fails with
   *     {@code ahead_of_stream}. It fails with {@code compacted} if it misses a trimmed event
   */
  public Flow.Publisher<StoredEvent> events(EventFilter filter, long afterPosition) {
    return calls.publish(
        () ->
            calls
                .feed(
                    filter.addTo(path() + "/streams/subscribe"), Optional.empty(), Set.of("event"))
                .after(Long.toString(afterPosition)),
        event -> EventStream.event(Fields.of(event.data()), event.id(), calls.values()));
  }

  /**
   * Returns the position of the last event that a partition of a keyspace of streams has had. After
   * a split it fails with {@code partitions_changed}.
   */
  public CompletableFuture<Long> lastPosition(int partition) {
    return lastPosition(EventFilter.ALL.partition(partition));
  }

  /**
   * Returns the position after which a filter has only events that are yet to come. That is the
   * last position of its partition, whether the filter keeps that event or not.
   */
  public CompletableFuture<Long> lastPosition(EventFilter filter) {
    EventFeed feed =
        calls.feed(
            filter.current().addTo(path() + "/streams/subscribe"),
            Optional.of(Long.toString(EventStream.BEYOND_ALL)),
            Set.of("progress"));
    return calls.toUser(
        feed.first().whenComplete((progress, failure) -> feed.close()),
        progress -> Fields.of(progress.data()).requiredNumber("last"));
  }

  /**
   * Publishes the names of the streams that have had an event, in the order of their bytes.
   *
   * @param after the last name that the subscriber has; empty for none
   */
  public Flow.Publisher<String> streams(String after) {
    return streams(after, call -> call);
  }

  /** Does the same for the streams that have this key. */
  public Flow.Publisher<String> streamsWith(String key, String after) {
    return streams(after, call -> call.withParameter("key", Text.escaped(key)));
  }

  private Flow.Publisher<String> streams(String after, UnaryOperator<Call> selection) {
    Supplier<Call> first =
        () ->
            selection
                .apply(Call.of("GET", path() + "/streams", "", place(Optional.empty())))
                .withParameter("after", Text.escaped(after))
                .withParameter("limit", PAGE_KEYS);
    return calls.publish(() -> pages(first, "streams"), item -> item.text("id"));
  }

  /** Names an entity of a keyspace with {@code "content":"entities"}. It need not be created. */
  public <C, S, R> EntityRef<C, S, R> entity(EntityType<C, S, R> type, String id) {
    return new RemoteEntity<>(calls, name, type, Objects.requireNonNull(id, "id"));
  }

  /**
   * Publishes the entities of a type whose ids have a prefix, in the order of the ids. The key of
   * each is its id. Those without a state are left out.
   */
  public <S> Flow.Publisher<Versioned<S>> entities(EntityType<?, S, ?> type, String idPrefix) {
    return entities(type, call -> call.withParameter("prefix", Text.escaped(idPrefix)));
  }

  /**
   * Publishes the entities whose states have this value in an index of their type. It sees every
   * command that was answered before it began. It fails with {@code index_building} if the index is
   * not complete within the timeout.
   */
  public <S> Flow.Publisher<Versioned<S>> find(
      EntityType<?, S, ?> type, String index, String value) {
    Objects.requireNonNull(index, "index");
    Objects.requireNonNull(value, "value: an index leaves out the states for which it gives null");
    return entities(
        type,
        call ->
            call.withParameter("index", Text.escaped(index))
                .withParameter("value", Text.escaped(value)));
  }

  /**
   * Reads one page of the entities whose values in a {@linkplain EntityType#sortedIndex sorted
   * index} are within a range. They come in the order of their values, and then of their ids. An
   * entity whose value does not change comes exactly once in all pages. It fails with {@code
   * index_building} if the index is not complete within the timeout.
   *
   * @param limit from 1 to 1000, or to {@code gateway.scan-max-keys} of the nodes
   * @param cursor of the previous page, or null for the first one. It must be of the same index and
   *     direction
   */
  public <S> CompletableFuture<VersionedPage<S>> findPage(
      EntityType<?, S, ?> type, String index, Range range, int limit, String cursor) {
    Objects.requireNonNull(index, "index");
    return page(
        type,
        () -> range.addToScan(ofType(type).withParameter("index", Text.escaped(index))),
        limit,
        cursor);
  }

  /** Reads one page of the entities whose ids are within a range, as {@link #findPage} does. */
  public <S> CompletableFuture<VersionedPage<S>> entitiesPage(
      EntityType<?, S, ?> type, Range range, int limit, String cursor) {
    return page(type, () -> range.addToScan(ofType(type)), limit, cursor);
  }

  private <S> CompletableFuture<VersionedPage<S>> page(
      EntityType<?, S, ?> type, Supplier<Call> first, int limit, String cursor) {
    return new PageRead(
            calls, first, limit, page -> EntityValues.checkedPage(type, page).objects("entities"))
        .read(cursor, item -> EntityValues.versioned(type, item, ""), next -> next);
  }

  private Call ofType(EntityType<?, ?, ?> type) {
    return Call.of("GET", path() + "/entities/" + type.name(), "", place(Optional.empty()));
  }

  private <S> Flow.Publisher<Versioned<S>> entities(
      EntityType<?, S, ?> type, UnaryOperator<Call> selection) {
    Supplier<Call> first = () -> selection.apply(ofType(type)).withParameter("limit", PAGE_KEYS);
    return calls.publish(
        () ->
            calls.pages(
                first, "entities", page -> following(first, EntityValues.checkedPage(type, page))),
        item -> EntityValues.versioned(type, item, ""));
  }

  /**
   * Publishes the states of the entities of a type whose ids have a prefix, as {@link
   * #watch(String, Class)} does for keys. Several commands may make one change, and a change may
   * repeat a state.
   */
  public <S> Flow.Publisher<Change<S>> watch(EntityType<?, S, ?> type, String idPrefix) {
    return watch(type, idPrefix, Optional.empty());
  }

  public <S> Flow.Publisher<Change<S>> watch(
      EntityType<?, S, ?> type, String idPrefix, String afterId) {
    return watch(type, idPrefix, Optional.of(afterId));
  }

  private <S> Flow.Publisher<Change<S>> watch(
      EntityType<?, S, ?> type, String idPrefix, Optional<String> after) {
    return calls.publish(
        () ->
            calls.feed(
                RemoteEntity.watchPath(name, type) + "&prefix=" + Text.escaped(idPrefix),
                after,
                CHANGES),
        event -> EntityValues.change(type, event));
  }

  /**
   * Gives a handler the events of a type, at least once and in order for each entity. It returns at
   * once, and creates the consumer in the background, at the oldest event. Of all processes that
   * use one name, only the holder of a lock reads, so the client also needs {@code write} in {@code
   * _services}.
   *
   * @param consumer 1 to 64 letters, digits, {@code _} or {@code -}
   * @param handler gets one page at a time, and may block. If it throws, the events come again, in
   *     smaller pages
   * @return stops the reading, and waits up to 10 s for the running page. The consumer keeps its
   *     position
   * @throws IllegalArgumentException if the name is not allowed
   */
  public AutoCloseable consume(
      EntityType<?, ?, ?> type, String consumer, Consumer<List<EntityEvent>> handler) {
    return consume(type, consumer, handler, ConsumerOptions.DEFAULT);
  }

  /** Does the same with options, such as a time limit for each page. */
  public AutoCloseable consume(
      EntityType<?, ?, ?> type,
      String consumer,
      Consumer<List<EntityEvent>> handler,
      ConsumerOptions options) {
    return new FeedConsumer(calls, name, type, consumer, handler, options).start();
  }

  /** Names a run of a workflow. The keyspace must have the content {@code entities}. */
  public <I, R> WorkflowRef<I, R> workflow(WorkflowType<I, R> type, String id) {
    var run = new RemoteEntity<>(calls, name, type.runs(), Objects.requireNonNull(id, "id"));
    return new RunRef<>(type, id, run, run::askAlone);
  }

  /** Lists the runs of a type that are in a phase, in the order of their ids. */
  public Flow.Publisher<RunInfo> runs(WorkflowType<?, ?> type, RunInfo.Phase phase) {
    return find(type, Run.PHASE_INDEX, Run.indexValue(phase));
  }

  /** Finds the runs whose status has this value in an index, as entities are found. */
  public Flow.Publisher<RunInfo> find(WorkflowType<?, ?> type, String index, String value) {
    return Runs.map(find(type.runs(), index, value), found -> Runs.info(type, found));
  }

  /** Reads one page of a sorted index of the status. The first has the cursor null. */
  public CompletableFuture<VersionedPage<RunInfo>> findPage(
      WorkflowType<?, ?> type, String index, Range range, int limit, String cursor) {
    return findPage(type.runs(), index, range, limit, cursor)
        .thenApply(page -> Runs.infos(type, page));
  }

  /**
   * Replays all open runs of a type with the given code, in this JVM, and changes nothing. Call it
   * before you deploy that code.
   *
   * @return the runs that would be stuck, with their problems
   */
  public CompletableFuture<List<RunInfo>> check(WorkflowType<?, ?> type) {
    List<RunInfo> stuck = new ArrayList<>();
    return Publishers.forEach(
            entities(type.runs(), ""),
            found -> Runs.ifStuck(type, found, Instant.now()).ifPresent(stuck::add))
        .thenApply(_ -> List.copyOf(stuck));
  }

  /**
   * Creates or changes a schedule, which starts a run with the id {@code name-instant} for each due
   * instant. Its runs do not overlap, and missed ones follow in order. An equal second call does
   * nothing. A wrong expression fails with {@code invalid_schedule}.
   *
   * @param cron has five fields: minute, hour, day, month and weekday
   */
  public CompletableFuture<Void> schedule(
      String name, String cron, ZoneId zone, WorkflowType<Instant, ?> type) {
    return Runs.schedule(entity(Schedule.TYPE, name), cron, zone, type);
  }

  /** Ends a schedule, if it exists. A run that it has started goes on. */
  public CompletableFuture<Void> unschedule(String name) {
    return entity(Schedule.TYPE, name).ask(new Schedule.RemoveSchedule());
  }

  /** Reads a schedule linearizably. */
  public CompletableFuture<Optional<ScheduleInfo>> scheduleInfo(String name) {
    return entity(Schedule.TYPE, name)
        .state()
        .thenApply(found -> found.flatMap(stored -> stored.info(name)));
  }

  private CrdtKey crdt(String key, String type) {
    return new CrdtKey(
        calls, (method, suffix) -> ofKey(method, key, suffix, ""), type, Consistency.LOCAL);
  }

  /** Returns a {@code pn_counter} of a CRDT keyspace. */
  public Crdt.Counter counter(String key) {
    return new Crdt.Counter(crdt(key, "pn_counter"));
  }

  /** Returns a {@code g_counter}, which refuses to decrement. */
  public Crdt.Counter growOnlyCounter(String key) {
    return new Crdt.Counter(crdt(key, "g_counter"));
  }

  /** Returns a {@code bounded_counter}, which is never below zero. */
  public Crdt.Counter boundedCounter(String key) {
    return new Crdt.Counter(crdt(key, "bounded_counter"));
  }

  /** Returns an {@code or_set}, in which an add wins over a concurrent removal. */
  public <T> Crdt.ValueSet<T> set(String key, Class<T> type) {
    return new Crdt.ValueSet<>(crdt(key, "or_set"), ValueType.of(type));
  }

  public <T> Crdt.ValueSet<T> set(String key, TypeReference<T> type) {
    return new Crdt.ValueSet<>(crdt(key, "or_set"), ValueType.of(type));
  }

  /** Returns a {@code g_set}, which refuses to remove. */
  public <T> Crdt.ValueSet<T> growOnlySet(String key, Class<T> type) {
    return new Crdt.ValueSet<>(crdt(key, "g_set"), ValueType.of(type));
  }

  public <T> Crdt.ValueSet<T> growOnlySet(String key, TypeReference<T> type) {
    return new Crdt.ValueSet<>(crdt(key, "g_set"), ValueType.of(type));
  }

  /** Returns an {@code or_map}. */
  public <T> Crdt.FieldMap<T> map(String key, Class<T> type) {
    return new Crdt.FieldMap<>(crdt(key, "or_map"), ValueType.of(type));
  }

  public <T> Crdt.FieldMap<T> map(String key, TypeReference<T> type) {
    return new Crdt.FieldMap<>(crdt(key, "or_map"), ValueType.of(type));
  }

  /** Returns an {@code lww_register}, in which the latest write wins. */
  public <T> Crdt.Register<T> register(String key, Class<T> type) {
    return new Crdt.Register<>(crdt(key, "lww_register"), ValueType.of(type));
  }

  public <T> Crdt.Register<T> register(String key, TypeReference<T> type) {
    return new Crdt.Register<>(crdt(key, "lww_register"), ValueType.of(type));
  }

  /** Returns an {@code mv_register}, which keeps all concurrent writes. */
  public <T> Crdt.MultiRegister<T> multiRegister(String key, Class<T> type) {
    return new Crdt.MultiRegister<>(crdt(key, "mv_register"), ValueType.of(type));
  }

  public <T> Crdt.MultiRegister<T> multiRegister(String key, TypeReference<T> type) {
    return new Crdt.MultiRegister<>(crdt(key, "mv_register"), ValueType.of(type));
  }

  /** Returns a {@code flag}, which stays enabled. */
  public Crdt.Flag flag(String key) {
    return new Crdt.Flag(crdt(key, "flag"));
  }

  /** Returns a {@code text}, which several authors edit at once. */
  public Crdt.SharedText text(String key) {
    return new Crdt.SharedText(crdt(key, "text"));
  }
}
