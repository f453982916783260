package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import folkmoot.node.archive.ArchivePoint;
import folkmoot.node.archive.ArchiveReader;
import folkmoot.node.archive.RecordedArchiveTest;
import folkmoot.node.archive.StoredArchive;
import folkmoot.protocol.archive.ArchiveRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An old copy of a disk gives the terms and indexes of archived entries to other entries. */
@Tag("slow")
@Tag("long")
class ArchiveOfOldDisksTest {
  @TempDir Path folder;

  @Test
  void noPointMixesTwoHistories() throws IOException {
    Path target = Files.createDirectory(folder.resolve("target"));
    try (LocalNodes nodes =
        new LocalNodes(
            1, folder, Map.of("ARCHIVE", target.toString(), "folkmoot.archive.every", "1s"))) {
      nodes.stop(0);
      RecordedArchiveTest.copy(nodes.node(0).data(), folder.resolve("copy"));
      nodes.start(0);
      put(nodes, "lost-", 5);
      awaitKey(target, "lost-5");
      nodes.stop(0);
      nodes.node(0).wipe();
      RecordedArchiveTest.copy(folder.resolve("copy"), nodes.node(0).data());
      nodes.start(0);
      put(nodes, "new-", 12);
      Poll.until("the archiver marks a fork", () -> nodes.node(0).log().contains("is forked"));
      // A node that stops waits for a point.
      nodes.stop(0);
      StoredArchive archive = StoredArchive.in(target);
      Throwable refusal = catchThrowable(archive::reader);
      List<Set<String>> histories = new ArrayList<>();
      for (Matcher named = Pattern.compile("(\\d+) \\(points").matcher(refusal.getMessage());
          named.find(); ) {
        var reader =
            new ArchiveReader(
                archive.files(),
                ArchiveRule.STANDARD,
                Optional.of(Long.valueOf(named.group(1))),
                Runnable::run);
        histories.add(
            archive
                .replay(reader.choose(Optional.empty(), List.of(), any -> {}).orElseThrow())
                .keySet());
      }
      assertThat(histories).hasSize(2);
      assertThat(histories.get(0)).hasSize(12).allMatch(key -> key.contains("new-"));
      assertThat(histories.get(1)).hasSize(5).allMatch(key -> key.contains("lost-"));
    }
  }

  private static void put(LocalNodes nodes, String prefix, int count) {
    for (int key = 1; key <= count; key++)
      assertThat(nodes.send("PUT", 0, "/key/" + prefix + key, "1").statusCode()).isEqualTo(200);
  }

  private static void awaitKey(Path target, String key) throws IOException {
    Poll.until("a point with " + key, () -> latestKeys(target).contains("default.1.0 " + key));
  }

  private static Set<String> latestKeys(Path target) throws IOException {
    StoredArchive archive = StoredArchive.in(target);
    Optional<ArchivePoint> point = archive.latest();
    return point.isPresent() ? archive.replay(point.get()).keySet() : Set.of();
  }
}
