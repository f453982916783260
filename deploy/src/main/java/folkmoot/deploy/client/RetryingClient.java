package folkmoot.deploy.client;

import folkmoot.client.transport.AnswerCheck;
import folkmoot.client.transport.CallStamps;
import folkmoot.client.transport.LongestWait;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.protocol.client.StampRefusals;
import folkmoot.protocol.once.Keyed;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Brings one write after the other over one connection, and tries at one node after the other until
 * it is acknowledged. Each bears an {@code Idempotency-Key} of its own, the same in every attempt:
 * what is sent again is applied once, and does not undo what others have written meanwhile.
 */
public final class RetryingClient implements Closeable {
  private static final String KEY_HEADER = "Idempotency-Key";
  private static final String AGE_HEADER = "X-Attempt-Age";

  /** It does not know the partition of a key. */
  private static final String ANY_PARTITION = "";

  /** So often a write takes a new stamp without a pause. */
  private static final int QUICK_STAMPS = 3;

  private static final Duration CONNECT = Duration.ofSeconds(1);

  /** A node answers within 5 s (API.md); what takes longer has got lost. */
  private static final Duration ANSWER = Duration.ofSeconds(7);

  private static final Duration FIRST_REST = Duration.ofMillis(50);
  private static final Duration LONGEST_REST = Duration.ofSeconds(2);

  /** Hears of each attempt that is not the last. */
  @FunctionalInterface
  public interface Retries {
    void again(boolean perhapsApplied);
  }

  /**
   * How a write ended.
   *
   * @param last the last answer, or the one that it has waited for longest if patience has ended;
   *     empty if that attempt had none
   * @param code what all attempts together mean: one that may be applied counts to the end
   * @param reason why that attempt was not the last word, where patience has ended; else empty
   */
  public record Delivery(Optional<Reply> last, ExitCode code, Optional<String> reason) {
    /** The answer would be the same however often it is sent. */
    public boolean settled() {
      return reason.isEmpty();
    }
  }

  private final List<ClusterNode> nodes;
  private final Duration patience;
  private final Retries retries;
  private final String keys;
  private final CallStamps stamps = new CallStamps();
  private int current;
  private long shipments;
  private HttpConnection connection;

  /** False of a keyspace that knows no idempotency keys: what may be applied is not sent again. */
  private boolean takesKeys = true;

  /**
   * A courier that is not connected yet.
   *
   * @param first which of the nodes to begin with
   * @param patience how long to try one write; none is one attempt
   * @param command begins its idempotency keys
   */
  public RetryingClient(
      List<ClusterNode> nodes, int first, Duration patience, String command, Retries retries) {
    this.nodes = List.copyOf(nodes);
    this.current = first % nodes.size();
    this.patience = patience;
    this.keys = command + "-" + UUID.randomUUID() + "-";
    this.retries = retries;
  }

  /** What one attempt came to; its code is of it alone. */
  private record Attempt(Optional<Reply> answer, ExitCode code, String reason) {
    boolean isFinal() {
      return code != ExitCode.UNAVAILABLE && code != ExitCode.UNKNOWN_OUTCOME;
    }

    /** Tokens and keyspaces may have changed since an earlier attempt got through. */
    boolean speaksForAll() {
      HttpAnswer told = answer.orElseThrow().answer();
      return told.isOfNode()
          && told.status() != 401
          && told.status() != 403
          && !hasCode("keyspace_not_found")
          && !hasCode("not_all_updated");
    }

    boolean hasCode(String wanted) {
      return code != ExitCode.OK
          && answer
              .map(Reply::answer)
              .filter(told -> told.isOfNode() && told.code().equals(wanted))
              .isPresent();
    }

    boolean refusesStamp() {
      return hasCode(StampRefusals.TOO_OLD) || hasCode(StampRefusals.TOO_NEW);
    }

    Duration retryAfter(int urls) {
      return answer.map(reply -> reply.answer().retryAfter(urls)).orElse(Duration.ZERO);
    }
  }

  /** Sends until there is a final answer, or until patience ends. */
  public Delivery deliver(String method, String path, byte[] body) {
    return deliver(method, path, body, Map.of());
  }

  /** The same with more headers. */
  public Delivery deliver(String method, String path, byte[] body, Map<String, String> more) {
    return deliver(method, path, body, more, Optional.empty());
  }

  /** An attempt that has left at this time, with this stamp, and may have been applied. */
  public record LostAttempt(long sentNanos, CallStamps.Stamp stamp) {}

  /** Returns the stamp for a new write. */
  public CallStamps.Stamp nextStamp() {
    return stamps.next(() -> ANY_PARTITION);
  }

  private Delivery deliver(
      String method,
      String path,
      byte[] body,
      Map<String, String> more,
      Optional<LostAttempt> lost) {
    long began = System.nanoTime();
    CallStamps.Stamp stamp = lost.map(LostAttempt::stamp).orElseGet(this::nextStamp);
    int refusedStamps = 0;
    String key = keys + ++shipments;
    boolean isRead = method.equals("GET");
    boolean perhapsApplied = lost.isPresent();
    boolean takesAge = true;
    LongestWait<Attempt> waited = new LongestWait<>(began, patience);
    for (Duration rest = FIRST_REST; ; rest = longer(rest)) {
      Map<String, String> headers = isRead ? more : headers(key, stamp, more);
      boolean hasAge = perhapsApplied && takesAge && headers.containsKey(KEY_HEADER);
      Attempt attempt =
          attempt(
              method,
              path,
              body,
              headers,
              hasAge
                  ? OptionalLong.of(lost.map(LostAttempt::sentNanos).orElse(began))
                  : OptionalLong.empty());
      // Below format 9, the key alone must do.
      boolean refusesAge = hasAge && attempt.hasCode("not_all_updated");
      if (refusesAge) {
        takesAge = false;
        attempt = attempt(method, path, body, headers, OptionalLong.empty());
      }
      if (takesKeys && isAboutKeys(attempt)) {
        takesKeys = false;
        attempt = attempt(method, path, body, headers(key, stamp, more), OptionalLong.empty());
      }
      if (attempt.refusesStamp()) {
        HttpAnswer refusal = attempt.answer().orElseThrow().answer();
        long logMillis = refusal.json().path(CallStamps.LOG_TIME).asLong();
        if (!stamp.onRefusal(ANY_PARTITION, refusal.code(), logMillis, perhapsApplied))
          return undelivered(attempt, true);
        if (!perhapsApplied && ++refusedStamps <= QUICK_STAMPS) continue;
        attempt = new Attempt(attempt.answer(), ExitCode.UNAVAILABLE, attempt.reason());
      }
      if (attempt.hasCode(Keyed.FORGOTTEN) || attempt.hasCode(AnswerCheck.CODE))
        return undelivered(attempt, !isRead);
      if (perhapsApplied && !isRead && attempt.isFinal() && !attempt.speaksForAll())
        return undelivered(attempt, true);
      if (attempt.isFinal())
        return new Delivery(attempt.answer(), attempt.code(), Optional.empty());
      moveOn();
      boolean unknown = attempt.code() == ExitCode.UNKNOWN_OUTCOME;
      boolean isRisky = !isRead && !takesKeys && unknown;
      if (isRisky && attempt.answer().isPresent())
        return new Delivery(attempt.answer(), attempt.code(), Optional.empty());
      perhapsApplied |= unknown;
      Duration asked = attempt.retryAfter(nodes.size());
      if (isRisky) return undelivered(attempt, true);
      Attempt longest =
          waited.add(
              attempt.answer().map(reply -> reply.answer().code()).orElse(""),
              attempt,
              rest.plus(asked));
      if (asked.plusNanos(System.nanoTime() - began).compareTo(patience) >= 0)
        return undelivered(longest, perhapsApplied);
      retries.again(unknown);
      NodeProcess.rest(rest.plus(asked));
    }
  }

  /**
   * Makes one attempt without an idempotency key. Without the answer of a node, the next goes to
   * another one. It returns after the pause that the answer asks for.
   */
  public Delivery once(String method, String path, byte[] body) {
    return once(method, path, body, Map.of());
  }

  /** Does the same with headers. */
  public Delivery once(String method, String path, byte[] body, Map<String, String> headers) {
    Attempt attempt = attempt(method, path, body, headers, OptionalLong.empty());
    if (attempt.answer().map(reply -> Verdict.isFailureOfProxy(reply.answer())).orElse(true))
      moveOn();
    Duration asked = attempt.retryAfter(nodes.size());
    if (!asked.isZero()) NodeProcess.rest(asked.compareTo(patience) < 0 ? asked : patience);
    return new Delivery(attempt.answer(), attempt.code(), Optional.of(attempt.reason()));
  }

  private Map<String, String> headers(
      String key, CallStamps.Stamp stamp, Map<String, String> more) {
    Map<String, String> headers = new TreeMap<>(more);
    if (takesKeys) headers.putIfAbsent(KEY_HEADER, key);
    if (headers.containsKey(KEY_HEADER))
      headers.put(CallStamps.HEADER, Long.toString(stamp.value()));
    return headers;
  }

  /** Older nodes name the header only in their sentence. */
  private static boolean isAboutKeys(Attempt attempt) {
    return attempt
        .answer()
        .map(Reply::answer)
        .filter(
            told ->
                told.status() == 400
                    && told.json().path("header").asText(told.error()).contains(KEY_HEADER))
        .isPresent();
  }

  /** Adds the age of a repetition, if it is given the time of the first attempt. */
  private Attempt attempt(
      String method,
      String path,
      byte[] body,
      Map<String, String> headers,
      OptionalLong firstNanos) {
    ClusterNode node = nodes.get(current);
    try {
      HttpConnection open = connected();
      Map<String, String> all = new TreeMap<>(headers);
      firstNanos.ifPresent(
          first -> all.put(AGE_HEADER, Long.toString(1 + (System.nanoTime() - first) / 1_000_000)));
      HttpAnswer answer = open.exchange(method, path, body, ANSWER, all);
      if (!connection.reusable()) close();
      return new Attempt(
          Optional.of(new Reply(node, answer)), Verdict.of(answer, true), answer.error());
    } catch (IOException e) {
      String reason = node.id() + " did not answer (" + e.getMessage() + ")";
      ExitCode code = connection == null ? ExitCode.UNAVAILABLE : ExitCode.UNKNOWN_OUTCOME;
      return new Attempt(Optional.empty(), code, reason);
    }
  }

  private static Duration longer(Duration rest) {
    Duration twice = rest.multipliedBy(2);
    return twice.compareTo(LONGEST_REST) > 0 ? LONGEST_REST : twice;
  }

  /**
   * Sends until there is a final answer.
   *
   * @return an answer that would be the same however often it is sent
   * @throws Failure when patience ends; its code tells whether the attempts may be applied
   */
  public HttpAnswer insist(String method, String path, byte[] body) {
    return insist(method, path, body, Map.of());
  }

  /** The same with more headers. */
  public HttpAnswer insist(String method, String path, byte[] body, Map<String, String> more) {
    return insist(method, path, body, more, Optional.empty());
  }

  /** Does the same for a write that may have been sent before, with the key in its headers. */
  public HttpAnswer insist(
      String method,
      String path,
      byte[] body,
      Map<String, String> more,
      Optional<LostAttempt> lost) {
    long began = System.nanoTime();
    Delivery delivery = deliver(method, path, body, more, lost);
    if (delivery.settled()) return delivery.last().orElseThrow().answer();
    if (System.nanoTime() - began < patience.toNanos())
      throw Failure.of(delivery.code(), delivery.reason().orElseThrow());
    throw Failure.of(
        delivery.code(),
        String.format(
            Locale.ROOT,
            "no node has taken it for %d s: %s",
            patience.toSeconds(),
            delivery.reason().orElseThrow()));
  }

  @Override
  public void close() {
    if (connection == null) return;
    try {
      connection.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      connection = null;
    }
  }

  private HttpConnection connected() throws IOException {
    if (connection == null)
      connection = HttpConnection.open(nodes.get(current).endpoint(), CONNECT, ANSWER);
    return connection;
  }

  private void moveOn() {
    close();
    current = (current + 1) % nodes.size();
  }

  private static Delivery undelivered(Attempt last, boolean perhapsApplied) {
    ExitCode code = perhapsApplied ? ExitCode.UNKNOWN_OUTCOME : ExitCode.UNAVAILABLE;
    return new Delivery(last.answer(), code, Optional.of(last.reason()));
  }
}
