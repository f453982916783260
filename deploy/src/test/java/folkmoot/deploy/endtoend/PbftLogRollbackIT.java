package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A release must start from a PBFT log whose start has moved. */
@Tag("long")
class PbftLogRollbackIT {
  private static final int NODES = 4;
  private static final int VALUE_BYTES = 24 << 10;

  /** These are 12 MiB: the state is flushed once, and the last puts are only in the log. */
  private static final int PUTS = 512;

  private static final String KEYS = "/v1/keyspaces/ledger/keys/";

  @RegisterExtension
  static final LocalClusterExtension ground = LocalClusterExtension.unhurried(NODES);

  Path release() throws IOException, InterruptedException {
    return Release.previous();
  }

  @Test
  void thePreviousReleaseStartsFromALogThatWasNeverWrittenAnew()
      throws IOException, InterruptedException, ReflectiveOperationException {
    Path previous = release();
    Map<String, String> pinned = Map.of("MAX_FORMAT", "" + Release.format(previous));
    List<RawNode> nodes =
        IntStream.rangeClosed(1, NODES)
            .mapToObj(number -> new RawNode(ground, number, NODES).start(pinned))
            .toList();
    for (RawNode node : nodes) Poll.until(node::toString, node::isReady);
    int port = nodes.get(0).port();
    String ledger = "{\"name\":\"ledger\",\"strategy\":\"pbft\",\"replicas\":4}";
    Poll.until(
        "the keyspace",
        () ->
            Http.get(port, "/v1/keyspaces/ledger").ok()
                || Http.send(port, "POST", "/v1/keyspaces", ledger).ok());
    for (int key = 0; key < PUTS; key++) put(port, key);
    assertThat(loggedBytes(port))
        .as("the bytes in the journal")
        .isBetween(1.0 * PUTS * VALUE_BYTES, 1.4 * PUTS * VALUE_BYTES);

    nodes.forEach(RawNode::kill);
    nodes.forEach(node -> node.startRelease(previous, Map.of()));
    for (RawNode node : nodes) Poll.until(node::toString, node::isReady);

    put(port, PUTS);
    for (int key = PUTS; key >= 0; key -= 16) {
      String target = KEYS + key;
      String value = valueOf(key);
      Poll.until(target, () -> Http.get(port, target).text().contains(value));
    }
  }

  private static void put(int port, int key) {
    Poll.until("a put", () -> Http.put(port, KEYS + key, valueOf(key)).ok());
  }

  private static String valueOf(int key) {
    return '"' + "v".repeat(VALUE_BYTES) + key + '"';
  }

  private static double loggedBytes(int port) {
    return Http.get(port, "/metrics")
        .text()
        .lines()
        .filter(line -> line.startsWith("folkmoot_journal_batch_bytes_sum"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }
}
