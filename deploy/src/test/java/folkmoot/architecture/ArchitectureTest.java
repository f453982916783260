package folkmoot.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.core.importer.Locations;
import com.tngtech.archunit.lang.ArchRule;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
@Tag("computing")
@Tag("long")
class ArchitectureTest {
  private static final SortedMap<String, ArchRule> RULES = ArchitectureRules.all();
  private static final JavaClasses HOUSE =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importLocations(locations());

  private static List<Location> locations() {
    List<Location> all = new ArrayList<>(Locations.ofPackage("folkmoot"));
    all.add(Location.of(Path.of("target/plugin-classes").toAbsolutePath()));
    return all;
  }

  @Test
  void the_boundary_of_engines_refuses_other_parts_of_a_node() {
    assertThatThrownBy(
            () -> EngineBoundary.usesOnlyWhatIsOffered("folkmoot.node.catalog").check(HOUSE))
        .hasMessageContaining("folkmoot.gateway.Gateway");
    assertThatThrownBy(
            () -> EngineBoundary.passesNothingElse("folkmoot.node.NodeActors").check(HOUSE))
        .hasMessageContaining("NodeEnvironment.signatures");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("names")
  void never_in_the_house(String name) {
    RULES.get(name).check(HOUSE);
  }

  @Test
  void every_writer_to_a_disk_has_a_guard() {
    assertThat(DiskWriters.foundIn(HOUSE))
        .containsExactlyInAnyOrderElementsOf(DiskWriters.listed());
  }

  /** All modules and the example plug-in are on the table, and no test is. */
  @Test
  void the_whole_house_is_looked_at() {
    TreeSet<String> modules = new TreeSet<>();
    TreeSet<String> tests = new TreeSet<>();
    for (JavaClass found : HOUSE) {
      modules.add(found.getPackageName().split("\\.")[1]);
      if (found.getSimpleName().endsWith("Test")) tests.add(found.getName());
    }
    assertThat(modules)
        .containsExactly(
            "client",
            "crdt",
            "deploy",
            "embedded",
            "entity",
            "gateway",
            "node",
            "pekko",
            "pow",
            "protocol",
            "testkit",
            "workflow");
    assertThat(tests).isEmpty();
  }

  static Stream<String> names() {
    return RULES.keySet().stream();
  }
}
