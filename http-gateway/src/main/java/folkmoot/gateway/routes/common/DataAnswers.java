package folkmoot.gateway.routes.common;

import static folkmoot.gateway.routes.common.Responses.header;

import folkmoot.gateway.Answer;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.client.LostLeader;
import folkmoot.gateway.client.RangeDeletion;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.protocol.backup.DamagedCopy;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientReply.Served;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.data.Precondition;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.hold.HoldReplies;
import folkmoot.protocol.once.Keyed;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Creates the HTTP responses to operations on data: the successes of each operation, and the errors
 * that they have in common.
 */
public final class DataAnswers {
  private static final String NO_LEADER =
      "No leader: an election is under way, or this node reaches too few replicas. Try again, or ask another node";

  private final Responses responses;
  private final SessionTokens tokens;
  private final KeyspaceCache keyspaces;

  DataAnswers(Responses responses, SessionTokens tokens, KeyspaceCache keyspaces) {
    this.keyspaces = keyspaces;
    this.responses = responses;
    this.tokens = tokens;
  }

  /** A read under a condition is a read all the same: it is judged by what was found. */
  public HttpResponse read(
      RequestInfo request, String key, ReadLevel asked, Precondition condition, Answer answer) {
    if (reply(answer) instanceof ClientReply.Found found) {
      List<HttpHeader> served = served(request, answer, found.served(), found.given());
      Optional<HttpResponse> unmet =
          Preconditions.unmet(responses, request, key, condition, found.version(), served);
      if (unmet.isPresent()) return unmet.get();
      JsonWriter body =
          new JsonWriter(found.value().length + key.length() + 160)
              .field("key", key)
              .raw("value", found.value())
              .field("nodeRole", found.served().role().label())
              .field("consistency", asked.label())
              .field("version", found.version())
              .field("servedBy", found.served().nodeId());
      return responses.json(request, 200, body, served, etag(found.version()));
    }
    if (reply(answer) instanceof ClientReply.Absent absent)
      return absent(request, key, served(request, answer, absent.served(), absent.given()));
    return failure(request, answer);
  }

  public HttpResponse put(RequestInfo request, String key, byte[] value, Answer answer) {
    if (!(reply(answer) instanceof ClientReply.Written written))
      return failure(request, key, answer);
    boolean echoes = !request.prefersMinimal();
    JsonWriter body =
        new JsonWriter((echoes ? value.length : 0) + key.length() + 160)
            .field("success", true)
            .field("key", key);
    if (echoes) body.raw("value", value);
    body.field("leaderId", leader(written))
        .field("achievedQuorum", true)
        .field("writeQuorum", written.copies())
        .field("version", written.version());
    return responses.json(
        request, 200, body, served(request, answer, written), etag(written.version()));
  }

  public HttpResponse delete(RequestInfo request, String key, Answer answer) {
    if (reply(answer) instanceof ClientReply.Written written) {
      JsonWriter body =
          new JsonWriter(key.length() + 100)
              .field("success", true)
              .field("key", key)
              .field("leaderId", leader(written))
              .field("version", written.version());
      return responses.json(request, 200, body, served(request, answer, written));
    }
    if (reply(answer) instanceof ClientReply.Absent absent) {
      List<HttpHeader> served = served(request, answer, absent.served(), absent.given());
      return absent(request, key, replayed(served, absent.repeated()));
    }
    return failure(request, key, answer);
  }

  public HttpResponse count(RequestInfo request, String key, Answer answer) {
    if (!(reply(answer) instanceof ClientReply.Counted counted))
      return failure(request, key, answer);
    JsonWriter body =
        new JsonWriter(key.length() + 80)
            .field("key", key)
            .field("value", counted.value())
            .field("version", counted.version());
    List<HttpHeader> served =
        replayed(served(request, answer, counted.served()), counted.firstLeader().isPresent());
    return responses.json(request, 200, body, served, etag(counted.version()));
  }

  public HttpResponse transaction(RequestInfo request, Transaction asked, Answer answer) {
    if (reply(answer) instanceof ClientReply.Undone undone
        && undone.why() == ClientReply.Undone.Why.RESULTS_TOO_LARGE)
      return undone(
          request,
          413,
          TransactionResults.tooLarge(asked),
          "results_too_large",
          served(request, answer, undone));
    if (!(reply(answer) instanceof ClientReply.Ran ran)) return failure(request, answer);
    JsonWriter body = TransactionResults.written(asked, ran);
    List<HttpHeader> served =
        replayed(served(request, answer, ran.served()), ran.firstLeader().isPresent());
    return responses.json(request, 200, body, served);
  }

  /** Answers a scan that was made at the level with this name. */
  public HttpResponse scan(RequestInfo request, ScanQuery asked, String level, Answer answer) {
    if (answer instanceof Answer.Merged merged)
      return responses.json(
          request, 200, ScanPage.written(asked, level, merged), headersOf(merged, level));
    if (!(reply(answer) instanceof ClientReply.Page page)) return failure(request, answer);
    JsonWriter body = ScanPage.written(asked, page);
    return responses.json(request, 200, body, served(request, answer, page.served(), page.given()));
  }

  /** Returns the headers for a page of several partitions. */
  public List<HttpHeader> headersOf(Answer.Merged page, ReadLevel level) {
    return headersOf(page, level.label());
  }

  private List<HttpHeader> headersOf(Answer.Merged page, String level) {
    List<HttpHeader> served = new ArrayList<>();
    served.add(header("X-Served-By", String.join(", ", page.nodes())));
    served.add(header("X-Effective-Consistency", level));
    page.stalenessMillis()
        .ifPresent(millis -> served.add(header("X-Staleness-Ms", Long.toString(millis))));
    if (page.isCutOff()) served.add(Warning.header(CutOff.WARNING));
    tokens.header(page.seen()).ifPresent(served::add);
    return served;
  }

  /** Answers an operation on one key that has not succeeded. */
  public HttpResponse failure(RequestInfo request, String key, Answer answer) {
    return reply(answer) instanceof ClientReply.Undone undone
            && undone.why() == ClientReply.Undone.Why.NOT_MATCHED
        ? Preconditions.failed(
            responses, request, key, undone.version(), served(request, answer, undone))
        : failure(request, answer);
  }

  /** An error would hide that other partitions have deleted keys, so the next request gets it. */
  public HttpResponse deleteRange(RequestInfo request, RangeDeletion.Result result) {
    if (result.failure().isPresent() && result.deleted() == 0)
      return failure(request, result.failure().get());
    List<HttpHeader> served = new ArrayList<>(List.of(header("X-Served-By", responses.self())));
    tokens.header(result.seen()).ifPresent(served::add);
    return responses.json(
        request,
        200,
        new JsonWriter(40).field("deleted", result.deleted()).field("more", result.more()),
        served);
  }

  /** Answers a batch of these keys, in their order. */
  public HttpResponse batch(RequestInfo request, Collection<String> keys, Answer answer) {
    if (reply(answer) instanceof ClientReply.Ran ran) {
      List<HttpHeader> served = headersOfSuccess(request, answer).orElseThrow();
      return responses.json(request, 200, TransactionResults.ofBatch(keys, ran), served);
    }
    if (!(reply(answer) instanceof ClientReply.Written written)) return failure(request, answer);
    JsonWriter body =
        new JsonWriter(60)
            .field("success", true)
            .field("count", written.count())
            .field("version", written.version());
    return responses.json(request, 200, body, served(request, answer, written));
  }

  /**
   * Returns the headers for the answer to a read, a scan, a transaction or a command; empty if it
   * has failed.
   */
  public Optional<List<HttpHeader>> headersOfSuccess(RequestInfo request, Answer answer) {
    return switch (reply(answer)) {
      case null -> Optional.empty();
      case ClientReply.Found found ->
          Optional.of(served(request, answer, found.served(), found.given()));
      case ClientReply.Absent absent ->
          Optional.of(served(request, answer, absent.served(), absent.given()));
      case ClientReply.Page page ->
          Optional.of(served(request, answer, page.served(), page.given()));
      case ClientReply.EntityAnswer told ->
          Optional.of(replayed(served(request, answer, told.served()), told.repeated()));
      case ClientReply.Ran ran ->
          Optional.of(
              replayed(served(request, answer, ran.served()), ran.firstLeader().isPresent()));
      case ClientReply.Written _,
          ClientReply.Counted _,
          ClientReply.Undone _,
          ClientReply.Merged _,
          ClientReply.MergedPage _,
          ClientReply.Inspected _,
          ClientReply.EngineAnswer _,
          ClientReply.NotLeader _,
          ClientReply.Unavailable _,
          ClientReply.DiskFull _,
          ClientReply.Unknown _,
          ClientReply.Refused _,
          ClientReply.Overloaded _,
          ClientReply.Conflict _,
          ClientReply.SessionLost _,
          ClientReply.SeenLost _,
          NodeStatus _ ->
          Optional.empty();
    };
  }

  public HttpResponse absent(RequestInfo request, String key, List<HttpHeader> served) {
    JsonWriter body = Responses.error("Key not found", "key_not_found").field("key", key);
    return responses.json(request, 404, body, served);
  }

  public HttpResponse failure(RequestInfo request, Answer answer) {
    return switch (answer) {
      case Answer.NotTheLeader no ->
          unserved(request, "Not the leader", "not_leader", no.here(), leader(no.here()));
      case Answer.NoLeader no ->
          unserved(request, NO_LEADER, "no_leader", no.last(), Optional.empty());
      case Answer.CannotServe no when wasDropped(request, no) ->
          responses.noKeyspace(request, request.keyspace().orElseThrow().name());
      case Answer.CannotServe no ->
          unserved(request, no.reason(), code(no), no.last(), leader(no.last()));
      case Answer.TooMany _ -> busy(request, AdmissionControl.REQUESTS, 1);
      case Answer.SessionUnconfirmed _ -> {
        JsonWriter body =
            Responses.error(
                "The session's last write was not committed before the deadline", "unavailable");
        yield responses.json(request, 503, body.field("outcome", Responses.NOT_APPLIED));
      }
      case Answer.Stopped _ -> {
        JsonWriter body = Responses.error("Shutting down", "shutting_down");
        yield responses.json(request, 503, body.field("outcome", Responses.NOT_APPLIED));
      }
      case Answer.Replied replied -> failure(request, replied);
      case Answer.Merged _, Answer.Timeout _ ->
          request.writes()
              ? unknown(request, "No answer before the deadline", List.of(), List.of())
              : responses.json(
                  request, 504, Responses.error("No answer before the deadline", "timeout"));
    };
  }

  /** Returns true if this node learned of the drop only after it had accepted the request. */
  private boolean wasDropped(RequestInfo request, Answer.CannotServe refusal) {
    return refusal.reason().equals(ClientReply.Unavailable.UNKNOWN_GROUP)
        && request.keyspace().filter(asked -> keyspaces.find(asked.name()).isEmpty()).isPresent();
  }

  private HttpResponse failure(RequestInfo request, Answer.Replied answer) {
    ClientReply reply = answer.reply();
    return switch (reply) {
      case ClientReply.Unknown unknown ->
          unknown(
              request,
              unknown.reason(),
              unknown.copies(),
              served(request, answer, unknown.served()));
      case ClientReply.SeenLost lost -> lost(request, answer, lost);
      case ClientReply.Refused refused -> responses.refusal(request, BadRequest.of(refused));
      case ClientReply.Conflict conflict -> conflict(request, answer, conflict);
      case ClientReply.Undone undone -> undone(request, answer, undone);
      case ClientReply.SessionLost lost ->
          unknown(
              request,
              "The session of this node has expired",
              List.of(),
              served(request, answer, lost.served()));
      case ClientReply.Overloaded over ->
          busy(request, over.limit(), (over.retryAfterMillis() + 999) / 1000, over.share());
      case ClientReply.Found _,
          ClientReply.Page _,
          ClientReply.Absent _,
          ClientReply.Written _,
          ClientReply.Counted _,
          ClientReply.Ran _,
          ClientReply.Merged _,
          ClientReply.MergedPage _,
          ClientReply.Inspected _,
          ClientReply.EngineAnswer _,
          ClientReply.EntityAnswer _,
          ClientReply.NotLeader _,
          ClientReply.Unavailable _,
          ClientReply.DiskFull _,
          NodeStatus _ ->
          throw new IllegalStateException("an answer to another question: " + reply);
    };
  }

  /** With a token to go on from, for who accepts the loss. */
  private HttpResponse lost(RequestInfo request, Answer answer, ClientReply.SeenLost lost) {
    JsonWriter body =
        Responses.error(
            "A write that this session has seen was lost in a failover", "session_token_lost");
    if (request.writes()) body.field("outcome", Responses.NOT_APPLIED);
    return responses.json(request, 409, body, served(request, answer, lost.served()));
  }

  private HttpResponse conflict(RequestInfo request, Answer answer, ClientReply.Conflict conflict) {
    if (conflict.code().equals(Keyed.FORGOTTEN))
      return responses.json(
          request,
          504,
          Responses.error(conflict.reason(), conflict.code())
              .field("success", false)
              .field("achievedQuorum", false)
              .field("outcome", "unknown")
              .field("reason", conflict.reason()),
          served(request, answer, conflict.served()));
    JsonWriter body =
        Responses.error(conflict.reason(), conflict.code()).field("outcome", Responses.NOT_APPLIED);
    conflict.logTime().ifPresent(millis -> body.field("logTime", millis));
    return responses.json(request, 409, body, served(request, answer, conflict.served()));
  }

  private HttpResponse undone(RequestInfo request, Answer answer, ClientReply.Undone undone) {
    List<HttpHeader> served = served(request, answer, undone);
    return switch (undone.why()) {
      case NOT_AN_INTEGER ->
          undone(request, 409, "The value is not a whole number", "not_an_integer", served);
      case OUT_OF_RANGE ->
          undone(request, 409, "The sum has more than 64 bits", "out_of_range", served);
      case NOT_COMPARABLE ->
          undone(
              request,
              400,
              "Only two numbers or two strings can be compared by order",
              "not_comparable",
              served);
      case RESULTS_TOO_LARGE ->
          undone(request, 413, "The values to be read are too large", "results_too_large", served);
      case NOT_MATCHED -> throw new IllegalStateException("a condition of no key: " + undone);
    };
  }

  private HttpResponse undone(
      RequestInfo request, int status, String error, String code, List<HttpHeader> served) {
    JsonWriter body = Responses.error(error, code).field("outcome", Responses.NOT_APPLIED);
    return responses.json(request, status, body, served);
  }

  private List<HttpHeader> served(RequestInfo request, Answer answer, ClientReply.Undone undone) {
    return replayed(served(request, answer, undone.served()), undone.repeated());
  }

  private static String code(Answer.CannotServe no) {
    if (no.reason().equals(RangeDeletion.LATE_SCAN)) return "timeout";
    if (no.reason().equals(HoldReplies.KEY_HELD_REASON)) return HoldReplies.KEY_HELD;
    if (DamagedCopy.isCauseOf(no.reason())) return DamagedCopy.CODE;
    if (EntityRefusals.isNoHost(no.reason())) return "no_entity_host";
    return no.reason().equals(ClientReply.DiskFull.REASON) ? "disk_full" : "unavailable";
  }

  private HttpResponse unserved(
      RequestInfo request, String error, String code, Served by, Optional<String> leader) {
    JsonWriter body =
        Responses.error(error, code)
            .field("currentRole", by.role().label())
            .field("leaderId", leader.orElse(null))
            .field("outcome", Responses.NOT_APPLIED);
    List<HttpHeader> served = new ArrayList<>();
    served.add(header("X-Served-By", by.nodeId()));
    leader.ifPresent(id -> served.add(header("X-Leader-Id", id)));
    return responses.json(request, 503, body, served);
  }

  private HttpResponse unknown(
      RequestInfo request, String reason, List<String> copies, List<HttpHeader> served) {
    JsonWriter body =
        Responses.error("Write quorum not reached", "write_quorum_not_reached")
            .field("success", false)
            .field("achievedQuorum", false)
            .field("outcome", "unknown")
            .field("reason", reason);
    if (!copies.isEmpty()) body.list("copies", copies);
    return served.isEmpty()
        ? responses.json(request, 504, body)
        : responses.json(request, 504, body, served);
  }

  /**
   * Past a limit; nothing applied.
   *
   * @param limit its name, in snake case
   */
  public HttpResponse busy(RequestInfo request, String limit, long retryAfterSeconds) {
    return busy(request, limit, retryAfterSeconds, Optional.empty());
  }

  /** Says that a share of the heap is full. */
  public HttpResponse busy(RequestInfo request, Share share) {
    return busy(request, AdmissionControl.BYTES, 1, Optional.of(share.label()));
  }

  private HttpResponse busy(
      RequestInfo request, String limit, long retryAfterSeconds, Optional<String> share) {
    String where = share.map(name -> " in the heap share " + name).orElse("");
    JsonWriter body =
        switch (limit) {
          case EntityRefusals.OVERFULL ->
              Responses.error(EntityRefusals.OVERFULL_TEXT, EntityRefusals.BUSY);
          case Keyed.TOO_MANY ->
              Responses.error(
                  "The partition remembers too many idempotency keys of callers: wait until some have expired,"
                      + " begin a key that serves only one call with moot~, or raise raft.idempotency-keys-of-callers",
                  limit);
          default -> Responses.error("Limit reached: " + limit.replace('_', ' ') + where, limit);
        };
    share.ifPresent(name -> body.field("share", name));
    if (request.writes()) body.field("outcome", Responses.NOT_APPLIED);
    String seconds = Long.toString(Math.max(1, retryAfterSeconds));
    return responses.json(request, 429, body, header("Retry-After", seconds));
  }

  private static ClientReply reply(Answer answer) {
    return answer instanceof Answer.Replied replied ? replied.reply() : null;
  }

  /** Groups with a leader order what they do; among equals there is no order. */
  private List<HttpHeader> served(RequestInfo request, Answer answer, Served served) {
    if (served.role() == Role.PEER && served.leaderId().isEmpty())
      return new ArrayList<>(List.of(header("X-Served-By", served.nodeId())));
    return served(request, answer, served, new ClientReply.Given(ReadLevel.STRONG));
  }

  /** What was answered before it was committed may yet be lost: nothing more is given. */
  private List<HttpHeader> served(RequestInfo request, Answer answer, ClientReply.Written written) {
    ReadLevel given = written.at().provisional() ? ReadLevel.EVENTUAL : ReadLevel.STRONG;
    List<HttpHeader> served =
        served(request, answer, written.served(), new ClientReply.Given(given));
    return replayed(served, written.firstLeader().isPresent());
  }

  private static List<HttpHeader> replayed(List<HttpHeader> served, boolean isReplay) {
    if (isReplay) served.add(header("Idempotent-Replay", "true"));
    return served;
  }

  private List<HttpHeader> served(
      RequestInfo request, Answer answer, Served served, ClientReply.Given given) {
    List<HttpHeader> headers = new ArrayList<>(6);
    headers.add(header("X-Served-By", served.nodeId()));
    leader(served).ifPresent(id -> headers.add(header("X-Leader-Id", id)));
    headers.add(header("X-Effective-Consistency", given.level().label()));
    if (given.level() == ReadLevel.READ_YOUR_WRITES && request.sessionToken().isEmpty())
      headers.add(header("X-Consistency-Scope", "gateway"));
    given
        .stalenessMillis()
        .ifPresent(millis -> headers.add(header("X-Staleness-Ms", Long.toString(millis))));
    if (LostLeader.shows(served, given)) headers.add(Warning.header(CutOff.WARNING));
    if (answer instanceof Answer.Replied replied)
      tokens.header(replied.seen()).ifPresent(headers::add);
    return headers;
  }

  /** Returns the leader as the replica that has answered knows it. */
  public static Optional<String> leader(Served served) {
    return served.role() == Role.LEADER ? Optional.of(served.nodeId()) : served.leaderId();
  }

  /** As the first answer said it, whoever leads by now. */
  private static String leader(ClientReply.Written written) {
    return written.firstLeader().or(() -> leader(written.served())).orElse(null);
  }

  public static HttpHeader etag(long version) {
    return header("ETag", "\"" + version + "\"");
  }
}
