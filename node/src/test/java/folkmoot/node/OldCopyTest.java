package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose data folder was replaced by an older copy stops, and stays stopped. */
@Tag("slow")
@Tag("long")
class OldCopyTest {
  @TempDir Path folder;

  @Test
  void copiesAreRefusedAndThePresentFolderIsNot() throws Exception {
    Path data = folder.resolve(LocalNodes.id(1));
    try (LocalNodes nodes = new LocalNodes(2, folder)) {
      nodes.stop(1);
      copy(data, folder.resolve("copy"));
      nodes.start(1);
      assertThat(nodes.send("PUT", 1, "/key/a?timeout=30000", "1").statusCode()).isEqualTo(200);
      nodes.stop(1);
      Files.move(data, folder.resolve("present"));
      Files.move(folder.resolve("copy"), data);

      assertThat(nodes.node(1).start().awaitEnd())
          .isInstanceOfSatisfying(
              ExitReason.WrongDisk.class,
              end ->
                  assertThat(end.reason())
                      .contains("old copy", "moot node replace node-2")
                      .hasLineCount(1));
      assertThatThrownBy(() -> nodes.start(1))
          .as("the next start would have a new number")
          .hasMessageContaining("old copy");

      Files.move(data, folder.resolve("copy"));
      Files.move(folder.resolve("present"), data);
      nodes.start(1);
      assertThat(nodes.send("GET", 1, "/key/a?consistency=strong&timeout=30000", "").statusCode())
          .isEqualTo(200);
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) Files.copy(file, to.resolve(from.relativize(file)));
    }
  }
}
