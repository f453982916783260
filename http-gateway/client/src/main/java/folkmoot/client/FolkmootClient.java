package folkmoot.client;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.client.transport.Transport;
import folkmoot.entity.json.ValueJson;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * Calls a cluster, or an embedded node. Any number of threads may share a client.
 *
 * <p>No call blocks, and a callback may. A call is repeated until its timeout, and a write is
 * applied once. A future fails with a {@link FolkmootException}, which says whether a write may
 * have been applied. Calls that are open at the same time have no order. If too many calls or bytes
 * are open, a call returns a future that has already failed with {@code too_many_calls}.
 */
public interface FolkmootClient extends AutoCloseable {
  /**
   * Begins to describe a client of the nodes at these URLs, such as {@code http://10.0.0.1:4000}.
   *
   * @throws IllegalArgumentException if there is no URL, or one is not valid
   */
  static Builder builder(String... urls) {
    return new Builder(urls);
  }

  /** Returns the calls of a keyspace. That asks no node. */
  KeyspaceClient keyspace(String name);

  /**
   * Creates a keyspace with the settings of {@code POST /v1/keyspaces}, such as {@code strategy}.
   */
  CompletableFuture<Void> createKeyspace(String name, Map<String, ?> settings);

  /**
   * Creates a keyspace unless it exists, so that each start of an application may call this. It
   * fails with {@code keyspace_exists} only if one of the given settings differs. The number of
   * partitions before a split does not count as different.
   */
  default CompletableFuture<Void> ensureKeyspace(String name, Map<String, ?> settings) {
    return WantedKeyspace.ensure(this, name, settings);
  }

  /** Takes a lock, or returns nothing if it is held. {@code owner} is only a label. */
  default CompletableFuture<Optional<HeldLock>> lock(String name, String owner, Duration ttl) {
    return lock(name, owner, ttl, Duration.ZERO);
  }

  /** Takes a lock, and waits so long in its queue if it is held. */
  CompletableFuture<Optional<HeldLock>> lock(
      String name, String owner, Duration ttl, Duration wait);

  /**
   * Calls any route of the HTTP API that answers with JSON.
   *
   * @param path with its query, percent-encoded
   * @param json the body; null or empty for none
   */
  CompletableFuture<JsonNode> call(String method, String path, String json);

  /** Does the same with options, such as the idempotency key of a batch or of a saga. */
  default CompletableFuture<JsonNode> call(
      String method, String path, String json, WriteOptions options) {
    return CompletableFuture.failedFuture(
        new UnsupportedOperationException("this client takes no options for a call"));
  }

  /**
   * Returns a view that carries a session token from call to call, and so runs one call at a time.
   * Closing it does nothing.
   */
  FolkmootClient session();

  /** Fails the calls that are open, and stops renewing locks. */
  @Override
  void close();

  /** Describes a client of remote nodes. */
  final class Builder {
    private final List<URI> urls;
    private Supplier<String> token = () -> "";
    private final List<String> tokenSources = new ArrayList<>();
    private Optional<Path> ca = Optional.empty();
    private Duration timeout = Duration.ofSeconds(5);
    private Optional<Executor> executor = Optional.empty();
    private Optional<ObjectMapper> mapper = Optional.empty();

    private Builder(String... urls) {
      if (urls.length == 0) throw new IllegalArgumentException("a client needs the URL of a node");
      this.urls = Stream.of(urls).map(HttpNodes::parseUrl).toList();
    }

    /** Sets the text of an access token. */
    public Builder token(String token) {
      String checked = Credentials.checkedToken(token);
      this.token = () -> checked;
      if (!checked.isEmpty() || !tokenSources.isEmpty()) tokenSources.add("token");
      return this;
    }

    /**
     * Names a file with an access token. It may be replaced while the client runs.
     *
     * @throws IllegalArgumentException if it cannot be read now
     */
    public Builder tokenFile(Path file) {
      this.token = Credentials.token(file);
      tokenSources.add("tokenFile");
      return this;
    }

    /**
     * Names a PEM file with the CA of the cluster. It may be replaced while the client runs.
     * Without it, the CAs of the JVM count.
     */
    public Builder ca(Path pemFile) {
      this.ca = Optional.of(pemFile);
      return this;
    }

    /** Limits a call with all its attempts. The default is 5 s, and the range 10 ms to a day. */
    public Builder timeout(Duration timeout) {
      this.timeout = timeout;
      return this;
    }

    /**
     * Sets where callbacks run. By default that is one thread, and a further one for each that
     * blocks.
     */
    public Builder executor(Executor executor) {
      this.executor = Optional.of(executor);
      return this;
    }

    /** Sets what maps values to JSON and back. */
    public Builder mapper(ObjectMapper mapper) {
      this.mapper = Optional.of(mapper);
      return this;
    }

    /**
     * Makes the client. It connects with its first call.
     *
     * @throws IllegalArgumentException if the timeout is not allowed, the file of the CA cannot be
     *     used, or a value would have no effect
     */
    public FolkmootClient build() {
      Clients.requireJackson();
      refuseUnusedValues();
      return build(new Threads(executor));
    }

    private void refuseUnusedValues() {
      if (tokenSources.contains("token") && tokenSources.contains("tokenFile"))
        throw new IllegalArgumentException("the client has token and tokenFile: give it only one");
      if (ca.isPresent() && urls.stream().noneMatch(url -> url.getScheme().equals("https")))
        throw new IllegalArgumentException(
            "the ca has no effect, since no URL begins with https://: change them, or leave it out");
    }

    FolkmootClient build(Threads threads) {
      Optional<SSLContext> tls = ca.map(Credentials::trusting);
      Duration toConnect = timeout.multipliedBy(3).dividedBy(10);
      boolean isDirect = SocketNodes.reaches(urls);
      // The client of the JDK takes no host with an underscore.
      boolean hasUnderscore = urls.stream().anyMatch(url -> url.getHost() == null);
      if (hasUnderscore && !isDirect)
        throw new IllegalArgumentException(
            "a host with '_' needs direct connections: name all nodes in http.nonProxyHosts");
      Transport plain =
          hasUnderscore
              ? new SocketNodes(urls, token, tls, toConnect, threads)
              : new HttpNodes(urls, token, tls, toConnect, threads);
      Transport joined = isDirect ? new SocketNodes(urls, token, tls, toConnect, threads) : plain;
      Transport transport = new HttpTransport(plain, joined, threads, timeout);
      Duration toProbe = timeout.dividedBy(5).multipliedBy(2);
      if (urls.stream().anyMatch(url -> url.getScheme().equals("https")))
        transport =
            new HandshakeFirst(
                transport,
                urls,
                node ->
                    joined.send(node, NodeChoice.PROBE).orTimeout(toProbe.toNanos(), NANOSECONDS),
                ca.map(file -> "a CA in " + file)
                    .orElse("a public CA; give the client the cluster's ca.crt as its ca"));
      return DefaultClient.of(
          transport, threads, timeout, mapper.orElseGet(() -> ValueJson.MAPPER));
    }
  }
}
