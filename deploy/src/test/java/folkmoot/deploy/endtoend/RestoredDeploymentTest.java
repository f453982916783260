package folkmoot.deploy.endtoend;

import static folkmoot.embedded.Collector.all;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.LongNode;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Versioned;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.command.Shell;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.node.Poll;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows one entity and the settings of two keyspaces through a deployment and a real restore. */
@Tag("slow")
@Tag("long")
class RestoredDeploymentTest {
  record Add(long amount) {}

  private static final EntityType<Add, Long, Long> EUROS =
      EntityType.of(
          "sum",
          Add.class,
          Long.class,
          Long.class,
          0L,
          (context, sum, add) -> Effect.persist(sum + add.amount(), sum + add.amount()));

  private static final EntityType<Add, Long, Long> CENTS =
      EUROS.migrateTo(2, (stored, euros) -> new LongNode(100 * euros.asLong()));

  private static final EntityType<Add, Long, Long> INDEXED = CENTS.index("sum", Object::toString);

  private static final EntityType<Add, Long, Long> LATER = CENTS.version(3);

  @TempDir private Path folder;

  @Test
  void aRestoreServesLaterCodeAndNamesTheSettingsThatDiffer() {
    String file = folder.resolve("backup.zip").toString();
    try (EmbeddedNode node = start("old", INDEXED)) {
      node.client().ensureKeyspace("bank", Map.of("content", "entities")).join();
      node.client().ensureKeyspace("notes", Map.of()).join();
      moot(node, "keyspace", "alter", "default", "--w", "all");
      KeyspaceClient bank = node.client().keyspace("bank");
      bank.entity(INDEXED, "ann").ask(new Add(500)).join();
      assertThat(all(bank.find(INDEXED, "sum", "500"))).hasSize(1);
      assertThatThrownBy(() -> all(bank.find(EUROS.index("sum", Object::toString), "sum", "5")))
          .hasMessageContaining("a migration lies between");
      moot(node, "backup", file);
    }
    try (EmbeddedNode node = start("new", LATER)) {
      node.client().ensureKeyspace("notes", Map.of("w", "1", "partitionBy", "tag")).join();
      assertThat(moot(node, "restore", file).err().lines().filter(line -> line.contains("exists")))
          .containsExactlyInAnyOrder(
              "moot: default exists, and keeps w=majority instead of all as in the backup",
              "moot: notes exists, and keeps w=1 instead of majority as in the backup",
              "moot: notes exists, and keeps partitionBy=tag instead of key as in the backup");
      KeyspaceClient bank = node.client().keyspace("bank");
      assertThat(bank.entity(LATER, "ann").state().join()).contains(500L);
      assertThat(all(bank.entities(LATER, ""))).extracting(Versioned::value).containsExactly(500L);
      assertThat(bank.entity(LATER, "ann").ask(new Add(1)).join()).isEqualTo(501);
    }
  }

  private EmbeddedNode start(String name, EntityType<?, ?, ?> type) {
    EmbeddedNode node =
        EmbeddedNode.builder(folder.resolve(name)).timeout(Poll.PATIENCE).entities(type).start();
    node.ready().join();
    return node;
  }

  private Shell moot(EmbeddedNode node, String... words) {
    Shell shell = new Shell(folder.resolve("home"), new Installation(folder.resolve("moot")));
    Stream<String> url = Stream.of("--url", GrowingData.url(node.httpPort()));
    int code = shell.run(Stream.concat(Stream.of(words), url).toArray(String[]::new));
    assertThat(code).as(shell.err()).isZero();
    return shell;
  }
}
