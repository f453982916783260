package folkmoot.gateway.routes.services;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Continuation;
import folkmoot.gateway.routes.common.EventStream;
import folkmoot.gateway.routes.common.Names;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.gateway.services.EventPage;
import folkmoot.gateway.services.LockWatch;
import folkmoot.gateway.services.StreamSubscription;
import folkmoot.protocol.Format;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.stream.SkippedRange;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.stream.SubscriptionRule;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.util.ByteString;

/** Follows one stream, all streams, or a lock. */
record SubscriptionRoute(ServiceEvents events, Counter sentEvents) {
  /** So many positions are read before the answer, so that its status can tell of a trim. */
  private static final int FIRST_POSITIONS = 32;

  CompletionStage<HttpResponse> watchLock(ServiceRequest request, String name) throws BadRequest {
    request.query().allow();
    return events.admit(
        request,
        services ->
            events.respond(
                request,
                ByteString.emptyByteString(),
                new ServiceEvents.Feed<LockWatch.Command, LockWatch.States>(
                    client -> LockWatch.create(client, name),
                    LockWatch.Next::new,
                    new LockWatch.Close(),
                    states -> written(name, states),
                    Optional::empty)));
  }

  private static ByteString written(String name, LockWatch.States states) {
    return states.holders().stream()
        .map(holder -> {
          JsonWriter lock = new JsonWriter(100).field("name", name);
          return holder
              .map(value -> EventStream.written("", "held", LockHolder.decode(value).writeTo(lock)))
              .orElseGet(() -> EventStream.written("", "free", lock));
        })
        .reduce(ByteString::concat)
        .orElseGet(() -> EventStream.written("", "progress", new JsonWriter(2)));
  }

  /**
   * @param stream empty for all streams
   */
  CompletionStage<HttpResponse> serve(ServiceRequest request, Optional<String> stream)
      throws BadRequest {
    if (request.streamsGroup().isPresent())
      request.query().allow("from", "types", "follow", "gaps");
    else if (stream.isPresent()) request.query().allow("from", "consumer", "types", "gaps");
    else request.query().allow("from", "consumer", "types", "gaps", "since");
    return serve(request, stream, StreamFilter.NONE, 0);
  }

  /** Follows a partition of a keyspace of streams. */
  CompletionStage<HttpResponse> servePartition(
      ServiceRequest request, StreamFilter filter, long inherited) throws BadRequest {
    request
        .query()
        .allow(
            "from",
            "types",
            "follow",
            "partition",
            "prefix",
            "slices",
            "tag",
            "changes",
            "gaps",
            "since");
    return serve(request, Optional.empty(), filter, inherited);
  }

  private CompletionStage<HttpResponse> serve(
      ServiceRequest request, Optional<String> stream, StreamFilter filter, long inherited)
      throws BadRequest {
    ServiceQuery query = request.query();
    Optional<String> consumer = consumer(query);
    Optional<String> lastId = request.info().lastEventId();
    if (lastId.isPresent() && !lastId.get().matches("[0-9]{1,18}"))
      throw BadRequest.bad(
          "Last-Event-ID must be the id of an event of this subscription", "invalid_last_event_id");
    long after = lastId.map(Long::parseLong).orElse(query.after());
    boolean refusesAnyGap =
        stream.isPresent() || ((after > 0 || consumer.isPresent()) && insistsWithoutMarks(request));
    RefusedGaps refused =
        RefusedGaps.of(query, refusesAnyGap ? RefusedGaps.ANY : RefusedGaps.TRIMS);
    EventSelection selection =
        new EventSelection(
            new EventSelection.Wish(
                stream, types(query), filter, query.flag("follow", true), refused),
            inherited,
            sentEvents);
    return events.admit(
        request,
        services ->
            consumer.isEmpty() || lastId.isPresent()
                ? begin(request, selection, after, lastId.isPresent())
                : request.read(
                    StreamKeys.consumer(consumer.get()),
                    ReadLevel.STRONG,
                    found ->
                        new FollowedStream(request, consumer.get(), number(found), stream)
                            .check(position -> begin(request, selection, position, true))));
  }

  /** Below format 21 a trim leaves no mark, so {@code gaps=refuse} must refuse each gap. */
  private static boolean insistsWithoutMarks(ServiceRequest request) {
    return request.query().text("gaps").isPresent()
        && !request.shared().behind().keyspaces().has(Format.SAFE_DEFAULTS);
  }

  private static long number(Optional<ClientReply.Found> counter) {
    return counter.map(stored -> Counters.decode(stored.value())).orElse(0L);
  }

  /**
   * Compares the start with the end of the stream. Only a start beyond this node's copy needs the
   * leader.
   *
   * @param wasSeen the client claims to have seen that event, and does not merely wait for it
   */
  private CompletionStage<HttpResponse> begin(
      ServiceRequest request, EventSelection selection, long after, boolean wasSeen)
      throws BadRequest {
    String counter =
        selection.wish().stream().map(StreamKeys::version).orElse(StreamKeys.LAST_POSITION);
    Continuation<Optional<ClientReply.Found>> withLatest =
        latest -> beginNearEnd(request, selection, after, wasSeen, latest);
    if (!selection.wish().follows()) return request.read(counter, ReadLevel.STRONG, withLatest);
    return request.read(
        counter,
        ReadLevel.EVENTUAL,
        local ->
            after <= number(local)
                ? beginWithin(request, selection, after, local)
                : request.read(counter, ReadLevel.STRONG, withLatest));
  }

  private CompletionStage<HttpResponse> beginNearEnd(
      ServiceRequest request,
      EventSelection selection,
      long after,
      boolean wasSeen,
      Optional<ClientReply.Found> counter)
      throws BadRequest {
    long last = number(counter);
    if (after <= last) return beginWithin(request, selection, after, counter);
    return wasSeen ? ahead(request, after, last) : refuseGap(request, selection, after, counter);
  }

  /** Refuses the position of a lost event. The state that has the counter also has its ranges. */
  private CompletionStage<HttpResponse> beginWithin(
      ServiceRequest request,
      EventSelection selection,
      long after,
      Optional<ClientReply.Found> counter)
      throws BadRequest {
    if (selection.wish().stream().isPresent() || number(counter) <= SkippedRange.MIN_LENGTH)
      return refuseGap(request, selection, after, counter);
    long index = counter.orElseThrow().seen().index();
    return request.read(
        new Operation.Scan(SkippedRange.after(after), ReadLevel.EVENTUAL).notBefore(index),
        ClientReply.Page.class,
        page -> {
          Optional<SkippedRange> lost =
              page.orElseThrow().items().stream()
                  .map(SkippedRange::of)
                  .filter(range -> range.isLost(after))
                  .findFirst();
          return lost.isPresent()
              ? ahead(request, after, lost.get().last())
              : refuseGap(request, selection, after, counter);
        });
  }

  /**
   * Refuses a start behind a trim. A start at the oldest event instead notes which trims were
   * before it.
   */
  private CompletionStage<HttpResponse> refuseGap(
      ServiceRequest request,
      EventSelection selection,
      long after,
      Optional<ClientReply.Found> counter)
      throws BadRequest {
    EventSelection.Wish wish = selection.wish();
    long last = number(counter);
    long index = counter.map(found -> found.seen().index()).orElse(0L);
    long given = request.query().number("since", 0, ServiceQuery.MAX_NUMBER, 0);
    Continuation<Long> begin =
        since ->
            respond(
                request,
                selection,
                new StreamSubscription.Start(after, index, wish.follows(), since),
                last);
    boolean isAtOldest = after == 0 && given == 0;
    if (after >= last
        || wish.refused() == RefusedGaps.NONE
        || (isAtOldest && wish.stream().isPresent())) return begin.apply(given);
    ScanRange range =
        isAtOldest
            ? new ScanRange(StreamKeys.MARKS, Optional.empty(), 1, 1)
            : EventPage.after(
                wish.stream(), after, wish.stream().isPresent() ? 1 : FIRST_POSITIONS);
    return request.read(
        new Operation.Scan(range, ReadLevel.EVENTUAL).notBefore(index),
        ClientReply.Page.class,
        found -> {
          ClientReply.Page page = found.orElseThrow();
          if (isAtOldest) return begin.apply(page.items().isEmpty() ? 0 : page.index());
          OptionalLong oldest =
              selection.oldest(EventPage.of(wish.stream(), page, given), after, last);
          return oldest.isPresent()
              ? request.answer(410, RefusedGaps.refusal(oldest.getAsLong()))
              : begin.apply(given);
        });
  }

  private static CompletionStage<HttpResponse> ahead(
      ServiceRequest request, long after, long last) {
    String error =
        "The subscription is ahead of the stream: it begins after "
            + after
            + ", and the last event before that is "
            + last
            + ". Reset the consumer, or begin with from";
    return request.answer(409, Responses.error(error, "ahead_of_stream").field("last", last));
  }

  private static SortedSet<String> types(ServiceQuery query) throws BadRequest {
    SortedSet<String> types = new TreeSet<>();
    for (String type :
        query.text("types").map(list -> List.of(list.split(",", -1))).orElse(List.of()))
      types.add(Names.require(type, Names.MAX_BYTES, "Each of the types", "invalid_parameter"));
    return types;
  }

  private static Optional<String> consumer(ServiceQuery query) throws BadRequest {
    Optional<String> name = query.text("consumer");
    if (name.isEmpty()) return name;
    if (query.text("from").isPresent())
      throw BadRequest.bad(
          "Both from and consumer say where to begin: send one of them", "invalid_parameter");
    return Optional.of(Names.require(name.get(), Names.MAX_BYTES, "A name", "invalid_name"));
  }

  private CompletionStage<HttpResponse> respond(
      ServiceRequest request, EventSelection selection, StreamSubscription.Start start, long last) {
    return events.respond(
        request,
        selection.begin(start.after(), last, start.since()),
        new ServiceEvents.Feed<StreamSubscription.Command, StreamSubscription.Batch>(
            client ->
                StreamSubscription.create(
                    client, SubscriptionRule.STANDARD, selection.wish().stream(), start),
            StreamSubscription.Next::new,
            new StreamSubscription.Close(),
            selection::written,
            selection::reasonToEnd));
  }
}
