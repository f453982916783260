package folkmoot.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchException;

import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.FileProblem;
import folkmoot.node.journal.FolderSyncs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What is kept of a cluster. */
class HomeTest {
  @RegisterExtension final FolderSyncs syncs = new FolderSyncs();
  @TempDir Path folder;

  @Test
  void aClusterIsReadAsItWasKept() {
    Home home = new Home(folder);
    assertThat(home.cluster()).isEmpty();
    Cluster cluster = Cluster.plan("token", Placement.WORLDWIDE, 5, 4001, folder);
    home.keep(cluster);
    assertThat(home.cluster()).contains(cluster);
    home.keep(cluster.withFaults(false));
    assertThat(home.cluster()).contains(cluster.withFaults(false));
    home.keep(cluster.withLogFormat("json"));
    assertThat(home.cluster()).contains(cluster.withLogFormat("json"));
    assertThat(NodeProcess.settings(cluster.withLogFormat("json"), cluster.nodes().get(0)))
        .containsEntry("LOG_FORMAT", "json");
    for (boolean faults : new boolean[] {true, false}) {
      assertThat(NodeProcess.settings(cluster.withFaults(faults), cluster.nodes().get(0)))
          .containsEntry("FAULTS_ENABLED", "" + faults);
    }
    assertThat(cluster.nodes().stream().map(ClusterNode::region).distinct()).hasSize(5);
  }

  @Test
  void aFileThatIsNotOursIsAnErrorThatNamesIt() throws IOException {
    Home home = new Home(folder);
    Files.writeString(folder.resolve("cluster.json"), "{}");
    assertThatThrownBy(home::cluster)
        .isInstanceOf(Failure.class)
        .hasMessageContaining("cluster.json");
  }

  @Test
  void aFolderThatCannotBeUsedIsNamedWithTheReasonAndTheRemedy() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "x");
    for (Path unusable :
        List.of(file, file.resolve("below"), folder.resolve("x".repeat(300)), Path.of("/proc/x"))) {
      assertThatThrownBy(() -> new Home(unusable).exclusively(() -> {}))
          .isInstanceOf(Failure.class)
          .hasMessageContaining("the folder " + unusable + " cannot be used")
          .hasMessageContaining("MOOT_HOME")
          .hasMessageMatching(".*: [\\w ]+; .*");
    }
  }

  @Test
  void wipingRemovesALinkAndNotWhatItPointsTo() throws IOException {
    Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
    Files.writeString(elsewhere.resolve("precious"), "x");
    Home home = new Home(folder.resolve("home"));
    Cluster cluster = Cluster.plan("token", Placement.OCEAN, 1, 4001, home.folder());
    home.keep(cluster);
    Files.createDirectories(cluster.nodes().get(0).data());
    Files.createSymbolicLink(cluster.nodes().get(0).data().resolve("link"), elsewhere);
    home.wipe(cluster);
    assertThat(Files.exists(elsewhere.resolve("precious"))).isTrue();
    assertThat(Files.exists(cluster.nodes().get(0).data())).isFalse();
    assertThat(home.cluster()).isEmpty();
  }

  @Test
  void theDefaultPlacementHasThreeNodesOnOneSide() {
    Cluster cluster = Cluster.plan("token", Placement.OCEAN, 5, 4001, folder);
    assertThat(cluster.nodes().stream().map(node -> node.region() + "/" + node.datacenter()))
        .containsExactly(
            "us-east-1/dc1", "us-east-1/dc1", "us-east-1/dc1", "eu-west-1/dc1", "eu-west-1/dc1");
    assertThat(cluster.peersOf(cluster.node("n4")))
        .isEqualTo(
            "node-1=127.0.0.1:4001,node-2=127.0.0.1:4002,node-3=127.0.0.1:4003,node-5=127.0.0.1:4005");
  }

  @Test
  void aClusterStaysSecureUntilItIsWiped() throws IOException {
    Home home = new Home(folder);
    home.keep(Cluster.plan("token", Placement.OCEAN, 1, 4001, folder).secured());
    Cluster changed =
        home.existing()
            .replanned(Placement.OCEAN, 5001, folder)
            .adding(Cluster.planNode(2, Placement.OCEAN, 5001, folder));
    assertThat(changed.nodes())
        .map(ClusterNode::url)
        .containsExactly("https://127.0.0.1:5001", "https://127.0.0.1:5002");
    Files.createDirectories(changed.secureFolder().tlsDir());
    home.wipe(changed);
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void theClusterSurvivesAPowerFailure() {
    Home home = new Home(folder);
    home.keep(Cluster.plan("token", Placement.OCEAN, 1, 4001, folder));
    assertThat(syncs.durable()).contains(home.clusterFile());
  }

  @Test
  void aRefusedSyncIsExplainedInOneLine() {
    syncs.refuse(folder);
    Cluster cluster = Cluster.plan("token", Placement.OCEAN, 1, 4001, folder);
    assertThat(FileProblem.of(catchException(() -> new Home(folder).keep(cluster))).orElseThrow())
        .hasMessageMatching(FolderSyncs.refusalOf(folder));
  }

  @Test
  void theHeldFormatSurvivesAPowerFailure() throws IOException {
    HeldFormat.forStart(new ClusterNode("node-1", 1, 2, folder, "", ""), Optional.of("18"));
    assertThat(syncs.durable()).contains(folder.resolve("max-format"));
  }

  /** An empty file would end the hold at the next start, and the format could then rise. */
  @Test
  void aFullDiskLeavesTheHeldFormatAsItWas() throws IOException {
    ClusterNode node = new ClusterNode("node-1", 1, 2, folder, "", "");
    HeldFormat.forStart(node, Optional.of("18"));
    Path next = Files.createSymbolicLink(folder.resolve("max-format.tmp"), Path.of("/dev/full"));

    assertThatThrownBy(() -> HeldFormat.forStart(node, Optional.of("17")))
        .isInstanceOf(IOException.class);
    assertThat(HeldFormat.forStart(node, Optional.empty())).isEqualTo("18");
    assertThat(next).doesNotExist();
    assertThat(FileProblem.of(new IOException("No space left on device")).orElseThrow())
        .hasMessageContaining("its disk is full");
  }
}
