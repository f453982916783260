package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.Weighings.OF_JAVA_17;
import static folkmoot.deploy.endtoend.Weighings.OF_THIS_JAVA;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Goes forward and back between this version and the previous release, which runs on {@link
 * Java17}. Entities on Raft and on PBFT get commands meanwhile, and repetitions of some.
 */
@Tag("long")
class RollbackIT extends RollingBackWithEvents {
  /** The second one is of PBFT, where the node that is asked runs the command. */
  private static final List<String> ENTITIES = List.of("bank", "signed");

  @RegisterExtension static final LocalClusterExtension ground = newGround();

  private final Weighings weighings = new Weighings(this, ENTITIES);
  private Path java17;
  private TallyWriter commands;
  private String keyOnJava17;

  RollbackIT() {
    super(ground);
  }

  @BeforeAll
  void startThePreviousRelease()
      throws IOException, InterruptedException, ReflectiveOperationException {
    java17 = Java17.home().toRealPath();
    startWithEvents(Release.previous(), List.of(Scales.class));
    String signed = "{\"name\":\"signed\",\"strategy\":\"pbft\",\"content\":\"entities\"}";
    awaitAnswer("POST", "/v1/keyspaces", signed, "keyspace_exists");
    weighings.weigh(ground.port(1), "before", OF_JAVA_17);
    keyOnJava17 = weighings.keyOfReplay(ground.port(1), OF_JAVA_17);
    commands = new TallyWriter(GrowingData.urls(ground, NODES), ENTITIES);
    commands.awaitMoreCommands();
    awaitTheFormatOfTheRelease();
    assertNodesOn(java17);
  }

  @AfterAll
  void stopCommands() {
    if (commands != null) commands.close();
  }

  @Test
  @Order(1)
  void anUpgradeWithAPinnedFormatKeepsTheWayBackOpen() throws IOException {
    upgradeWithAPin(() -> weighAndRepeat("upgrade", ground.port(NODES), ground.port(1)));
    assertNodesOn(Path.of(System.getProperty("java.home")).toRealPath());
    assertNoCommandIsLostOrRepeated();
    weighings.assertOtherDigitsDoNotCountAt(ground.port(NODES));
    assertThat(weighings.keyOfReplay(ground.port(1), OF_THIS_JAVA)).isEqualTo(keyOnJava17);
  }

  @Test
  @Order(2)
  void thePreviousReleaseReadsAllThatThisOneHasWritten() throws IOException {
    weighings.weigh(ground.port(1), "between", OF_THIS_JAVA);
    rollBack(() -> weighAndRepeat("rollback", ground.port(1), ground.port(NODES)));
    assertNodesOn(java17);
    assertNoCommandIsLostOrRepeated();
  }

  @Test
  @Order(3)
  void anUpgradeWithoutAPinKeepsAllData() throws IOException {
    stopCommands();
    upgradeForGood();
    weighings.assertOtherDigitsDoNotCountAt(ground.port(1));
    weighings.assertSortedIndexHasAllAt(ground.port(1));
  }

  private void weighAndRepeat(String id, int portOfRelease, int portOfThisVersion) {
    weighings.weigh(portOfRelease, id + "-old", OF_JAVA_17);
    weighings.weigh(portOfThisVersion, id + "-new", OF_THIS_JAVA);
    weighings.assertRetriesDoNotCountAt(portOfRelease);
    weighings.assertRetriesDoNotCountAt(portOfThisVersion);
    commands.awaitMoreCommands();
  }

  private void assertNoCommandIsLostOrRepeated() {
    commands.awaitMoreCommands();
    weighings.assertRetriesDoNotCountAt(ground.port(2));
    weighings.assertSortedIndexHasAllAt(ground.port(2));
  }

  private static void assertNodesOn(Path java) {
    assertThat(ground.living())
        .map(ProcessHandle::info)
        .filteredOn(info -> info.commandLine().orElse("").contains("-Dmoot.ground="))
        .map(info -> Path.of(info.command().orElseThrow()))
        .hasSize(NODES)
        .containsOnly(java.resolve("bin/java"));
  }
}
