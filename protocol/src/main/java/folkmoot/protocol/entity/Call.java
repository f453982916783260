package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.stream.StreamEvent;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A call of a participant, or an activity, that an entity has asked for.
 *
 * @param participant its name, or {@link #ACTIVITY} and the name of an activity
 * @param path of a call, or the {@link #name} of an activity
 * @param body JSON in UTF-8
 * @param limitMillis the time from its commit to its deadline; 0 for none
 * @param retry is stored before a long pause, so that the next host keeps to that
 */
@SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
public record Call(
    String participant,
    String path,
    byte[] body,
    Message onSuccess,
    Message onFailure,
    long limitMillis,
    Optional<Retry> retry) {
  /**
   * Says how far the attempts have come. Times are milliseconds since 1970.
   *
   * @param storedMillis when the call was first stored
   * @param sinceMillis when its first attempt has failed
   */
  public record Retry(
      long storedMillis, long sinceMillis, int failures, String lastError, long nextMillis) {
    private void write(ByteWriter into) {
      into.number(storedMillis)
          .number(sinceMillis)
          .number(failures)
          .text(lastError)
          .number(nextMillis);
    }

    private static Retry read(ByteReader from) {
      return new Retry(
          from.number(), from.number(), from.smallNumber(), from.text(), from.number());
    }
  }

  /** This bit of the stored limit says that a {@link Retry} follows. */
  private static final long HAS_RETRY = 1L << 56;

  /** No name of a participant begins with it. */
  public static final String ACTIVITY = "@";

  public Call(
      String participant,
      String path,
      byte[] body,
      Message onSuccess,
      Message onFailure,
      long limitMillis) {
    this(participant, path, body, onSuccess, onFailure, limitMillis, Optional.empty());
  }

  public Call retried(Retry next) {
    return new Call(participant, path, body, onSuccess, onFailure, limitMillis, Optional.of(next));
  }

  /** Returns when it was first stored, given the time of its present record. */
  public long firstStoredMillis(long storedMillis) {
    return retry.map(Retry::storedMillis).orElse(storedMillis);
  }

  /** Returns an activity without result commands. Its two messages give it only their nonces. */
  public static Call unanswered(
      String target, byte[] input, Message origin, long successNonce, long limitMillis) {
    return new Call(
        target, "", input, blank(origin, successNonce), blank(origin, origin.nonce()), limitMillis);
  }

  private static Message blank(Message origin, long nonce) {
    return new Message(nonce, origin.to(), origin.code(), "", new byte[0]);
  }

  public static Call of(ScanRange.Item stored) {
    return decode(StreamEvent.of(stored).data());
  }

  public Optional<String> activity() {
    return participant.startsWith(ACTIVITY)
        ? Optional.of(participant.substring(ACTIVITY.length()))
        : Optional.empty();
  }

  /** Names its participant or its activity in a sentence. */
  public String target() {
    return activity().map(name -> "the activity " + name).orElse("the participant " + participant);
  }

  public Optional<Trace> trace() {
    return onFailure.trace();
  }

  /** Gives it a trace, which its answer continues. */
  public Call with(Optional<Trace> trace) {
    return new Call(
        participant, path, body, onSuccess.with(trace), onFailure.with(trace), limitMillis, retry);
  }

  Call in(Optional<Life> life) {
    return new Call(
        participant, path, body, onSuccess.in(life), onFailure.in(life), limitMillis, retry);
  }

  /** Returns the name under which its entity can cancel it, if it is such an activity. */
  public Optional<String> name() {
    return activity().map(any -> path).filter(name -> !name.isEmpty());
  }

  public boolean hasResultCommands() {
    return !onSuccess.command().isEmpty();
  }

  /** Returns the greatest number if it has no deadline. */
  public long deadlineMillis(long storedMillis) {
    return hasDeadline() ? firstStoredMillis(storedMillis) + limitMillis : Long.MAX_VALUE;
  }

  public boolean hasDeadline() {
    return limitMillis > 0;
  }

  public String idempotencyKey() {
    HexFormat hex = HexFormat.of();
    return "entity-" + hex.toHexDigits(onSuccess.nonce()) + hex.toHexDigits(onFailure.nonce());
  }

  public byte[] encode() {
    ByteWriter into =
        onFailure.write(onSuccess.write(new ByteWriter().text(participant).text(path).block(body)));
    if (retry.isPresent()) retry.get().write(into.number(limitMillis | HAS_RETRY));
    else if (hasDeadline() || trace().isPresent()) into.number(limitMillis);
    trace().ifPresent(trace -> trace.write(into));
    return into.toBytes();
  }

  public static Call decode(byte[] bytes) {
    return ByteReader.readAll(bytes, Call::read);
  }

  private static Call read(ByteReader from) {
    String participant = from.text();
    String path = from.text();
    byte[] body = from.block();
    Message onSuccess = Message.read(from);
    Message onFailure = Message.read(from);
    long limit = from.hasMore() ? from.number() : 0;
    Optional<Retry> retry =
        (limit & HAS_RETRY) == 0 ? Optional.empty() : Optional.of(Retry.read(from));
    return new Call(participant, path, body, onSuccess, onFailure, limit & ~HAS_RETRY, retry)
        .with(from.hasMore() ? Optional.of(Trace.read(from)) : Optional.empty());
  }
}
