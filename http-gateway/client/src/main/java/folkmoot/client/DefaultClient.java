package folkmoot.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Transport;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Turns the calls of a client into requests of the HTTP API, for any transport. */
final class DefaultClient implements FolkmootClient {
  private static final Duration READY_POLL = Duration.ofMillis(20);

  private final Calls calls;
  private final boolean isSession;

  private DefaultClient(Calls calls, boolean isSession) {
    this.calls = calls;
    this.isSession = isSession;
  }

  static DefaultClient of(
      Transport transport, Threads threads, Duration timeout, ObjectMapper mapper) {
    Cluster cluster = new Cluster(transport, threads, timeout);
    return new DefaultClient(new Calls(cluster, cluster::run, new Values(mapper), true), false);
  }

  @Override
  public KeyspaceClient keyspace(String name) {
    return new KeyspaceClient(calls, name);
  }

  @Override
  public CompletableFuture<Void> createKeyspace(String name, Map<String, ?> settings) {
    Map<String, Object> body = new LinkedHashMap<>(settings);
    Object other = body.put("name", name);
    return calls.ask(
        () -> {
          if (other != null && !other.equals(name))
            throw FolkmootException.refused(
                "invalid_call",
                "The keyspace " + name + " has the name " + other + " in its settings",
                null);
          return Call.admin("POST", "/v1/keyspaces", Values.plain(body));
        },
        response -> {
          calls.cluster().partitions().forget(name);
          return null;
        });
  }

  @Override
  public CompletableFuture<Optional<HeldLock>> lock(
      String name, String owner, Duration ttl, Duration wait) {
    return LockAttempt.start(calls, name, owner, ttl, wait);
  }

  @Override
  public CompletableFuture<JsonNode> call(String method, String path, String json) {
    return call(method, path, json, WriteOptions.NONE);
  }

  @Override
  public CompletableFuture<JsonNode> call(
      String method, String path, String json, WriteOptions options) {
    return calls.ask(
        () -> options.addTo(Call.any(method, path, json == null ? "" : json)),
        response -> calls.values().read(response.body(), JsonNode.class));
  }

  @Override
  public FolkmootClient session() {
    return new DefaultClient(
        new Calls(calls.cluster(), new Session(calls.cluster())::run, calls.values()), true);
  }

  FolkmootClient withoutSpans() {
    return new DefaultClient(
        new Calls(
            calls.cluster(), calls.runner(), calls.values(), false, Optional.of(CallTrace.NONE)),
        true);
  }

  @SuppressWarnings("FutureReturnValueIgnored")
  void awaitReady(CompletableFuture<Void> ready) {
    Cluster cluster = calls.cluster();
    cluster
        .send(0, new Request("GET", "/health/ready", Map.of(), "", false), cluster.timeout())
        .whenComplete((response, failure) -> {
          if (failure == null && response.isOk())
            cluster.threads().callBack(() -> ready.complete(null));
          else cluster.threads().after(READY_POLL, () -> awaitReady(ready));
        });
  }

  @Override
  public void close() {
    if (!isSession) calls.cluster().close();
  }
}
