package folkmoot.architecture;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.Internal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the code to docs/published-api.txt. {@code -Dfolkmoot.api=write} writes the file anew. */
class PublishedApiTest {
  private static final Path FILE = Path.of("../docs/published-api.txt");
  private static final String HERE = PublishedApiTest.class.getName() + "$";

  private static List<String> listed() throws IOException {
    return Files.readAllLines(FILE).stream().filter(line -> !line.startsWith("#")).toList();
  }

  @Test
  void theFileListsThePublishedApi() throws Exception {
    PublishedApi api = PublishedApi.ofFolkmoot(Set.copyOf(listed()));

    if (System.getProperty("folkmoot.api", "").equals("write")) {
      Stream<String> head = Files.readAllLines(FILE).stream().filter(line -> line.startsWith("#"));
      Files.write(FILE, Stream.concat(head, api.lines().stream()).toList());
    } else {
      assertThat(api.gone())
          .as(
              "published API that is gone; bring it back, or add its step to the changelog and run this test with -Dfolkmoot.api=write")
          .isEmpty();
      assertThat(api.addedAbstract())
          .as(
              "new abstract methods of published types; programs implement those types, so give them a default")
          .isEmpty();
      assertThat(api.added())
          .as("new API; mark it @Internal, or publish it: run this test with -Dfolkmoot.api=write")
          .isEmpty();
    }
    assertThat(listed()).isSortedAccordingTo(PublishedApi.ORDER);
    assertThat(listed().get(0)).startsWith("folkmoot.client.");
  }

  /** A record whose lines are taken off the list is like a new one. */
  @Test
  void aNewRecordOfASealedFamilyOfTheEnginesAddsNoLine() throws Exception {
    Set<String> records = new HashSet<>();
    for (String line : listed()) {
      if (line.contains(" ") || PublishedApi.isForApplications(line)) continue;
      Class<?> type = Class.forName(line, false, getClass().getClassLoader());
      if (type.isRecord() && Stream.of(type.getInterfaces()).anyMatch(Class::isSealed))
        records.add(line);
    }
    assertThat(records).contains("folkmoot.protocol.client.Operation$EngineCall");
    Set<String> earlier =
        listed().stream()
            .filter(line -> !records.contains(line.split(" ", -1)[0]))
            .collect(toSet());
    PublishedApi api = PublishedApi.ofFolkmoot(earlier);

    assertThat(api.added())
        .filteredOn(line -> records.contains(line) && !api.isEntryPoint(line))
        .map(name -> name.split("\\$", -1)[0])
        .as("families without @Internal, beside the contract with plug-ins")
        .containsOnly("folkmoot.node.engine.Engine");
  }

  public interface Entry {
    Marked marked();

    @Internal
    default Detail detail() {
      return new Detail();
    }
  }

  public record Detail() {}

  @Internal
  public interface Marked {
    Result run();

    default Detail detail() {
      return new Detail();
    }

    record Nested(Detail detail) {}

    sealed interface Family {
      int size();
    }

    record Child(int size) implements Family {}
  }

  public interface Result {}

  private static PublishedApi api(List<Class<?>> entryPoints, String... listed) {
    return new PublishedApi(entryPoints, Stream.of(listed).map(HERE::concat).collect(toSet()));
  }

  private static List<String> brief(List<String> lines) {
    return lines.stream()
        .map(line -> line.replace(HERE, "").replace("PublishedApiTest$", ""))
        .toList();
  }

  @Test
  void whatIsMarkedAndWhatOnlyItReachesStayOut() {
    assertThat(brief(api(List.of(Entry.class)).added()))
        .containsExactly("Entry", "Entry marked(): Marked abstract");
  }

  @Test
  void anEntryPointInsideAMarkedTypeIsPublished() {
    assertThat(brief(api(List.of(Marked.Nested.class)).added()))
        .contains("Marked$Nested", "Marked$Nested detail(): Detail", "Detail");
  }

  @Test
  void theMarkFreesNoListedLine() {
    PublishedApi api =
        api(
            List.of(Entry.class),
            "Marked",
            "Marked detail(): PublishedApiTest$Detail",
            "Marked removed(): int",
            "Marked$Nested",
            "Marked$Nested new(int)",
            "Marked$Removed",
            "Detail");

    assertThat(brief(api.gone()))
        .containsExactly("Marked removed(): int", "Marked$Nested new(int)", "Marked$Removed");
  }

  @Test
  void theMarkHidesANewAbstractMethodOnlyIfNoProgramCanImplementIt() {
    assertThat(brief(api(List.of(Marked.class), "Marked", "Marked$Family").addedAbstract()))
        .containsExactly("Marked run(): Result abstract");
  }
}
