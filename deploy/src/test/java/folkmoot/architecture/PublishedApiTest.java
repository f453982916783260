package folkmoot.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the code to docs/published-api.txt. {@code -Dfolkmoot.api=write} adds the new lines. */
class PublishedApiTest {
  private static final Path FILE = Path.of("../docs/published-api.txt");

  @Test
  void nothingGoesAndEachAdditionIsListed() throws Exception {
    SortedSet<String> present = PublishedApi.lines();
    List<String> file = Files.readAllLines(FILE);
    List<String> listed = file.stream().filter(line -> !line.startsWith("#")).toList();

    assertThat(listed.stream().filter(line -> !present.contains(line)))
        .as("published types and members that are gone; programs use them, so bring them back")
        .isEmpty();
    List<String> added = present.stream().filter(line -> !listed.contains(line)).toList();
    assertThat(
            added.stream()
                .filter(
                    line -> line.endsWith(" abstract") && listed.contains(line.split(" ", -1)[0])))
        .as(
            "new abstract methods of published types; programs implement those types, so give them a default")
        .isEmpty();
    if (System.getProperty("folkmoot.api", "").equals("write"))
      Files.write(
          FILE,
          Stream.concat(file.stream().filter(line -> line.startsWith("#")), present.stream())
              .toList());
    else
      assertThat(added)
          .as("new API; to publish it, run this test with -Dfolkmoot.api=write")
          .isEmpty();
  }
}
