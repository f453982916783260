package folkmoot.deploy.client;

import folkmoot.client.transport.AttemptResult;
import folkmoot.client.transport.CallStamps;
import folkmoot.client.transport.CallState;
import folkmoot.client.transport.CallState.Next;
import folkmoot.client.transport.LongestWait;
import folkmoot.client.transport.Repeat;
import folkmoot.client.transport.RetryRule;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Brings one write after the other over one connection, and tries at one node after the other until
 * it is acknowledged. Each bears an {@code Idempotency-Key} of its own, the same in every attempt:
 * what is sent again is applied once, and does not undo what others have written meanwhile.
 */
public final class RetryingClient implements Closeable {
  private static final RetryRule RULE = RetryRule.OF_MOOT;

  /** It does not know the partition of a key. */
  private static final Supplier<String> ANY_PARTITION = () -> "";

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
    this.keys = RetryRule.OWN_KEY_PREFIX + command + "-" + UUID.randomUUID() + "-";
    this.retries = retries;
  }

  /** What one attempt came to; its code is of it alone. */
  private record Attempt(
      Optional<Reply> answer, AttemptResult result, ExitCode code, String reason) {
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
  public record LostAttempt(long sentNanos, long stamp) {}

  /** Returns the stamp for a new write. */
  public long nextStamp() {
    return stamps.next(ANY_PARTITION);
  }

  private Delivery deliver(
      String method,
      String path,
      byte[] body,
      Map<String, String> more,
      Optional<LostAttempt> lost) {
    long began = System.nanoTime();
    long firstSent = lost.map(LostAttempt::sentNanos).orElse(began);
    CallState call = firstState(method, more.getOrDefault(RetryRule.KEY_HEADER, ""), lost);
    LongestWait<Attempt> waited = new LongestWait<>(began, patience);
    Duration rest = FIRST_REST;
    boolean isAtFirstOfSeveral = nodes.size() > 1;
    while (true) {
      CallState before = call;
      Attempt attempt =
          attempt(
              method, path, body, () -> RULE.headers(before, more, System.nanoTime() - firstSent));
      call = RULE.after(before, attempt.result(), stamps.learn(ANY_PARTITION, attempt.result()));
      if (call.repeat() != before.repeat()) takesKeys = false;
      if (call.next() == Next.AT_ONCE) continue;
      if (call.next() != Next.AGAIN) return end(call, attempt);
      moveOn();
      Duration asked = attempt.retryAfter(nodes.size());
      Attempt longest = waited.add(attempt.result().code(), attempt, rest.plus(asked));
      // One node must not use up all the patience, which may be shorter than an attempt.
      long usedNanos = isAtFirstOfSeveral ? 0 : System.nanoTime() - began;
      if (asked.plusNanos(usedNanos).compareTo(patience) >= 0) return undelivered(longest, call);
      isAtFirstOfSeveral = false;
      retries.again(attempt.result().mayBeApplied());
      NodeProcess.rest(rest.plus(asked));
      rest = longer(rest);
    }
  }

  private CallState firstState(String method, String givenKey, Optional<LostAttempt> lost) {
    if (method.equals("GET")) return CallState.first(Repeat.READ);
    long stamp = lost.map(LostAttempt::stamp).orElseGet(this::nextStamp);
    if (!givenKey.isEmpty())
      return CallState.first(Repeat.WITH_KEY, givenKey, stamp).withMayBeApplied(lost.isPresent());
    // A new key could not keep an earlier attempt from being applied, too.
    return takesKeys && lost.isEmpty()
        ? CallState.first(Repeat.WITH_OPTIONAL_KEY, keys + ++shipments, stamp)
        : CallState.first(Repeat.NEVER).withMayBeApplied(lost.isPresent());
  }

  /** The caller gets the last answer as settled if it says what became of the whole call. */
  private Delivery end(CallState call, Attempt last) {
    if (last.result().kind() == AttemptResult.Kind.WRONG_ANSWER) return undelivered(last, call);
    if (call.next() != Next.UNKNOWN)
      return new Delivery(last.answer(), last.code(), Optional.empty());
    if (call.repeat() != Repeat.NEVER || !last.result().mayBeApplied())
      return undelivered(last, call);
    // A write without a key has ended at its first attempt of unknown outcome.
    moveOn();
    return last.answer().isPresent()
        ? new Delivery(last.answer(), ExitCode.UNKNOWN_OUTCOME, Optional.empty())
        : undelivered(last, call);
  }

  /**
   * Makes one attempt without an idempotency key. Without an answer, or after a server error, the
   * next goes to another node. It returns after the pause that the answer asks for.
   */
  public Delivery once(String method, String path, byte[] body) {
    return once(method, path, body, Map.of());
  }

  /** Does the same with headers. */
  public Delivery once(String method, String path, byte[] body, Map<String, String> headers) {
    Attempt attempt = attempt(method, path, body, () -> headers);
    if (attempt.answer().isEmpty() || RULE.doubtsNode(attempt.result())) moveOn();
    Duration asked = attempt.retryAfter(nodes.size());
    if (!asked.isZero()) NodeProcess.rest(asked.compareTo(patience) < 0 ? asked : patience);
    return new Delivery(attempt.answer(), attempt.code(), Optional.of(attempt.reason()));
  }

  /** Takes the headers only when it is connected, so that an age includes the wait for that. */
  private Attempt attempt(
      String method, String path, byte[] body, Supplier<Map<String, String>> headers) {
    ClusterNode node = nodes.get(current);
    try {
      HttpAnswer answer = connected().exchange(method, path, body, ANSWER, headers.get());
      if (!connection.reusable()) close();
      return new Attempt(
          Optional.of(new Reply(node, answer)),
          answer.result(),
          Verdict.of(answer, true),
          answer.error());
    } catch (IOException e) {
      String reason = node.id() + " did not answer (" + e.getMessage() + ")";
      return connection == null
          ? new Attempt(Optional.empty(), AttemptResult.NOT_SENT, ExitCode.UNAVAILABLE, reason)
          : new Attempt(
              Optional.empty(), AttemptResult.NO_ANSWER, ExitCode.UNKNOWN_OUTCOME, reason);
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

  /** Sends the next request to the next node. */
  public void moveOn() {
    close();
    current = (current + 1) % nodes.size();
  }

  private static Delivery undelivered(Attempt last, CallState call) {
    ExitCode code = call.mayBeApplied() ? ExitCode.UNKNOWN_OUTCOME : ExitCode.UNAVAILABLE;
    return new Delivery(last.answer(), code, Optional.of(last.reason()));
  }
}
