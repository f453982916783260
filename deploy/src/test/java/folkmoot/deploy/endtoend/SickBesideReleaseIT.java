package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first node falls ill during an upgrade, while the others still run 1.0.0. */
@Tag("older-releases")
@EnabledOnOs(OS.LINUX)
class SickBesideReleaseIT {
  private static final Duration BALANCE_AFTER = Duration.ofSeconds(2);
  private static final String KEYSPACE = "/v1/keyspaces/shared";

  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.unhurried(
          3, "-Dfolkmoot.placement.balance-after=" + BALANCE_AFTER.toSeconds() + "s");

  private static SickDisk disk;
  private static RawNode sick;
  private static RawNode older;
  private static int acknowledged;

  @BeforeAll
  static void startNodes() throws IOException, InterruptedException {
    Path previous = Release.launcher(Release.OF_FORMAT_19);
    disk = new SickDisk(ground.home());
    List<RawNode> nodes = RawNode.three(ground);
    sick = nodes.get(0).start(disk.environment());
    older = nodes.get(1).startRelease(previous, Map.of());
    nodes.get(2).startRelease(previous, Map.of());
    for (RawNode node : nodes) Poll.until(node::toString, node::isReady);
    String settings = "{\"name\":\"shared\",\"partitions\":6}";
    Poll.until(
        older::toString,
        () ->
            Http.get(older.port(), KEYSPACE).ok()
                || Http.send(older.port(), "POST", "/v1/keyspaces", settings).ok());
    writeUntil(() -> ledBySickNode() >= 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"hung-syncs node-1", "slow-syncs node-1 1000"})
  void theOlderNodesTakeOverAndGiveItsShareBack(String illness) throws IOException {
    disk.infect(illness);
    try {
      writeUntil(() -> ledBySickNode() == 0 && write());
      Poll.during(
          BALANCE_AFTER.multipliedBy(3),
          () -> {
            write();
            assertThat(ledBySickNode()).isZero();
          });
    } finally {
      disk.cure();
    }
    writeUntil(() -> sick.isReady() && ledBySickNode() >= 2);
    for (int key = 0; key < acknowledged; key++) {
      String target = KEYSPACE + "/keys/" + key;
      Poll.until(target, () -> Http.get(sick.port(), target).ok());
    }
  }

  private static int ledBySickNode() {
    List<String> leaders = Http.get(older.port(), KEYSPACE).json().findValuesAsText("leader");
    return Collections.frequency(leaders, sick.id());
  }

  private static boolean write() {
    boolean isWritten = Http.put(older.port(), KEYSPACE + "/keys/" + acknowledged, "1").ok();
    if (isWritten) acknowledged++;
    return isWritten;
  }

  /** Only a disk that is used can show an illness. */
  private static void writeUntil(BooleanSupplier holds) {
    Poll.until(
        () -> Http.get(older.port(), KEYSPACE).text() + sick,
        () -> {
          write();
          return holds.getAsBoolean();
        });
  }
}
