package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.plugin.EnginePlugin;
import folkmoot.node.simulation.EngineSimulation;
import folkmoot.node.simulation.Simulation;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Builds and runs the code and the commands of {@code docs/engines.md} as they are written. */
@Tag("long")
class EnginesPageIT {
  @RegisterExtension static final LocalClusterExtension ground = LocalClusterExtension.unhurried(3);

  @TempDir Path folder;

  private static List<MatchResult> find(String pattern) throws IOException {
    return Pattern.compile(pattern, Pattern.DOTALL)
        .matcher(Files.readString(Path.of("../docs/engines.md")).replace("\r", ""))
        .results()
        .toList();
  }

  private List<String> saveSources(UnaryOperator<String> change) throws IOException {
    List<String> files = new ArrayList<>();
    for (MatchResult source : find("this as `(\\w+\\.java)`:\n\n```java\n(.*?)```"))
      files.add(
          Files.writeString(folder.resolve(source.group(1)), change.apply(source.group(2)))
              .toString());
    return files;
  }

  private URLClassLoader compile(UnaryOperator<String> change) throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                folder.toString()));
    arguments.addAll(saveSources(change));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();
    Files.writeString(
        folder.resolve("reference.conf"), find("echo '(folkmoot.*?)'").get(0).group(1));
    return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
  }

  private static EngineSimulation.Plan plan(ClassLoader classes)
      throws ReflectiveOperationException {
    return EngineSimulation.Plan.of(
        (EnginePlugin) classes.loadClass("mirror.MirrorPlugin").getConstructor().newInstance());
  }

  @Test
  void commandsLeadFromAnEmptyFolderToACheckedCluster() throws IOException {
    saveSources(source -> source);
    StringBuilder script = new StringBuilder("cd \"$1\"; FOLKMOOT=$2; PATH=$JAVA_HOME/bin:$PATH\n");
    for (MatchResult block : find("```sh\n(.*?)```")) script.append(block.group(1));

    Said said =
        ground.mootOfVersion(
            Path.of("sh"),
            "-ec",
            script.toString(),
            "page",
            folder.toString(),
            ground.installation().folder().toString());

    assertThat(said.code()).as("%s", said).isZero();
    assertThat(said.out())
        .contains("10 of 10 seeds", "no violation", "\"hello\"")
        .containsPattern("pass +convergence");
  }

  @Test
  void theEnginePassesTheContractAndRepeatsASeed() throws Exception {
    try (URLClassLoader classes = compile(source -> source)) {
      SummaryGeneratingListener listener = new SummaryGeneratingListener();
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(
                      DiscoverySelectors.selectClass(
                          classes.loadClass("mirror.MirrorContractTest")))
                  .build(),
              listener);

      assertThat(listener.getSummary().getFailures())
          .extracting(TestExecutionSummary.Failure::getException)
          .isEmpty();
      assertThat(listener.getSummary().getTestsSucceededCount()).isGreaterThanOrEqualTo(5);
      Simulation.Report report = EngineSimulation.run(1, plan(classes));
      assertThat(report.violations()).isEmpty();
      assertThat(report.undecided()).isEmpty();
      assertThat(EngineSimulation.run(1, plan(classes))).isEqualTo(report);
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "convergence | theirs.getValue(), ours) | theirs.getValue(), 0, 8, ours, 0, 8)",
        "written | .fixed(call.body()) | .fixed(call.body()).code(48)",
        "failure | failed.isForWantOfRoom() | failed.isForDamage()",
        "liveness | if (!write(key, Optional.of(row))) | if (version > 0)",
        "one answer | execute(execute.request()) | for (int i = 0; i < 2; i++) execute(execute.request())"
      })
  void theSimulationFindsAMistake(String invariant, String right, String wrong) throws Exception {
    assertThat(firstViolation(source -> source.replace(right, wrong))).contains(invariant);
  }

  @Test
  void theSimulationFindsAFalseClaimOfStrongReads() throws Exception {
    assertThat(
            firstViolation(
                source -> source.replace("EVENTUAL", "STRONG").replace("eventual", "strong")))
        .contains("linearizable");
  }

  private Optional<String> firstViolation(UnaryOperator<String> change) throws Exception {
    try (URLClassLoader classes = compile(change)) {
      EngineSimulation.Plan plan = plan(classes);
      return LongStream.rangeClosed(1, 10)
          .mapToObj(seed -> EngineSimulation.run(seed, plan).kind())
          .flatMap(Optional::stream)
          .findFirst();
    }
  }
}
