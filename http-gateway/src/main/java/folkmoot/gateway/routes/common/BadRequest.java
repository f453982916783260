package folkmoot.gateway.routes.common;

import folkmoot.gateway.client.EntityFeed;
import folkmoot.gateway.json.InvalidJson;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.entity.EntityRefusals;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpHeader;

/** A request that is answered with a 4xx before any engine is asked; without a stack trace. */
public final class BadRequest extends Exception {
  private static final long serialVersionUID = 1;

  private static final int MOST_REPEATED = 100;

  private final int status;
  private final String code;
  private final transient Optional<HttpHeader> header;
  private final transient Optional<String> detail;
  private final transient List<String> offered;
  private boolean refusesIdempotencyKey;

  private BadRequest(
      int status,
      String error,
      String code,
      HttpHeader header,
      String detail,
      List<String> offered) {
    super(error, null, false, false);
    this.status = status;
    this.code = code;
    this.header = Optional.ofNullable(header);
    this.detail = Optional.ofNullable(detail);
    this.offered = List.copyOf(offered);
  }

  public BadRequest(int status, String error, String code) {
    this(status, error, code, null, null, List.of());
  }

  public static BadRequest bad(String error, String code) {
    return new BadRequest(400, error, code);
  }

  /** Known, but not offered for this request; {@code offered} is what is. */
  public static BadRequest notOffered(String what, List<String> offered) {
    String instead = offered.isEmpty() ? "" : "; offered: " + String.join(", ", offered);
    return new BadRequest(
        400, what + " is not offered here" + instead, "not_offered", null, null, offered);
  }

  /** There, but not for keyspaces of this strategy. */
  public static BadRequest notOfferedBy(String what, String strategy, List<String> offered) {
    String instead = offered.isEmpty() ? "" : "; offered: " + String.join(", ", offered);
    String error =
        String.format(Locale.ROOT, "%s is not offered by a %s keyspace%s", what, strategy, instead);
    return new BadRequest(400, error, "not_offered", null, null, offered);
  }

  /** As an engine says it. */
  public static BadRequest of(ClientReply.Refused refused) {
    int status = refused.code().equals(ClientReply.Refused.TOO_LARGE) ? 413 : 400;
    if (refused.code().equals(EntityRefusals.UNKNOWN_TYPE)) status = 404;
    if (refused.code().equals(EntityFeed.NO_CONSUMER)) status = 404;
    if (refused.code().equals(EntityRefusals.INTERNAL_COMMAND)) status = 403;
    return new BadRequest(status, refused.reason(), refused.code());
  }

  public static BadRequest unknown(String what, String code, List<String> offered) {
    String instead =
        offered.isEmpty() ? "none is offered" : "offered: " + String.join(", ", offered);
    String error = String.format(Locale.ROOT, "Unknown %s; %s", what, instead);
    return new BadRequest(400, error, code, null, null, offered);
  }

  /** The contract's word for it; where it is wrong goes beside. */
  public static BadRequest invalidJson(InvalidJson invalid) {
    return invalidJson(invalid.getMessage());
  }

  static BadRequest invalidJson(String where) {
    return new BadRequest(400, "Invalid JSON", "invalid_json", null, where, List.of());
  }

  /** Asks for a token (RFC 6750 §3). */
  public static BadRequest unauthorized(String error, String challenge) {
    HttpHeader header = Responses.header("WWW-Authenticate", challenge);
    return new BadRequest(401, error, "unauthorized", header, null, List.of());
  }

  public static BadRequest notFound() {
    return new BadRequest(404, "Not found", "not_found");
  }

  public static BadRequest method(String allow) {
    HttpHeader methods = Responses.header("Allow", allow);
    return new BadRequest(
        405, "Method not allowed", "method_not_allowed", methods, null, List.of());
  }

  /** A body that would have to be unpacked first. */
  static BadRequest compressed(String encoding) {
    String error =
        "Content-Encoding \"" + brief(encoding) + "\" is not offered: send it uncompressed";
    HttpHeader accepted = Responses.header("Accept-Encoding", "identity");
    return new BadRequest(415, error, "unsupported_encoding", accepted, null, List.of());
  }

  /** As much of what a client has sent as an error may repeat. */
  public static String brief(String sent) {
    int end = Math.min(MOST_REPEATED, sent.length());
    boolean splitsPair = end < sent.length() && Character.isLowSurrogate(sent.charAt(end));
    return sent.substring(0, splitsPair ? end - 1 : end);
  }

  /** Returns the start of a client's text in quotes. */
  public static String quoted(String sent) {
    return '"' + brief(sent) + '"';
  }

  public static BadRequest tooLarge(String what, int limit) {
    return new BadRequest(
        413,
        String.format(Locale.ROOT, "%s too large: at most %d bytes", what, limit),
        "too_large");
  }

  /** Returns the same refusal for a part of the request, such as one step of a transaction. */
  public BadRequest in(String part) {
    return new BadRequest(
        status,
        part + ": " + getMessage(),
        code,
        header.orElse(null),
        detail.orElse(null),
        offered);
  }

  /** Adds that the request may be sent again without its idempotency key. */
  public BadRequest ofIdempotencyKey() {
    refusesIdempotencyKey = true;
    return this;
  }

  boolean refusesIdempotencyKey() {
    return refusesIdempotencyKey;
  }

  public int status() {
    return status;
  }

  public String code() {
    return code;
  }

  /** What may be sent instead, where a header says so: the methods of a 405. */
  Optional<HttpHeader> header() {
    return header;
  }

  /** More to say than the short sentence. */
  Optional<String> detail() {
    return detail;
  }

  /** What may be asked for instead; empty if there is nothing to name. */
  List<String> offered() {
    return offered;
  }
}
