package folkmoot.gateway.routes.data;

import static folkmoot.gateway.routes.common.Responses.header;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.PekkoStages;
import folkmoot.gateway.SessionTokenSigner;
import folkmoot.gateway.client.Inheritance;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.Backends;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.CutOff;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.EventStream;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.RequestLog;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.StalledClientException;
import folkmoot.gateway.routes.common.Unanswered;
import folkmoot.protocol.Format;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.WatchReply;
import folkmoot.protocol.client.WatchRequest;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.watch.ChangeEvent;
import folkmoot.protocol.watch.WatchId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Changes of a keyspace as they come: GET. The connection's demand is what asks the watch for more,
 * so that a client which does not read is held nothing but one batch.
 */
public final class WatchRoute {
  /** The name of the limit of watches that are open at this node. */
  private static final String LIMIT = "watches";

  private static final Duration GRACE = Duration.ofSeconds(2);

  private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(3);

  /** Longer than any heartbeat. */
  private static final Duration SILENCE = Duration.ofMinutes(2);

  public static final ContentType EVENTS = MediaTypes.TEXT_EVENT_STREAM.toContentType();

  private final ActorSystem<?> system;
  private final GatewaySettings settings;
  private final KeyspaceCache keyspaces;
  private final StoreClient store;
  private final ActorRef<WatchRequest> watches;
  private final Responses responses;
  private final DataAnswers answers;
  private final RequestLog log;
  private final CutOff cutOff;

  public WatchRoute(
      ActorSystem<?> system,
      GatewaySettings settings,
      Backends backends,
      Responses responses,
      DataAnswers answers,
      RequestLog log) {
    this.system = system;
    this.settings = settings;
    this.keyspaces = backends.keyspaces();
    this.store = backends.store();
    this.watches = backends.watches();
    this.responses = responses;
    this.answers = answers;
    this.log = log;
    this.cutOff = new CutOff(store, settings.waits().leaderWait());
  }

  /** The type and the data of the event that tells of a change. */
  public record Shown(String type, JsonWriter data) {}

  /** May replace each reply of a watch. */
  public interface Check {
    CompletionStage<WatchReply> apply(WatchReply reply);
  }

  public CompletionStage<HttpResponse> serve(RequestInfo exchange) throws BadRequest {
    return serve(exchange, "", RaftEvents::ofKey, CompletableFuture::completedFuture);
  }

  /**
   * Follows stored keys that clients know in another form.
   *
   * @param stored what all those keys have before the prefix of the request
   */
  public CompletionStage<HttpResponse> serve(
      RequestInfo exchange, String stored, Function<ChangeEvent, Shown> shown, Check check)
      throws BadRequest {
    Keyspace keyspace = exchange.keyspace().orElseThrow(WatchRoute::notKnown);
    EventIds ids =
        new EventIds(
            keyspaces.seal().map(SessionTokenSigner::mark).orElseThrow(WatchRoute::notKnown));
    SortedMap<String, SortedSet<String>> groups = new TreeMap<>();
    String prefix = exchange.target().parameters().getOrDefault("prefix", "");
    keyspace.groupsWith(stored + prefix).forEach(group -> groups.put(group.id(), group.nodes()));
    WatchQuery query = WatchQuery.of(exchange, !stored.isEmpty(), groups.keySet(), ids, settings);
    Idempotency.requireNone(exchange);
    exchange.conditions().requireNone();
    exchange.mayForward();
    Optional<WatchId> seen = inherited(query.seen(), groups);
    return ask(
            to -> new WatchRequest.Open(groups, stored + query.prefix(), seen, query.timeout(), to),
            query.timeout())
        .thenCompose(seen.isPresent() ? check::apply : CompletableFuture::completedFuture)
        .thenApply(reply ->
            reply instanceof WatchReply.Opened opened
                // Each watcher's order is that of the log, and it never goes back.
                ? streamed(
                    exchange,
                    opened,
                    new RaftEvents(ids, shown),
                    "sequential",
                    new Told(check, groups.keySet()))
                : refused(exchange, reply, ids));
  }

  private Optional<WatchId> inherited(Optional<WatchId> seen, SortedMap<String, ?> groups)
      throws BadRequest {
    if (seen.isEmpty()) return seen;
    Inheritance inheritance = store.inheritance();
    if (inheritance.isOutdated(groups.firstKey(), seen.get().groups().keySet())
        || inheritance.catalog().heirOf(groups.firstKey()).isPresent())
      throw new BadRequest(503, SplitStage.REFUSAL, "unavailable");
    return Optional.of(inheritance.watchId(seen.get(), groups.keySet()));
  }

  /** Of values that merge: what there is at this node, and from then on what has changed. */
  public CompletionStage<HttpResponse> serveCrdt(RequestInfo exchange) throws BadRequest {
    WatchQuery query = WatchQuery.ofMerging(exchange, settings);
    String group = exchange.keyspace().orElseThrow().groups().get(0).id();
    exchange.mayForward();
    return ask(
            to ->
                new WatchRequest.OpenMerging(
                    group, query.prefix(), query.seen().isPresent(), query.timeout(), to),
            query.timeout())
        .thenApply(reply ->
            reply instanceof WatchReply.Opened opened
                ? streamed(
                    exchange,
                    opened,
                    new CrdtEvents(query.deletions(), keyspaces.has(Format.SAFE_DEFAULTS)),
                    "local",
                    new Told(CompletableFuture::completedFuture, Set.of()))
                : refused(exchange, reply));
  }

  /** A watch that opens when its client was refused already is closed, to free its place. */
  private CompletionStage<WatchReply> ask(
      Function<ActorRef<WatchReply>, WatchRequest> request, Duration timeout) {
    WatchReply silence = new WatchReply.Unavailable(Unanswered.REASON);
    CompletableFuture<WatchReply> first =
        new CompletableFuture<WatchReply>()
            .completeOnTimeout(silence, timeout.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS);
    PekkoStages.<WatchRequest, WatchReply>ask(watches, request::apply, SILENCE, system)
        .whenComplete((reply, failure) -> {
          if (failure != null) first.completeExceptionally(failure);
          else if (!first.complete(reply) && reply instanceof WatchReply.Opened late)
            late.watch().tell(new WatchRequest.Close());
        });
    return Unanswered.orElse(first, () -> silence);
  }

  private static BadRequest notKnown() {
    return new BadRequest(503, "The catalog is not known here yet", "unavailable");
  }

  // ---- the stream

  /**
   * @param level that it is given
   */
  private HttpResponse streamed(
      RequestInfo exchange, WatchReply.Opened opened, EventStream stream, String level, Told told) {
    Source<ByteString, NotUsed> coming =
        Source.unfoldAsync(
            opened.watch(),
            watch ->
                told.isOver
                    ? nothing()
                    : Unanswered.orElse(next(watch, told, stream), Optional::empty));
    Source<ByteString, ?> events =
        Source.single(stream.begin(opened.seen()))
            // A plain concat would ask for the next batch, and so free the room of an unsent one.
            .concatLazy(coming)
            .via(told.connection.flow())
            .watchTermination((started, done) -> {
              PekkoStages.direct(done)
                  .whenComplete((ended, failure) -> {
                    opened.watch().tell(new WatchRequest.Close());
                    log.watched(exchange, told.events, told.millis());
                  });
              return started;
            });
    return responses.streamed(
        exchange,
        HttpEntities.create(EVENTS, events),
        List.of(
            header("X-Served-By", responses.self()),
            header("X-Effective-Consistency", level),
            header("X-Accel-Buffering", "no")));
  }

  /** What one stream has told; touched by its own steps only, one after the other. */
  private static final class Told {
    private final long began = System.nanoTime();
    private final SharedKillSwitch connection = KillSwitches.shared("watch");
    private final Optional<Runnable> disconnect =
        Optional.of(() -> connection.abort(new StalledClientException()));
    private volatile boolean isOver;
    private volatile long events;
    private final Check check;

    /** These must have a leader. */
    private final Set<String> groups;

    private CompletableFuture<Boolean> isCutOff = CompletableFuture.completedFuture(false);
    private long checkedNanos = began;

    Told(Check check, Set<String> groups) {
      this.groups = groups;
      this.check = check;
    }

    long millis() {
      return (System.nanoTime() - began) / 1_000_000;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Only the stream of the watch writes it.
    void more(int count) {
      events = events + count;
    }
  }

  private CompletionStage<Optional<Pair<ActorRef<WatchRequest.OfOne>, ByteString>>> next(
      ActorRef<WatchRequest.OfOne> watch, Told told, EventStream stream) {
    return PekkoStages.<WatchRequest.OfOne, WatchReply>ask(
            watch, to -> new WatchRequest.Next(to, told.disconnect), SILENCE, system)
        .thenCompose(told.check::apply)
        .thenCompose(reply ->
            isCutOff(reply, told)
                .thenApply(isCutOff -> endedIf(isCutOff, written(reply, told, stream), told)))
        .thenApply(text -> Optional.of(Pair.create(watch, text)));
  }

  /** Progress waits for the check, since it says that nothing has changed. Events never wait. */
  private CompletionStage<Boolean> isCutOff(WatchReply reply, Told told) {
    boolean isProgress = reply instanceof WatchReply.Progress;
    if (told.isCutOff.isDone()
        && !told.isCutOff.join()
        && System.nanoTime() - told.checkedNanos >= BETWEEN_CHECKS.toNanos()) {
      told.checkedNanos = System.nanoTime();
      told.isCutOff = cutOff.ofAny(told.groups);
    }
    return isProgress
        ? told.isCutOff
        : CompletableFuture.completedFuture(told.isCutOff.getNow(false));
  }

  private static ByteString endedIf(boolean isCutOff, ByteString text, Told told) {
    if (!isCutOff || told.isOver) return text;
    told.isOver = true;
    return text.concat(
        EventStream.written("", "end", new JsonWriter(30).field("reason", "unavailable")));
  }

  private static <T> CompletionStage<Optional<T>> nothing() {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  private static ByteString written(WatchReply reply, Told told, EventStream stream) {
    return switch (reply) {
      case WatchReply.Events events -> {
        told.more(events.events().size());
        yield stream.told(events);
      }
      case WatchReply.Values values -> {
        told.more(values.keys().size());
        yield stream.told(values);
      }
      case WatchReply.Progress progress -> stream.progress(progress.seen());
      case WatchReply.Ended ended -> {
        told.isOver = true;
        yield stream.end(ended);
      }
      case WatchReply.Opened _, WatchReply.Refused _ ->
          throw new IllegalArgumentException("a reply that no open watch gets: " + reply);
    };
  }

  // ---- refusals, before a stream begins

  private HttpResponse refused(RequestInfo exchange, WatchReply reply, EventIds ids) {
    if (reply instanceof WatchReply.LetGo gone) {
      JsonWriter body =
          Responses.error(
                  "The changes after this id were compacted: scan, and watch from the index of the scan",
                  "compacted")
              .field("oldest", ids.text(gone.rest()));
      return responses.json(exchange, 410, body);
    }
    if (reply instanceof WatchReply.OfAnother)
      return responses.json(exchange, 410, Responses.error(EventIds.OTHER, EventIds.OTHER_CODE));
    if (reply instanceof WatchReply.NotReached)
      return unavailable(
          exchange, "This node has not applied the log up to this id yet", "not_reached");
    return refused(exchange, reply);
  }

  private HttpResponse refused(RequestInfo exchange, WatchReply reply) {
    if (reply instanceof WatchReply.TooMany) return answers.busy(exchange, LIMIT, 1);
    return unavailable(exchange, ((WatchReply.Unavailable) reply).reason(), "unavailable");
  }

  private HttpResponse unavailable(RequestInfo exchange, String error, String code) {
    HttpHeader later = header("Retry-After", "1");
    return responses.json(exchange, 503, Responses.error(error, code), later);
  }
}
