package folkmoot.deploy.lock;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.client.transport.CallStamps;
import folkmoot.client.transport.LongestWait;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Sends the requests about one lock. It gives up a silent node early enough to ask the others
 * within the TTL. Safe for use by many threads.
 */
public final class LockClient {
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
    Map<String, String> key = newKey();
    while (true) {
      long left = Math.max(0, (end - System.nanoTime()) / 1_000_000);
      String body =
          body().put("owner", owner).put("waitMs", Math.min(left, WAIT_MILLIS)).toString();
      HttpAnswer answer =
          send("PUT", path, body, key, ACQUIRE_TIMEOUT, ACQUIRE_PATIENCE.plusMillis(left))
              .orElseThrow(
                  () ->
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
        .orElseThrow(
            () ->
                Failure.unavailable(
                    "the lock ended before the command could start: try a longer --ttl"));
  }

  /** A renewal has no idempotency key: a remembered answer would not have extended the lock now. */
  Optional<Outcome> renew(long token) {
    return send(
        "POST",
        path + "/renew",
        body().put("fencingToken", token).toString(),
        Map.of(),
        timeout(),
        ttl);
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

  private static Map<String, String> newKey() {
    return Map.of("Idempotency-Key", "lock-" + UUID.randomUUID());
  }

  private Optional<Outcome> send(
      String method,
      String target,
      String body,
      Map<String, String> key,
      Duration timeout,
      Duration patience) {
    long begun = System.nanoTime();
    int failures = 0;
    CallStamps.Stamp stamp = stamps.next(() -> path);
    boolean mayBeApplied = false;
    LongestWait<String> waited = new LongestWait<>(begun, patience);
    for (long sent = begun; sent - begun < patience.toNanos(); sent = System.nanoTime()) {
      Duration asked = Duration.ZERO;
      String problemCode = "";
      String problem;
      Map<String, String> headers = new HashMap<>(key);
      if (!key.isEmpty()) headers.put(CallStamps.HEADER, Long.toString(stamp.value()));
      if (!key.isEmpty() && mayBeApplied)
        headers.put("X-Attempt-Age", Long.toString(1 + (sent - begun) / 1_000_000));
      boolean isSent = false;
      try (HttpConnection connection =
          HttpConnection.open(nodes.get(current).endpoint(), timeout)) {
        isSent = true;
        HttpAnswer answer =
            connection.exchange(method, target, body.getBytes(UTF_8), timeout, headers);
        ExitCode code = Verdict.of(answer, true);
        boolean refusesStamp = CallStamps.isRefusal(answer.code());
        if (refusesStamp) {
          long logMillis = answer.json().path(CallStamps.LOG_TIME).asLong();
          if (!stamp.onRefusal(path, answer.code(), logMillis, mayBeApplied)) {
            longestProblem = answer.error();
            break;
          }
        }
        mayBeApplied |= code == ExitCode.UNKNOWN_OUTCOME;
        if (!refusesStamp && code != ExitCode.UNAVAILABLE && code != ExitCode.UNKNOWN_OUTCOME)
          return Optional.of(new Outcome(answer, sent));
        problemCode = answer.json().path("code").asText();
        problem = answer.error();
        asked = answer.retryAfter(nodes.size());
      } catch (IOException silent) {
        mayBeApplied |= isSent;
        problem = nodes.get(current).id() + ": " + silent.getMessage();
      }
      current = (current + 1) % nodes.size();
      // A renewal cannot wait for one node while another may serve it.
      Duration pause = ++failures % nodes.size() == 0 ? PAUSE.plus(asked) : PAUSE;
      longestProblem = waited.add(problemCode, problem, pause);
      if (pause.plusNanos(System.nanoTime() - begun).compareTo(patience) > 0) break;
      NodeProcess.rest(pause);
    }
    return Optional.empty();
  }
}
