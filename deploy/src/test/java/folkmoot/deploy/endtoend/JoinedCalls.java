package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.node.Poll;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Makes so many calls at once that the Java client joins them, at each node in turn. Whether they
 * go as bundles or as lines, each must count once.
 */
final class JoinedCalls {
  static final int KEYS = 32;

  private JoinedCalls() {}

  static void assertEachCountsOnce(List<Integer> ports) {
    assertEachCountsOnce(ports, new Counting());
  }

  /** Does the same with the client of the release that this launcher has built. */
  @SuppressWarnings("unchecked")
  static void assertEachCountsOnce(List<Integer> ports, Path release) throws IOException {
    try (URLClassLoader released = Release.classes(release, "{folkmoot-client,jackson}-*.jar")) {
      Object counting = released.loadClass(Counting.class.getName()).getConstructor().newInstance();
      assertEachCountsOnce(ports, (BiFunction<String, Duration, List<List<Long>>>) counting);
    } catch (ReflectiveOperationException missing) {
      throw new LinkageError("The client of " + release + " cannot be loaded", missing);
    }
  }

  private static void assertEachCountsOnce(
      List<Integer> ports, BiFunction<String, Duration, List<List<Long>>> counting) {
    for (int port : ports)
      assertThat(counting.apply(GrowingData.url(port), Poll.PATIENCE))
          .as("the answers of the node at port %d", port)
          .containsExactly(List.of(1L), List.of(2L), List.of(3L), List.of(3L));
  }

  /** Increments new keys three times and reads them. It needs nothing but a client. */
  public static final class Counting implements BiFunction<String, Duration, List<List<Long>>> {
    @Override
    public List<List<Long>> apply(String url, Duration timeout) {
      String prefix = UUID.randomUUID() + "/";
      try (FolkmootClient client = FolkmootClient.builder(url).timeout(timeout).build()) {
        KeyspaceClient keys = client.keyspace("default");
        List<List<Long>> rounds = new ArrayList<>();
        for (int round = 0; round < 3; round++)
          rounds.add(atOnce(key -> keys.increment(prefix + key, 1)));
        rounds.add(
            atOnce(key ->
                keys.get(prefix + key, Long.class)
                    .thenApply(found -> found.orElseThrow().value())));
        return rounds;
      }
    }

    /** Returns the different answers of one call for each key. */
    static <T> List<T> atOnce(IntFunction<CompletableFuture<T>> call) {
      List<CompletableFuture<T>> open = IntStream.range(0, KEYS).mapToObj(call).toList();
      return open.stream().map(CompletableFuture::join).distinct().toList();
    }
  }
}
