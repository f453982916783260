package folkmoot.deploy.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.SavedForm;
import folkmoot.node.settings.Resources;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which Java the launchers choose, and which options it gets. */
@Tag("slow")
@Tag("long")
class LaunchersTest {
  private static final Path SOURCES = Path.of("src/main/dist");

  private static final long MIB = 1 << 20;

  /** Prints the largest size of a survivor space, of the old generation, and of the shares. */
  public static final class HeapSizes {
    private HeapSizes() {}

    public static void main(String[] none) {
      for (String name : List.of("Survivor Space", "Tenured Gen"))
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans())
          if (pool.getName().equals(name)) System.out.println(pool.getUsage().getMax());
      System.out.println(Resources.heapOfThisJvm().heapBytes());
    }
  }

  @TempDir Path folder;
  private Path home;
  private Redirect input = Redirect.PIPE;

  @BeforeEach
  void layOut() throws IOException {
    home = Files.createDirectories(folder.resolve("folk moot"));
    for (String name :
        List.of("bin/folkmoot", "bin/moot", "lib/launcher.sh", "lib/environment.sh")) {
      Path file = home.resolve(name);
      Files.createDirectories(file.getParent());
      Files.copy(SOURCES.resolve(name), file);
    }
    Files.writeString(home.resolve("lib/node.classpath"), "a.jar\nfolkmoot-runtime-1.2.jar\n");
    Files.copy(home.resolve("lib/node.classpath"), home.resolve("lib/tools.classpath"));
    Files.writeString(home.resolve("lib/moot.classpath"), "a.jar\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''                               | InitialHeapSize = 100663296 | MaxHeapSize = 402653184",
        "-Xmx1g                           | MaxHeapSize = 1073741824 | UseSerialGC = true",
        "-Xmx48m                          | MaxHeapSize = 50331648 | UseSerialGC = true",
        "-Xms300m -Xmx300m                | InitialHeapSize = 314572800 | UseSerialGC = true",
        "-XX:MaxHeapSize=64m              | MaxHeapSize = 67108864 | UseSerialGC = true",
        "-XX:MaxRAMPercentage=10          | MaxRAMPercentage = 10.000000 | ExitOnOutOfMemoryError = true",
        "-XX:MaxRAM=64g                   | MaxHeapSize = 17179869184 | UseG1GC = true",
        "-XX:MaxRAM=64g                   | ClassUnloadingWithConcurrentMark = false | UseG1GC = true",
        "-XX:MaxRAM=1g -Xmx200m           | MaxHeapSize = 209715200 | SurvivorRatio = 8",
        "-XX:MaxRAM=1g -XX:SurvivorRatio=6 | SurvivorRatio = 6 | NewSize = 134217728",
        "-XX:MaxRAM=1g -XX:+UseG1GC       | MaxHeapSize = 268435456 | UseG1GC = true",
        "-XX:+UseG1GC                     | MaxHeapSize = 402653184 | UseG1GC = true",
        "-XX:+UseParallelGC -Xmx200m      | MaxHeapSize = 209715200 | UseParallelGC = true",
        "-XX:MaxHeapFreeRatio=50          | MaxHeapFreeRatio = 50 | UseSerialGC = true",
      })
  void optionsOfTheUserWinAndTheJvmStartsWithoutAWarning(String users, String first, String second)
      throws IOException {
    List<String> lines = finalFlags(Map.of("JAVA_OPTS", users, "SMALL_NODE", "true"));
    assertThat(lines).contains(first, second);
    assertThat(lines).noneMatch(line -> line.contains("warning"));
  }

  @Test
  void aSmallMemoryLimitGetsTheSmallestHeap() throws IOException {
    assertThat(finalFlags(Map.of("MEMORY_LIMIT", "512m"))).contains("MaxHeapSize = 159383552");
  }

  /** The manifest of 1.1.0 has the variable in bytes, and the option of the JVM. */
  @ParameterizedTest
  @CsvSource({
    "1073741824, ''",
    "609m, ''",
    "3333M, ''",
    "4194304k, ''",
    "64g, ''",
    "1G, -XX:+UseG1GC"
  })
  void aMemoryLimitGivesTheHeapThatTheJvmWouldChooseForIt(String memory, String option)
      throws IOException {
    var limited = Map.of("MEMORY_LIMIT", memory, "JAVA_OPTS", option, "SMALL_NODE", "true");
    var told = Map.of("MEMORY_LIMIT", memory, "JAVA_OPTS", option + " -XX:MaxRAM=" + memory);
    assertThat(heapFlags(limited)).hasSize(3).isEqualTo(heapFlags(told));
  }

  private List<String> heapFlags(Map<String, String> environment) throws IOException {
    return finalFlags(environment).stream()
        .filter(line -> line.matches("(MaxHeapSize|MaxNewSize|UseG1GC) = .*"))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"-Xmx200m, 209715200", "-XX:MaxRAM=512m, 159383552"})
  void aSizeOfTheUserWinsOverTheMemoryLimit(String option, long heap) throws IOException {
    assertThat(finalFlags(Map.of("MEMORY_LIMIT", "8g", "JAVA_OPTS", option)))
        .contains("MaxHeapSize = " + heap);
  }

  @ParameterizedTest
  @ValueSource(strings = {"512", "1Gi", "1.5g", "g", "-1g", "09g", "127m", "99999999999999999999g"})
  void aWrongMemoryLimitIsNamedInOneLine(String limit) throws IOException {
    assertThat(run(Map.of("MEMORY_LIMIT", limit), "bin/folkmoot"))
        .singleElement()
        .asString()
        .startsWith("folkmoot: MEMORY_LIMIT is '" + limit + "': allowed are");
  }

  @Test
  void objectHeadersAreCompactUnlessTheUserTurnsThatOff() throws IOException {
    assertThat(finalFlags(Map.of())).contains("UseCompactObjectHeaders = true");
    assertThat(finalFlags(Map.of("JAVA_TOOL_OPTIONS", "-XX:-UseCompactObjectHeaders")))
        .contains("UseCompactObjectHeaders = false");
  }

  /** The release 1.0.0 has left the sizes of these heaps to the JVM. */
  @ParameterizedTest
  @CsvSource({"640m, 15", "1000m, 24", "1g, 25", "1100m, 25", "2g, 25", "3333m, 25", "4g, 25"})
  void aSerialHeapHasRoomForOpenWritesAndForAllThatFitsIntoThatOfTheJvm(
      String memory, int survivorMib) throws IOException {
    String limit = "-XX:MaxRAM=" + memory;
    // With a size of the user, the launcher sets none.
    long[] usual = sizes(limit, "-XX:MaxRAMPercentage=25");
    long[] ours = sizes(limit);

    assertThat(ours[0]).as("the survivor space").isGreaterThanOrEqualTo(survivorMib * MIB);
    assertThat(ours[1]).as("the old generation").isGreaterThanOrEqualTo(usual[1]);
    assertThat(ours[2]).as("the heap of the shares").isBetween(usual[2], usual[2] + 2 * MIB);
  }

  private long[] sizes(String... options) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.addAll(
        List.of("-cp", System.getProperty("java.class.path"), HeapSizes.class.getName()));
    return run(Map.of(), "bin/folkmoot", arguments.toArray(String[]::new)).stream()
        .mapToLong(Long::parseLong)
        .toArray();
  }

  @Test
  void argumentsWinOverTheEnvironment() throws IOException {
    assertThat(finalFlags(Map.of("JAVA_OPTS", "-Xmx100m"), "-Xmx200m"))
        .contains("MaxHeapSize = 209715200");
  }

  @ParameterizedTest
  @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "JAVA_OPTS"})
  void optionsWinFromEveryVariable(String variable) throws IOException {
    String options = "-Xms512m -Xmx1g -XX:+UseG1GC -XX:MaxInlineLevel=9";
    assertThat(finalFlags(Map.of(variable, options, "SMALL_NODE", "true")))
        .contains("MaxHeapSize = 1073741824", "InitialHeapSize = 536870912")
        .contains("UseG1GC = true", "MaxInlineLevel = 9", "FreqInlineSize = 100");
  }

  @Test
  void optionsWinFromAFile() throws IOException {
    Path file = Files.writeString(folder.resolve("options"), "# -XX:+UseZGC\n-Xms300m\n");
    assertThat(finalFlags(Map.of("JDK_JAVA_OPTIONS", "@" + file, "SMALL_NODE", "true")))
        .contains("InitialHeapSize = 314572800");
  }

  @Test
  void aFileOfOptionsMayHaveTheLineEndsOfWindows() throws IOException {
    Path file = SavedForm.CRLF.write(folder.resolve("options"), "-XX:+UseParallelGC\n");
    assertThat(finalFlags(Map.of("JAVA_OPTS", "@" + file))).contains("UseParallelGC = true");
  }

  @ParameterizedTest
  @CsvSource({"JAVA_TOOL_OPTIONS, -XX:+UseG2GC, UseG2GC", "JAVA_OPTS, -Xmx1x, -Xmx1x"})
  void aWrongOptionIsNamedInOneLine(String variable, String option, String named)
      throws IOException {
    assertThat(run(Map.of(variable, option), "bin/folkmoot"))
        .singleElement()
        .asString()
        .contains("folkmoot: the JVM refuses an option", named);
  }

  @ParameterizedTest
  @CsvSource({"17179869184, -XX:+UseG1GC", "268435456, -XX:+UseSerialGC", "134217728, -Xmx152m"})
  void theHeapFollowsTheMachine(long quarter, String option) throws IOException {
    Path java = java("25.0.1");
    Files.writeString(
        java.resolve("bin/java"),
        "echo ' size_t MaxHeapSize = " + quarter + " {product}'\n",
        StandardOpenOption.APPEND);
    List<String> options = run(Map.of("JAVA_HOME", java.toString()), "bin/folkmoot");
    assertThat(options).contains(option);
    assertThat(options.contains("-Xmx152m")).isEqualTo(option.equals("-Xmx152m"));
  }

  @Test
  void javaIsAllowedWhatItWouldWarnOf() throws IOException {
    String unsafe = "--sun-misc-unsafe-memory-access=allow";
    assertThat(argumentsOf("bin/folkmoot")).contains("--enable-native-access=ALL-UNNAMED", unsafe);
    assertThat(argumentsOf("bin/moot", "simulate")).contains(unsafe);
  }

  @ParameterizedTest
  @CsvSource({
    "--seeds 17 --trace,1",
    "--seeds=1..10,1",
    "--seeds 08..09,1",
    "--seeds 1..11,4",
    "--seeds 1 --shrink,4",
    "--strategy all --seeds 1..2,4",
    "--seeds many,4",
    "--for 30m,4"
  })
  void onlyALongSimulationGetsTheOptimizingCompiler(String options, int level) throws IOException {
    assertThat(argumentsOf("bin/moot", ("simulate " + options).split(" ", -1)))
        .contains("-XX:TieredStopAtLevel=" + level);
  }

  @ParameterizedTest
  @CsvSource({
    "-Xmx48m, MaxHeapSize=50331648",
    "-XX:MaxRAM=1g, MaxHeapSize=268435456",
    "-XX:+UseG1GC -XX:MaxInlineLevel=9, MaxInlineLevel=9"
  })
  void aSimulationKeepsToTheOptionsOfTheUser(String users, String flag) throws IOException {
    var environment = Map.of("JDK_JAVA_OPTIONS", users + " -XX:+PrintCommandLineFlags");
    assertThat(run(environment, "bin/moot", "simulate"))
        .anyMatch(line -> line.startsWith("-XX:") && line.contains(flag))
        .anyMatch(line -> line.contains("main class"))
        .noneMatch(line -> line.contains("warning"));
  }

  @Test
  void anAotCacheIsUsedOnlyWhereTheJvmTakesIt() throws IOException {
    Path jar = Files.createFile(home.resolve("lib/folkmoot-runtime-1.2.jar"));
    Files.writeString(home.resolve("lib/tools.classpath"), "");
    String nodes = cacheForAnEmptyJar("folkmoot.aot");
    String command = cacheForAnEmptyJar("moot.aot");
    assertThat(argumentsOf("bin/folkmoot")).contains(nodes);
    assertThat(argumentsOf("bin/folkmoot", "-Xshare:auto")).doesNotContain(nodes);
    assertThat(argumentsOf("bin/folkmoot", "-XX:AOTMode=off")).doesNotContain(nodes);
    assertThat(argumentsOf("bin/moot", "status")).contains(command);
    assertThat(argumentsOf("bin/moot", "simulate")).doesNotContain(command);

    Files.writeString(jar, "changed");
    assertThat(argumentsOf("bin/folkmoot")).doesNotContain(nodes);
    assertThat(argumentsOf("bin/moot", "status")).doesNotContain(command);
  }

  /** Returns the option that names it. */
  private String cacheForAnEmptyJar(String name) throws IOException {
    Files.writeString(
        home.resolve(name + ".jars"),
        "4294967295 0 folkmoot-runtime-1.2.jar\n4294967295 0 tools.classpath\n");
    return "-XX:AOTCache=" + Files.createFile(home.resolve(name)).toRealPath();
  }

  @ParameterizedTest
  @CsvSource({"3.9.11, true", "2.2.1, true", "3.10.0, false", "4.0.0, false"})
  void aMavenThatIsTooOldIsNamedInOneLine(String version, boolean isRefused) throws IOException {
    Path library = Files.createDirectories(home.resolve("deploy").resolve(SOURCES).resolve("lib"));
    Files.copy(home.resolve("lib/launcher.sh"), library.resolve("launcher.sh"));
    Files.copy(Path.of("moot"), home.resolve("deploy/moot"));
    Path maven =
        Files.writeString(
            home.resolve("bin/mvn"), "#!/bin/sh\necho 'Apache Maven " + version + " (abc)'\n");
    assertThat(maven.toFile().setExecutable(true)).isTrue();
    var environment =
        Map.of(
            "PATH",
            maven.getParent() + ":" + System.getenv("PATH"),
            "MOOT_HOME",
            folder.toString());
    List<String> lines = run(environment, "deploy/moot", "help");
    if (isRefused)
      assertThat(lines)
          .containsExactly("moot: " + maven + " is Maven " + version + ": 3.10 or newer is needed");
    else assertThat(lines.getFirst()).startsWith("building");
  }

  @Test
  void argumentsStayWhole() throws IOException {
    String jars = home.resolve("lib/a.jar") + ":" + home.resolve("lib/folkmoot-runtime-1.2.jar");
    assertThat(argumentsOf("bin/folkmoot", "-Da=b c*", "-Dd=$(e)"))
        .endsWith("-Da=b c*", "-Dd=$(e)", "-cp", jars, "folkmoot.node.Main");
    assertThat(argumentsOf("bin/moot", "put", "a b", "\"*\""))
        .endsWith("folkmoot.deploy.Moot", "put", "a b", "\"*\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"bin/folkmoot", "bin/moot"})
  void javaThatIsTooOldOrMissingIsNamedInOneLine(String launcher) throws IOException {
    List<String> old = run(Map.of("JAVA_HOME", java("1.8.0_392").toString()), launcher);
    assertThat(old).hasSize(1);
    assertThat(old.get(0)).endsWith("/bin/java is Java 8: 25 or newer is needed");
    assertThat(run(Map.of("JAVA_HOME", java("24.0.2").toString()), launcher))
        .singleElement()
        .asString()
        .endsWith("/bin/java is Java 24: 25 or newer is needed");
    List<String> none = run(Map.of("JAVA_HOME", "/nowhere"), launcher);
    assertThat(none).hasSize(1);
    assertThat(none.get(0)).contains("no Java in JAVA_HOME (/nowhere)");
  }

  @Test
  void aWordThatIsNoOptionIsRefused() throws IOException {
    List<String> lines = run(Map.of(), "bin/folkmoot", "start");
    assertThat(lines).hasSize(1);
    assertThat(lines.get(0)).contains("'start' is not an option of the JVM", "etc/folkmoot.env");
    assertThat(run(Map.of(), "bin/folkmoot", "--help").get(0)).startsWith("Runs one node");
    assertThat(run(Map.of(), "bin/folkmoot", "--version")).containsExactly("folkmoot 1.2");
  }

  @ParameterizedTest
  @EnumSource(SavedForm.class)
  void theEnvironmentFileIsReadRightlyOrRefused(SavedForm form) throws IOException {
    Path file = folder.resolve("my settings");
    form.write(file, "NODE_ID=a\n# 上海\nDATA_DIR=/Jörg 中\n\nACCESS_FILE=/etc/access\n");
    List<String> lines = environmentFrom(file, Map.of());
    if (form.isUsual())
      assertThat(lines).contains("NODE_ID=a", "DATA_DIR=/Jörg 中", "ACCESS_FILE=/etc/access");
    else assertThat(lines).singleElement().asString().endsWith("as UTF-8, with LF or CRLF");
  }

  @Test
  void theEnvironmentFileIsTextAndTheEnvironmentWins() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("env"),
            """
            ; Jörg
              export  REGION = "eu west"\s
            HOST='a #b'
            PEERS=$(echo a) `echo b`; $HOME \\n *
            PORT=1
            PORT=2
            JAVA_OPTS=-Da=1 \\
            -Db=2
            JOIN="a,
            b"
            NODE_ID=file
            """,
            StandardCharsets.ISO_8859_1);
    assertThat(environmentFrom(file, Map.of("NODE_ID", "given")))
        .contains("REGION=eu west", "HOST=a #b", "PEERS=$(echo a) `echo b`; $HOME \\n *", "PORT=2")
        .contains("JAVA_OPTS=-Da=1 -Db=2", "JOIN=a, b", "NODE_ID=given")
        .anyMatch(line -> line.contains("line 11") && line.contains("NODE_ID"));
  }

  @Test
  void aSpaceThatSeparatesNoOptionsStopsTheStart() throws IOException {
    Path file = Files.writeString(folder.resolve("env"), "\nJAVA_OPTS=-Da=1\u00a0-Db=2\n");
    assertThat(environmentFrom(file, Map.of()))
        .singleElement()
        .asString()
        .contains("JAVA_OPTS has the character U+00A0");
    Files.writeString(file, "JAVA_OPTS=-Da=1\u00a0km -Db=2\n");
    assertThat(environmentFrom(file, Map.of())).noneMatch(line -> line.contains("U+"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "A hidden",
        "home=hidden",
        "A B=hidden",
        "A=\"hidden",
        "A=a # hidden",
        "A= # hidden",
        "A=\"a\" # was \"hidden\"",
        "A='a' # was 'hidden'",
        "IFS=x"
      })
  void aLineThatIsNoSettingStopsTheStart(String line) throws IOException {
    Path file = Files.writeString(folder.resolve("env"), "PORT=1\r\n" + line + "\r\n");
    assertThat(environmentFrom(file, Map.of()))
        .singleElement()
        .asString()
        .contains(file + ", line 2")
        .doesNotContain("hidden");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DATA_DIR=\"/data\nACCESS_FILE=\"/hidden\"",
        "DATA_DIR='/data\n export ACCESS_FILE = '/hidden'",
        "DATA_DIR=data\\\nACCESS_FILE=/hidden"
      })
  void aValueThatIsLeftOpenSwallowsNoSetting(String lines) throws IOException {
    Path file = Files.writeString(folder.resolve("env"), lines);
    assertThat(environmentFrom(file, Map.of()))
        .singleElement()
        .asString()
        .contains(file + ", line 2")
        .doesNotContain("hidden");
  }

  /** systemd has put the line into the environment. Only root may be able to open the file. */
  @ParameterizedTest
  @ValueSource(strings = {"env", "unreadable"})
  void aCommentBehindAValueIsRefusedUnderSystemd(String name) throws IOException {
    Files.writeString(folder.resolve("env"), "DATA_DIR=/data # hidden\n");
    Path file = Path.of("-" + folder.resolve(name));
    assertThat(environmentFrom(file, Map.of("DATA_DIR", "/data # hidden")))
        .singleElement()
        .asString()
        .contains("put a comment on a line of its own")
        .doesNotContain("hidden");
  }

  @Test
  void theUnitPassesAFileThatOnlyRootMayOpen() throws IOException {
    assertThat(Files.readAllLines(SOURCES.resolve("share/folkmoot.service")))
        .contains("StandardInput=file:/etc/folkmoot.env");
    input = Redirect.from(Files.writeString(folder.resolve("env"), "\uFEFFA1='a #b'\n").toFile());
    assertThat(environmentFrom(Path.of("-/nowhere"), Map.of())).contains("A1=a #b");
  }

  @Test
  void valuesMayLookLikeSettingsAndComments() throws IOException {
    Path file = Files.writeString(folder.resolve("env"), "PEERS=A=a:1,\\\nB=b:1\nSECRET=#1\n");
    assertThat(environmentFrom(file, Map.of())).contains("PEERS=A=a:1,B=b:1", "SECRET=#1");
  }

  @Test
  void onlyAnEnvironmentFileThatIsNamedIsRead() throws IOException {
    Files.writeString(Files.createDirectory(home.resolve("etc")).resolve("folkmoot.env"), "A1=1\n");
    assertThat(environmentFrom(Path.of(""), Map.of()))
        .contains("MALLOC_ARENA_MAX=2")
        .doesNotContain("A1=1");
    assertThat(environmentFrom(Path.of("-/nowhere"), Map.of())).contains("MALLOC_ARENA_MAX=2");
    assertThat(environmentFrom(Path.of("/nowhere"), Map.of()))
        .containsExactly("folkmoot: FOLKMOOT_ENV_FILE /nowhere is no file that this user can read");
  }

  /** Returns what the launcher says, and the environment that it gives to Java. */
  private List<String> environmentFrom(Path file, Map<String, String> given) throws IOException {
    Path java = java("25.0.1");
    Files.writeString(java.resolve("bin/java"), "#!/bin/sh\nenv\n");
    Map<String, String> all = new HashMap<>(given);
    all.putAll(Map.of("JAVA_HOME", java.toString(), "FOLKMOOT_ENV_FILE", file.toString()));
    return run(all, "bin/folkmoot");
  }

  /** Returns the arguments that the launcher passes to Java. */
  private List<String> argumentsOf(String launcher, String... arguments) throws IOException {
    return run(Map.of("JAVA_HOME", java("25.0.1").toString()), launcher, arguments);
  }

  /** A program in the place of Java that writes its arguments, one to a line. */
  private Path java(String version) throws IOException {
    Path java = Files.createTempDirectory(folder, "java");
    Files.createDirectory(java.resolve("bin"));
    Files.writeString(java.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    Path program = java.resolve("bin/java");
    Files.writeString(program, "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
    return java;
  }

  /** What the JVM says it runs with: name and value of each flag, and whatever else it says. */
  private List<String> finalFlags(Map<String, String> environment, String... arguments)
      throws IOException {
    List<String> all = new ArrayList<>(Arrays.asList(arguments));
    all.addAll(List.of("-XX:+PrintFlagsFinal", "-version"));
    return run(environment, "bin/folkmoot", all.toArray(String[]::new)).stream()
        .map(line -> line.strip().replaceFirst("^\\w+ +(\\w+) += (\\S*).*", "$1 = $2"))
        .toList();
  }

  private List<String> run(Map<String, String> environment, String launcher, String... arguments)
      throws IOException {
    List<String> command = new ArrayList<>(List.of("sh", home.resolve(launcher).toString()));
    command.addAll(Arrays.asList(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().putAll(environment);
    byte[] output = builder.redirectInput(input).start().getInputStream().readAllBytes();
    return new String(output, StandardCharsets.UTF_8).lines().toList();
  }
}
