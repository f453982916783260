package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.JoinedCalls.Counting.atOnce;
import static folkmoot.node.Poll.PATIENCE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Txn;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.Home;
import folkmoot.deploy.cluster.Placement;
import folkmoot.deploy.cluster.ProcessIdentity;
import folkmoot.deploy.endtoend.LocalClusterExtension.Command;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.deploy.endtoend.RecordedRequest.Answer;
import folkmoot.deploy.endtoend.Recording.Exchange;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Runs the clients of a release against a proxy, which passes their requests to the first node, one
 * at a time, and keeps them with their answers.
 */
final class ReleasedClients implements AutoCloseable {
  private final Path launcher;
  private final Path home;
  private final HttpServer proxy;
  private final List<Exchange> exchanges = new CopyOnWriteArrayList<>();

  /** The first {@code moot} has no {@code --url}, so the proxy poses as a local node that runs. */
  ReleasedClients(Path launcher, Path home, long pidOfNode) throws IOException {
    this.launcher = launcher;
    this.home = home;
    proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    Cluster cluster = Cluster.plan("recorded", Placement.OCEAN, 1, port(), home);
    new Home(home).keep(cluster);
    Files.createDirectories(cluster.node("n1").data());
    ProcessIdentity.of(pidOfNode).orElseThrow().write(cluster.node("n1").pidFile());
    proxy.createContext("/", this::pass);
    proxy.start();
  }

  private int port() {
    return proxy.getAddress().getPort();
  }

  List<Exchange> exchanges() {
    return List.copyOf(exchanges);
  }

  private void pass(HttpExchange call) throws IOException {
    try (call) {
      RecordedRequest request =
          new RecordedRequest(
              call.getRequestMethod(),
              call.getRequestURI().toString(),
              RecordedRequest.passed(call.getRequestHeaders()),
              new String(call.getRequestBody().readAllBytes(), ISO_8859_1),
              null);
      Answer answer = request.send(ReleasedNodes.FIRST_PORT);
      exchanges.add(new Exchange(request, answer));
      answer.headers().forEach(call.getResponseHeaders()::add);
      byte[] body = answer.body().getBytes(ISO_8859_1);
      call.sendResponseHeaders(answer.status(), body.length == 0 ? -1 : body.length);
      call.getResponseBody().write(body);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  Said moot(String... words) throws IOException {
    List<String> line = new ArrayList<>(List.of(launcher.toString()));
    line.addAll(List.of(words));
    Path out = home.resolve("out");
    Path err = home.resolve("err");
    ProcessBuilder builder = new ProcessBuilder(line).directory(home.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("MOOT_"));
    builder.environment().put("MOOT_HOME", home.toString());
    builder.environment().put("MOOT_URL", GrowingData.url(port()));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.redirectOutput(out.toFile()).redirectError(err.toFile());
    return LocalClusterExtension.await(
        new Command(String.join(" ", words), builder.start(), out, err));
  }

  /** Makes calls with {@code share/clients/Folkmoot.java}, which this loader has compiled. */
  void callWithSingleFile(ClassLoader release) throws ReflectiveOperationException {
    Object client =
        release
            .loadClass("Folkmoot")
            .getConstructor(List.class)
            .newInstance(List.of(GrowingData.url(port())));
    Codecs.call(client, "timeout", PATIENCE);
    Codecs.call(client, "put", "single", "\"file\"");
    Codecs.call(client, "increment", "single-count", 2L);
    Codecs.call(client, "get", "single");
    Codecs.call(client, "delete", "single");
  }

  /** Makes calls with the {@code folkmoot-client} of this loader. */
  void callWithTypedClient(ClassLoader release) throws ReflectiveOperationException {
    Class<?> calls = release.loadClass(TypedCalls.class.getName());
    Codecs.call(calls, "make", GrowingData.url(port()), PATIENCE);
  }

  @Override
  public void close() {
    proxy.stop(0);
  }

  /** Makes single calls, and so many at once that the client joins them. */
  static final class TypedCalls {
    private TypedCalls() {}

    static void make(String url, Duration timeout) {
      try (FolkmootClient client = FolkmootClient.builder(url).timeout(timeout).build()) {
        KeyspaceClient keys = client.keyspace("default");
        keys.put("typed", "x".repeat(20_000)).join();
        keys.transact(Txn.when().then(Txn.increment("typed-count", 1))).join();
        keys.delete("typed").join();
        client.keyspace("carts").counter("typed").increment(2).join();
        KeyspaceClient bank = client.keyspace("bank");
        // The client sends bundles only when a node has confirmed that it takes them.
        for (int round = 0; round < 2; round++) {
          atOnce(key -> keys.increment("joined-" + key, 1));
          atOnce(key -> keys.get("joined-" + key, Long.class));
          atOnce(key -> bank.entity(Tallies.TYPE, "joined-" + key).ask(new Tallies.Add(1)));
        }
      }
    }
  }
}
