package orders;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Runs instances of a packaged jar, and calls them. */
final class Instances implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofMinutes(5);
  static final Path JAR = Path.of("target/orders.jar");
  static final int NODES = 14_610;
  private static final int WEB = 14_600;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Map<Integer, Process> instances = new TreeMap<>();
  private final Path folder;
  private final String name;

  /** Each name has data folders and logs of its own. */
  Instances(Path folder, String name) {
    this.folder = folder;
    this.name = name;
  }

  private Path log(int instance) {
    return Path.of("target", name + "-" + instance + ".log");
  }

  void stop(int instance) {
    instances.get(instance).destroy();
    await("the stop", () -> !instances.get(instance).isAlive());
  }

  void kill(int instance) {
    instances.get(instance).destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    instances.keySet().forEach(this::kill);
  }

  void awaitReady(int... all) {
    for (int instance : all) send(instance, "GET", "/actuator/health/readiness", "");
  }

  Stream<String> lines(int instance, String path) throws IOException, InterruptedException {
    return http.send(request(instance, "GET", path, ""), HttpResponse.BodyHandlers.ofLines())
        .body();
  }

  void start(int instance, Path jar, String... more) throws IOException {
    if (!instances.containsKey(instance)) Files.deleteIfExists(log(instance));
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-jar",
                jar.toString(),
                "--spring.config.import=file:src/test/resources/shared-cores.properties",
                "--server.port=" + (WEB + instance),
                "--folkmoot.node-id=node-" + (instance + 1),
                "--folkmoot.http-port=" + (NODES + instance),
                "--folkmoot.data-dir=" + folder.resolve(name + instance)));
    command.addAll(List.of(more));
    instances.put(
        instance,
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log(instance).toFile()))
            .start());
  }

  private static HttpRequest request(int instance, String method, String path, String body) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + (WEB + instance) + path))
        .header("Content-Type", "application/json")
        .timeout(PATIENCE)
        .method(method, HttpRequest.BodyPublishers.ofString(body))
        .build();
  }

  Optional<JsonNode> attempt(int instance, String method, String path, String body) {
    try {
      HttpResponse<String> answer =
          http.send(request(instance, method, path, body), HttpResponse.BodyHandlers.ofString());
      return answer.statusCode() == 200
          ? Optional.of(new ObjectMapper().readTree(answer.body()))
          : Optional.empty();
    } catch (IOException down) {
      return Optional.empty();
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  JsonNode send(int instance, String method, String path, String body) {
    List<JsonNode> answers = new ArrayList<>();
    await(
        path,
        () -> {
          assertTrue(instances.get(instance).isAlive(), "see " + log(instance));
          return answers.addAll(attempt(instance, method, path, body).stream().toList());
        });
    return answers.get(0);
  }

  static void await(String what, BooleanSupplier condition) {
    for (long began = System.nanoTime();
        !condition.getAsBoolean();
        LockSupport.parkNanos(100_000_000))
      assertTrue(System.nanoTime() - began < PATIENCE.toNanos(), what);
  }
}
