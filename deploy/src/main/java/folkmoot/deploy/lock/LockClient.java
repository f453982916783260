package folkmoot.deploy.lock;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.client.transport.AttemptResult;
import folkmoot.client.transport.CallStamps;
import folkmoot.client.transport.CallState;
import folkmoot.client.transport.CallState.Next;
import folkmoot.client.transport.LongestWait;
import folkmoot.client.transport.Repeat;
import folkmoot.client.transport.RetryRule;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.HttpConnection;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.client.Verdict;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Sends the requests about one lock. It gives up a silent node early enough to ask the others
 * within the TTL. Safe for use by many threads.
 */
public final class LockClient {
  private static final RetryRule RULE = RetryRule.OF_MOOT;
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final Duration ACQUIRE_TIMEOUT = Duration.ofSeconds(7);
  private static final Duration ACQUIRE_PATIENCE = Duration.ofSeconds(15);
  private static final Duration RELEASE_PATIENCE = Duration.ofSeconds(3);
  private static final long WAIT_MILLIS = 1000;

  private final List<ClusterNode> nodes;
  private final String path;
  private final Duration ttl;
  private final CallStamps stamps = new CallStamps();
  private volatile int current;
  private volatile String longestProblem = "";

  public LockClient(List<ClusterNode> nodes, String name, Duration ttl) {
    this.nodes = List.copyOf(nodes);
    this.path = "/v1/locks/" + KeyPath.segmentOf(name);
    this.ttl = ttl;
  }

  /**
   * Is the final answer to a request.
   *
   * @param sentNanos the time before the attempt that got it
   */
  record Outcome(HttpAnswer answer, long sentNanos) {}

  /**
   * Takes the lock.
   *
   * @throws Failure if it is held for longer than {@code wait}, or no node can serve
   */
  public Lease acquire(String owner, Duration wait) {
    long end = System.nanoTime() + wait.toNanos();
    // The same key keeps the place in the queue from round to round.
    String key = newKey();
    while (true) {
      long left = Math.max(0, (end - System.nanoTime()) / 1_000_000);
      String body =
          body().put("owner", owner).put("waitMs", Math.min(left, WAIT_MILLIS)).toString();
      HttpAnswer answer =
          send("PUT", path, body, key, ACQUIRE_TIMEOUT, ACQUIRE_PATIENCE.plusMillis(left))
              .orElseThrow(() ->
                  Failure.unavailable(
                      "no node can give the lock now: " + Terminal.plain(longestProblem)))
              .answer();
      if (answer.ok()) return confirm(answer.json().path("fencingToken").asLong());
      if (!List.of("lock_held", "lock_lost").contains(answer.code()))
        throw Failure.of(Verdict.of(answer, true), answer.error());
      if (left <= WAIT_MILLIS)
        throw Failure.of(
            ExitCode.PRECONDITION,
            "the lock is held by "
                + Terminal.plain(answer.json().path("owner").asText("an earlier waiter"))
                + ": --wait says how long to wait for it");
      NodeProcess.rest(PAUSE);
    }
  }

  /** The answer may have waited or been repeated, so only a renewal tells when the TTL began. */
  private Lease confirm(long token) {
    return renew(token)
        .filter(renewed -> renewed.answer().ok())
        .map(renewed -> new Lease(this, token, ttl, renewed.sentNanos(), System::nanoTime))
        .orElseThrow(() ->
            Failure.unavailable(
                "the lock ended before the command could start: try a longer --ttl"));
  }

  /** A renewal has no idempotency key: a remembered answer would not have extended the lock now. */
  Optional<Outcome> renew(long token) {
    return send(
        "POST", path + "/renew", body().put("fencingToken", token).toString(), "", timeout(), ttl);
  }

  Optional<Outcome> release(long token) {
    return send(
        "DELETE", path + "?fencingToken=" + token, "", newKey(), timeout(), RELEASE_PATIENCE);
  }

  private Duration timeout() {
    return Duration.ofMillis(Math.min(2000, ttl.toMillis() / 8));
  }

  private ObjectNode body() {
    return JsonNodeFactory.instance.objectNode().put("ttlMs", ttl.toMillis());
  }

  private static String newKey() {
    return RetryRule.OWN_KEY_PREFIX + "lock-" + UUID.randomUUID();
  }

  /**
   * Sends a request until it gets a final answer. Returns nothing if patience ends first, or if the
   * partition no longer knows what became of an earlier attempt.
   *
   * @param key is empty for a request that may be applied twice
   */
  private Optional<Outcome> send(
      String method, String target, String body, String key, Duration timeout, Duration patience) {
    long begun = System.nanoTime();
    int failures = 0;
    CallState call =
        key.isEmpty()
            ? CallState.first(Repeat.FREELY)
            : CallState.first(Repeat.WITH_KEY, key, stamps.next(() -> path));
    LongestWait<String> waited = new LongestWait<>(begun, patience);
    for (long sent = begun; sent - begun < patience.toNanos(); sent = System.nanoTime()) {
      Optional<HttpAnswer> answer = Optional.empty();
      AttemptResult result = AttemptResult.NOT_SENT;
      String problem;
      try (HttpConnection connection =
          HttpConnection.open(nodes.get(current).endpoint(), timeout)) {
        result = AttemptResult.NO_ANSWER;
        Map<String, String> headers = RULE.headers(call, Map.of(), System.nanoTime() - begun);
        answer =
            Optional.of(
                connection.exchange(method, target, body.getBytes(UTF_8), timeout, headers));
        result = answer.get().result();
        problem = answer.get().error();
      } catch (IOException silent) {
        problem = nodes.get(current).id() + ": " + silent.getMessage();
      }
      call = RULE.after(call, result, stamps.learn(() -> path, result));
      if (call.next() == Next.UNKNOWN && (result.refusesStamp() || result.mayBeApplied())) {
        longestProblem = problem;
        break;
      }
      if (call.next() != Next.AGAIN && call.next() != Next.AT_ONCE)
        return Optional.of(new Outcome(answer.orElseThrow(), sent));
      Duration asked = answer.map(told -> told.retryAfter(nodes.size())).orElse(Duration.ZERO);
      current = (current + 1) % nodes.size();
      // A renewal cannot wait for one node while another may serve it.
      Duration pause = ++failures % nodes.size() == 0 ? PAUSE.plus(asked) : PAUSE;
      longestProblem = waited.add(result.code(), problem, pause);
      if (pause.plusNanos(System.nanoTime() - begun).compareTo(patience) > 0) break;
      NodeProcess.rest(pause);
    }
    return Optional.empty();
  }
}
