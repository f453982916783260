import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;

/**
 * This is a client of Folkmoot for Java 25 or newer. Copy the file into a package of your project.
 *
 * <pre>
 * var store = new Folkmoot(List.of("http://127.0.0.1:4001", "http://127.0.0.1:4002"));
 * store.put("name", "\"Alice\"");
 * System.out.println(store.get("name").orElseThrow().json().string("value"));
 * </pre>
 *
 * <p>One client is one session in one keyspace. Set its options before the first call. Threads may
 * share it, but the session may forget one of two calls that overlap.
 */
public final class Folkmoot {
  /**
   * An attempt gets this share of the timeout, so that a silent node leaves time for the others.
   */
  private static final double ATTEMPT_SHARE = 0.4;

  private static final int SHORTEST_ATTEMPT_MILLIS = 100;

  /** The client does not follow a leader that has failed it within this time. */
  private static final int AVOID_MILLIS = 10_000;

  /** A node sends each watch an event every 10 s. */
  private static final int SILENCE_MILLIS = 30_000;

  private static final Pattern NOT_IN_URLS = Pattern.compile("[^\\w.~!$&'()*+,;=:@/?%-]+");

  private static final Pattern JSON_ROUTE =
      Pattern.compile("/(key|health|v1)/(?!multi|keyspaces/[^/?]+/export)");
  private static final Pattern KEY_ROUTE =
      Pattern.compile("(?:/key|/v1/keyspaces/[^/?]+(?:/streams/[^/?]+)?/keys)/([^/?]+)");

  private static final Pattern WARNING = Pattern.compile("299 - \"([ !#-~]*)\"");

  private final List<Node> nodes;
  private final Set<String> warned = new HashSet<>();
  private long minute;
  private String keyspace = "/v1/keyspaces/default";
  private Map<String, String> authorization = Map.of();
  private HttpClient http = HttpClient.newHttpClient();
  private long timeoutMillis = 5000;
  private boolean idempotencyKeys = true;
  private volatile Node current;
  private volatile String session = "";

  /** At first it allows for a clock that is a second ahead of the partition. */
  private volatile long stampOffsetMillis = -1000;

  public Folkmoot(List<String> urls) {
    if (urls.isEmpty()) throw new IllegalArgumentException("At least one URL is needed");
    nodes = urls.stream().map(Node::new).toList();
    current = nodes.getFirst();
  }

  public Folkmoot keyspace(String name) {
    keyspace = "/v1/keyspaces/" + encode(name);
    return this;
  }

  public Folkmoot token(String token) {
    String text = token.replace("\uFEFF", "").strip();
    if (!text.matches("[!-~]+"))
      throw new IllegalArgumentException("A token must have only visible ASCII characters");
    authorization = Map.of("Authorization", "Bearer " + text);
    return this;
  }

  /** Trusts only the certificates in this PEM file. */
  public Folkmoot ca(Path file) throws IOException, GeneralSecurityException {
    if (nodes.stream().noneMatch(node -> node.url.getScheme().equals("https")))
      throw new IllegalArgumentException("A ca has no effect, since no URL begins with https://");
    KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    String text = new String(Files.readAllBytes(file), UTF_8).replace("\uFEFF", "");
    if (!text.contains("CERTIFICATE-----"))
      throw new IOException(file + " has no certificate in PEM: save it as UTF-8");
    var pem = new ByteArrayInputStream(text.getBytes(UTF_8));
    for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(pem))
      trusted.setCertificateEntry("ca" + trusted.size(), certificate);
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    http = HttpClient.newBuilder().sslContext(tls).build();
    return this;
  }

  /** Limits each call with all its attempts. */
  public Folkmoot timeout(Duration timeout) {
    timeoutMillis = timeout.toMillis();
    return this;
  }

  /** CRDT and quorum keyspaces need {@code false}. */
  public Folkmoot idempotencyKeys(boolean areSent) {
    idempotencyKeys = areSent;
    return this;
  }

  public String session() {
    return session;
  }

  /** Continues the session of another client. */
  public Folkmoot session(String token) {
    session = token;
    return this;
  }

  public Optional<Answer> get(String key) {
    return get(key, Map.of());
  }

  /** Returns nothing if the key does not exist. */
  public Optional<Answer> get(String key, Map<String, String> query) {
    return unlessMissing("GET", key, query, Map.of());
  }

  public Answer put(String key, String json) {
    return put(key, json, Map.of(), Map.of());
  }

  public Answer put(
      String key, String json, Map<String, String> query, Map<String, String> headers) {
    return call("PUT", path(key), json, query, headers);
  }

  public Optional<Answer> delete(String key) {
    return delete(key, Map.of(), Map.of());
  }

  /** Returns nothing if the key did not exist. */
  public Optional<Answer> delete(
      String key, Map<String, String> query, Map<String, String> headers) {
    return unlessMissing("DELETE", key, query, headers);
  }

  public Answer increment(String key, long by) {
    return increment(key, by, Map.of(), Map.of());
  }

  public Answer increment(
      String key, long by, Map<String, String> query, Map<String, String> headers) {
    return call("POST", path(key) + "/increment", "{\"by\":" + by + "}", query, headers);
  }

  /**
   * Sends any request about data. The body is JSON text, or empty. A null parameter is left out.
   */
  public Answer call(
      String method,
      String path,
      String body,
      Map<String, String> query,
      Map<String, String> headers) {
    long began = now();
    Waits waits = new Waits(began + timeoutMillis);
    boolean writes = !method.equalsIgnoreCase("GET") && !method.equalsIgnoreCase("HEAD");
    String target = target(path, query);
    Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    all.putAll(authorization);
    headers.forEach((name, value) -> all.put(name, header(name, value)));
    if (writes && idempotencyKeys) all.putIfAbsent("Idempotency-Key", "moot~" + UUID.randomUUID());
    boolean stamps =
        writes && all.containsKey("Idempotency-Key") && !all.containsKey("X-Call-Stamp");
    if (stamps) all.put("X-Call-Stamp", stamp());
    if (!session.isEmpty()) all.putIfAbsent("X-Session-Token", session);
    var request =
        HttpRequest.newBuilder()
            .method(method.toUpperCase(Locale.ROOT), BodyPublishers.ofString(whole(body)));
    all.forEach(request::header);
    boolean uncertain = false;
    for (int failures = 0; ; failures++) {
      Node node = current;
      Optional<Long> first =
          uncertain
              ? Optional.of(began - number(all.getOrDefault("X-Attempt-Age", "")))
              : Optional.empty();
      long end = Math.min(waits.deadline, now() + attemptMillis());
      Answer answer = node.checked(method, target, attempt(node, request, target, end, first));
      if (answer.isAboutAnotherKey(method, target))
        throw new Failure(
            node.invalid("is about another key: a proxy must pass the path on unchanged"), writes);
      answer.header("X-Session-Token").ifPresent(this::session);
      answer.header("Warning").ifPresent(this::logWarnings);
      if (answer.status() / 100 == 2 || answer.status() == 304) {
        if (writes) answer.header("X-Leader-Id").ifPresent(this::follow);
        return answer;
      }
      String code = answer.json().string("code");
      if (code.equals("idempotency_key_forgotten")) throw new Failure(answer, true);
      if (stamps && code.matches("stamp_too_(new|old)")) {
        boolean isTooNew = code.equals("stamp_too_new");
        long logMillis = Long.parseLong(answer.json().raw("logTime"));
        stampOffsetMillis = logMillis - System.currentTimeMillis() - (isTooNew ? 100 : 0);
        // A partition knows a late attempt by its stamp, so a call that may be applied keeps it.
        if ((uncertain && !isTooNew) || !pause(answer, failures, waits))
          throw new Failure(answer, uncertain);
        if (!uncertain) request.setHeader("X-Call-Stamp", stamp());
        continue;
      }
      if (code.equals("invalid_session_token")) session = "";
      // The log judges a condition for all attempts. Other refusals are about this one only.
      if (!answer.isTemporary())
        throw new Failure(answer, uncertain && !code.equals("precondition_failed"));
      uncertain |=
          writes
              && answer.status() != 408
              && answer.status() != 429
              && !answer.json().string("outcome").equals("not_applied");
      node.id = Optional.empty();
      node.avoidUntil = now() + AVOID_MILLIS;
      current = after(node);
      if (uncertain && !all.containsKey("Idempotency-Key")) throw new Failure(answer, true);
      if (!pause(answer, failures, waits)) throw new Failure(waits.longest, uncertain);
    }
  }

  /**
   * Gives the listener each change once and in order, and {@code progress} events between them,
   * until it returns false. Once the watch has begun, it reconnects for as long as it takes. After
   * the failure {@code compacted}, scan the keys again.
   *
   * @param after the id of an event; empty text for the next change
   */
  public void watch(String prefix, String after, Predicate<Event> listener) {
    Map<String, String> query = new TreeMap<>();
    query.put("prefix", prefix);
    if (after != null && !after.isEmpty()) query.put("from", after);
    Waits waits = new Waits(now() + timeoutMillis);
    int failures = 0;
    for (Node node = current; ; node = after(node)) {
      Answer answer = node.noAnswer("the stream has ended", "not_applied");
      HttpURLConnection connection = null;
      try {
        long end = Math.min(waits.deadline, now() + attemptMillis());
        connection = openStream(node.uri(target(keyspace + "/watch", query)));
        var head = new Answer(status(connection, end), connection.getHeaderFields(), new Json(""));
        if (head.status() == 200 && head.isOfNode()) {
          var lines = new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));
          for (Event event; (event = nextEvent(lines)) != null; ) {
            failures = 0;
            waits.deadline = Long.MAX_VALUE;
            if (!event.id().isEmpty()) query.put("from", event.id());
            if (event.type().equals("compacted"))
              throw new Failure(new Answer(410, Map.of(), event.json()), false);
            if (!event.type().equals("end") && !listener.test(event)) return;
          }
        } else {
          InputStream error = connection.getErrorStream();
          Json json = new Json(error == null ? "" : new String(error.readAllBytes(), UTF_8));
          answer = node.checked("GET", keyspace, new Answer(head.status(), head.headers(), json));
        }
      } catch (IOException cause) {
        answer = node.noAnswer(cause, "not_applied");
      } finally {
        if (connection != null) connection.disconnect();
      }
      if (!answer.isTemporary()) throw new Failure(answer, false);
      if (!pause(answer, failures++, waits)) throw new Failure(waits.longest, false);
    }
  }

  private String stamp() {
    return Math.max(1, System.currentTimeMillis() + stampOffsetMillis) + "000";
  }

  /** Logs each sentence of a node once a minute, and at most ten of them. */
  private synchronized void logWarnings(String header) {
    if (minute != now() / 60_000) warned.clear();
    minute = now() / 60_000;
    for (var found = WARNING.matcher(header); found.find(); )
      if (warned.size() < 10 && warned.add(found.group(1)))
        System.getLogger("folkmoot").log(System.Logger.Level.WARNING, found.group(1));
  }

  /** Adds the age of a repetition, if it is given the time of the first attempt. */
  private Answer attempt(
      Node node, HttpRequest.Builder request, String target, long end, Optional<Long> first) {
    boolean mayBeSent = false;
    try {
      if (node.id.isEmpty()) identify(node, end);
      // The node gives up a little earlier, so that its reason arrives.
      long timeout = Math.clamp((end - now()) * 9 / 10, 1, 30_000);
      boolean hasTimeout = target.matches(".*\\?(.*&)?timeout([=&].*)?");
      request.uri(node.uri(hasTimeout ? target : target(target, Map.of("timeout", "" + timeout))));
      mayBeSent = true;
      if (first.isEmpty()) return exchange(request, end);
      return exchange(
          request.copy().setHeader("X-Attempt-Age", "" + (1 + now() - first.get())), end);
    } catch (ConnectException | HttpConnectTimeoutException | SSLHandshakeException notConnected) {
      return node.noAnswer(notConnected, "not_applied");
    } catch (IOException cause) {
      return node.noAnswer(cause, mayBeSent ? "unknown" : "not_applied");
    }
  }

  private void identify(Node node, long end) throws IOException {
    Answer live = exchange(HttpRequest.newBuilder(node.uri("/health/live")), end);
    node.id = Optional.of(live.header("X-Served-By").orElse(""));
  }

  /**
   * The timeout of an HttpRequest tells whether it was connected, but does not cover the body of
   * its answer. That of the future does, a little later.
   */
  private Answer exchange(HttpRequest.Builder request, long end) throws IOException {
    long millis = Math.max(1, end - now());
    request.version(HttpClient.Version.HTTP_1_1).timeout(Duration.ofMillis(millis));
    var pending = http.sendAsync(request.build(), BodyHandlers.ofString());
    var response = await(pending, millis + SHORTEST_ATTEMPT_MILLIS);
    return new Answer(response.statusCode(), response.headers().map(), new Json(response.body()));
  }

  private static <T> T await(Future<T> pending, long millis) throws IOException {
    try {
      return pending.get(millis, TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof IOException cause
          ? cause
          : new IOException(failed.getCause());
    } catch (TimeoutException | InterruptedException ended) {
      pending.cancel(true);
      if (ended instanceof InterruptedException) Thread.currentThread().interrupt();
      throw new IOException(ended);
    }
  }

  /** Unlike HttpClient, this older class notices that a stream has fallen silent. */
  private HttpURLConnection openStream(URI uri) throws IOException {
    var connection = (HttpURLConnection) uri.toURL().openConnection();
    if (connection instanceof HttpsURLConnection secure)
      secure.setSSLSocketFactory(http.sslContext().getSocketFactory());
    connection.setInstanceFollowRedirects(false);
    connection.setConnectTimeout(attemptMillis());
    connection.setReadTimeout(SILENCE_MILLIS);
    authorization.forEach(connection::setRequestProperty);
    return connection;
  }

  /** The connection has one timeout for all its reads, which is too long for the first. */
  private static int status(HttpURLConnection connection, long end) throws IOException {
    var pending = new FutureTask<>(connection::getResponseCode);
    Thread.ofPlatform().name("folkmoot-watch").daemon().start(pending);
    return await(pending, Math.max(1, end - now()));
  }

  private static Event nextEvent(BufferedReader lines) throws IOException {
    Map<String, String> fields = new HashMap<>();
    for (String line; (line = lines.readLine()) != null; ) {
      if (Thread.currentThread().isInterrupted()) throw new IOException("interrupted");
      String[] parts = line.split(": ?", 2);
      if (parts.length == 2) fields.put(parts[0], parts[1]);
      if (line.isEmpty() && fields.containsKey("data"))
        return new Event(
            fields.get("event"), fields.getOrDefault("id", ""), new Json(fields.get("data")));
    }
    return null;
  }

  private Optional<Answer> unlessMissing(
      String method, String key, Map<String, String> query, Map<String, String> headers) {
    try {
      return Optional.of(call(method, path(key), "", query, headers));
    } catch (Failure failure) {
      if (failure.code.equals("key_not_found")) return Optional.empty();
      throw failure;
    }
  }

  /** Changes to the leader, or else to a node that may turn out to be the leader. */
  private void follow(String leader) {
    if (current.id.equals(Optional.of(leader))) return;
    current = usable(Optional.of(leader)).or(() -> usable(Optional.empty())).orElse(current);
  }

  private Optional<Node> usable(Optional<String> id) {
    return nodes.stream().filter(node -> node.id.equals(id) && node.avoidUntil <= now()).findAny();
  }

  private Node after(Node node) {
    return nodes.get((nodes.indexOf(node) + 1) % nodes.size());
  }

  /** Waits for the next attempt. Returns false at once if there is no time for one. */
  private boolean pause(Answer answer, int failures, Waits waits) {
    long asked = answer.header("Retry-After").map(Folkmoot::retryAfterMillis).orElse(0L);
    // A maintenance page speaks only for its URL.
    if (answer.status() >= 500 && nodes.size() > 1) asked = Math.min(asked, 1000);
    long millis = asked + (long) ((10 << Math.min(failures, 5)) * (1 + Math.random()));
    waits.add(answer, now() + millis);
    if (now() + millis + SHORTEST_ATTEMPT_MILLIS > waits.deadline) return false;
    try {
      Thread.sleep(millis);
      return true;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** The header has a date or seconds. */
  private static long retryAfterMillis(String header) {
    try {
      Instant date = DateTimeFormatter.RFC_1123_DATE_TIME.parse(header, Instant::from);
      return Math.max(0, date.toEpochMilli() - System.currentTimeMillis());
    } catch (DateTimeException noDate) {
      return 1000 * number(header);
    }
  }

  private static long number(String header) {
    return header.matches("\\d{1,12}") ? Long.parseLong(header) : 0;
  }

  private int attemptMillis() {
    return (int) (timeoutMillis * ATTEMPT_SHARE);
  }

  private String path(String key) {
    return keyspace + "/keys/" + encode(key);
  }

  /** Keeps the escapes and the query that the path has, and adds the parameters that are set. */
  private static String target(String path, Map<String, String> query) {
    if (!path.startsWith("/")) throw new IllegalArgumentException("A path must begin with /");
    var target =
        new StringBuilder(NOT_IN_URLS.matcher(path).replaceAll(text -> encode(text.group())));
    query.forEach((name, value) -> {
      if (value != null)
        target
            .append(target.indexOf("?") < 0 ? '?' : '&')
            .append(encode(name) + "=" + encode(value));
    });
    return target.toString();
  }

  private static String encode(String text) {
    return URLEncoder.encode(whole(text), UTF_8).replace("+", "%20");
  }

  /** Java would send a question mark instead. */
  private static String whole(String text) {
    if (UTF_8.newEncoder().canEncode(text)) return text;
    throw new IllegalArgumentException("A text must not have half a surrogate pair");
  }

  /** A missing value is refused: without its If-Match, a write would have no condition. */
  private static String header(String name, String value) {
    if (value != null && value.matches("[\t -~]*")) return value;
    throw new IllegalArgumentException(
        "The header " + name + " must be one line of ASCII characters");
  }

  private static long now() {
    return System.nanoTime() / 1_000_000;
  }

  /**
   * Knows which failure has taken most of the time of a call. Its last attempt is short, and often
   * meets another.
   */
  private static final class Waits {
    private final Map<String, Long> millisByCode = new HashMap<>();
    private long counted = now();
    long deadline;
    Answer longest;

    Waits(long deadline) {
      this.deadline = deadline;
    }

    void add(Answer answer, long pauseEnd) {
      long until = Math.min(pauseEnd, deadline);
      long millis = millisByCode.merge(answer.json().string("code"), until - counted, Long::sum);
      counted = until;
      if (millisByCode.values().stream().allMatch(other -> other <= millis)) longest = answer;
    }
  }

  /** Holds what a node has answered. The status is 0 if it has not. */
  public record Answer(int status, Map<String, List<String>> headers, Json json) {
    public Optional<String> header(String name) {
      return headers.keySet().stream()
          .filter(name::equalsIgnoreCase)
          .findAny()
          .map(found -> headers.get(found).getFirst());
    }

    private boolean isOfNode() {
      return header("X-Served-By").isPresent()
          || header("Access-Control-Expose-Headers").orElse("").contains("X-Served-By");
    }

    private boolean hasBody(String method) {
      return status / 100 == 2
          && !method.equalsIgnoreCase("HEAD")
          && !method.equalsIgnoreCase("OPTIONS");
    }

    /**
     * A plug-in need not name the key, but a proxy that resolves ".." may reach any other route.
     */
    private boolean isAboutAnotherKey(String method, String target) {
      var route = KEY_ROUTE.matcher(target);
      if (!route.lookingAt()) return false;
      String key = URLDecoder.decode(route.group(1).replace("+", "%2B"), UTF_8);
      if (status == 404 && key.contains("/") && json.string("code").equals("not_found"))
        return true;
      String named = json.text().startsWith("{") ? json.string("key") : "";
      return named.isEmpty()
          ? hasBody(method) && ("/" + key + "/").contains("/../")
          : !named.equals(key);
    }

    private boolean isTemporary() {
      return status <= 0 || status == 408 || status == 429 || status >= 500;
    }
  }

  /** Holds one event of a watch. */
  public record Event(String type, String id, Json json) {}

  /** A call has failed. If the outcome is "unknown", its write may be applied, now or later. */
  public static final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1;

    public final transient Answer answer;
    public final String code;
    public final String outcome;

    private Failure(Answer answer, boolean uncertain) {
      super(answer.json().string("error") + " (status " + answer.status() + ")");
      this.answer = answer;
      this.code = answer.json().string("code");
      this.outcome = uncertain ? "unknown" : "not_applied";
    }
  }

  /** Finds the fields of a JSON object. For more, give the text to your JSON library. */
  public record Json(String text) {
    /** Returns the JSON text of a field, or empty text if there is no such field. */
    public String raw(String name) {
      String wanted = '"' + name + '"';
      int depth = 0;
      int lastString = 0;
      int start = -1;
      for (int at = 0; at < text.length(); at++) {
        char next = text.charAt(at);
        if (depth == 1 && start >= 0 && (next == ',' || next == '}'))
          return text.substring(start, at).strip();
        if (depth == 1 && next == ':' && text.startsWith(wanted, lastString)) start = at + 1;
        if (next == '{' || next == '[') depth++;
        if (next == '}' || next == ']') depth--;
        if (next != '"') continue;
        lastString = at++;
        while (at < text.length() && text.charAt(at) != '"') at += text.charAt(at) == '\\' ? 2 : 1;
      }
      return "";
    }

    /** Counts the braces, since a body without a length may be cut off behind an inner object. */
    private boolean isObject() {
      int depth = 0;
      boolean isInString = false;
      for (int at = 0; at < text.length(); at++) {
        char next = text.charAt(at);
        if (next == '\\') at++;
        else if (next == '"') isInString = !isInString;
        else if (next == '{' && !isInString) depth++;
        else if (next == '}' && !isInString) depth--;
      }
      return depth == 0 && text.strip().startsWith("{") && text.strip().endsWith("}");
    }

    /** Returns the same, but a string without its quotes and escapes. */
    public String string(String name) {
      String raw = raw(name);
      if (!raw.startsWith("\"")) return raw;
      StringBuilder plain = new StringBuilder();
      for (int at = 1; at < raw.length() - 1; at++) {
        if (raw.charAt(at) != '\\') {
          plain.append(raw.charAt(at));
        } else if (raw.charAt(++at) == 'u') {
          plain.append((char) Integer.parseInt(raw, at + 1, at + 5, 16));
          at += 4;
        } else {
          plain.append("\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(raw.charAt(at))));
        }
      }
      return plain.toString();
    }
  }

  /** Keeps one URL, and the id of the node that answers there. */
  private static final class Node {
    final URI url;
    volatile Optional<String> id = Optional.empty();
    volatile long avoidUntil = now();

    Node(String url) {
      if (!url.matches("https?://[^/?#@\\s]+/?"))
        throw new IllegalArgumentException(
            "A URL must be http://host:port or https://host:port, not "
                + url.replaceFirst("(?s)^(https?://)?.*@", "$1***@"));
      this.url = URI.create(url.replaceFirst("/$", ""));
      if (this.url.getHost() == null && !url.matches("http://[\\w.-]+(:\\d+)?/?"))
        throw new IllegalArgumentException(
            url + " has no valid host and port; with https, the JDK takes no '_' in a host");
    }

    /** HttpClient takes no host with an underscore, so it gets the address of such a host. */
    URI uri(String target) throws IOException {
      if (url.getHost() != null) return URI.create(url + target);
      String host = url.getAuthority().replaceFirst(":\\d*$", "");
      String address = InetAddress.getByName(host).getHostAddress();
      String port = url.getAuthority().substring(host.length());
      return URI.create(
          "http://" + (address.contains(":") ? "[" + address + "]" : address) + port + target);
    }

    /** Replaces a page of a proxy that looks like a result. */
    Answer checked(String method, String target, Answer answer) {
      int status = answer.status();
      boolean isResult = (status > 0 && status < 400) || status == 404;
      boolean mayBeEmpty =
          method.matches("(?i)HEAD|OPTIONS") || (method.equalsIgnoreCase("GET") && status == 304);
      boolean lacksObject =
          !mayBeEmpty && JSON_ROUTE.matcher(target).lookingAt() && !answer.json().isObject();
      return isResult && (lacksObject || !answer.isOfNode())
          ? invalid(
              "with the status " + status + " is not from a node: check the URL and its proxy")
          : answer;
    }

    Answer invalid(String problem) {
      String json = "{\"error\":\"The answer of %s %s\",\"code\":\"invalid_answer\"}";
      return new Answer(0, Map.of(), new Json(json.formatted(url, problem)));
    }

    Answer noAnswer(Object cause, String outcome) {
      String error = (url + " does not answer: " + cause).replaceAll("[\"\\\\\\p{Cntrl}]", " ");
      String json = "{\"error\":\"%s\",\"code\":\"no_answer\",\"outcome\":\"%s\"}";
      return new Answer(0, Map.of(), new Json(json.formatted(error, outcome)));
    }
  }
}
