package folkmoot.testkit.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import folkmoot.node.Poll;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Programs written against the first released test kit compile and run with the new names that the
 * changelog lists: its own examples, taken from the history of this repository.
 */
@Tag("slow")
@Tag("real-time")
@Tag("long")
class ReleasedExamplesTest {
  private static final String FIRST_RELEASE = "cd9640c";
  private static final Path ROOT = Path.of("../..");
  private static final String EXAMPLES = "node/src/test/java/folkmoot/testkit/example";

  /** Compares a page with an example, and uses nothing of the test kit. */
  private static final String NO_EXAMPLE = "ReadmeTest.java";

  @TempDir Path folder;

  @Test
  void compileAndRunWithTheNewNames() throws IOException, InterruptedException {
    List<Path> sources = sources();
    assertThat(sources).hasSizeGreaterThan(10);
    Path classes = Files.createDirectory(folder.resolve("classes"));
    compile(sources, classes);
    try (ExampleLoader loader = new ExampleLoader(classes.toUri().toURL())) {
      TestExecutionSummary summary = run(loader, sources);
      StringWriter failures = new StringWriter();
      summary.printFailuresTo(new PrintWriter(failures, true));
      assertThat(summary.getTotalFailureCount()).as(failures.toString()).isZero();
      assertThat(summary.getTestsSucceededCount()).isGreaterThan(50);
    }
  }

  private List<Path> sources() throws IOException, InterruptedException {
    Path archive = folder.resolve("examples.zip");
    assumeTrue(isArchived(archive), "git is here, and the history has " + FIRST_RELEASE);
    List<Path> sources = new ArrayList<>();
    try (FileSystem zip = FileSystems.newFileSystem(archive);
        Stream<Path> files = Files.list(zip.getPath(EXAMPLES))) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        if (!name.equals(NO_EXAMPLE))
          sources.add(Files.writeString(folder.resolve(name), renamed(Files.readString(file))));
      }
    }
    return sources;
  }

  private static String renamed(String source) {
    return source
        .replace(".awaitLeaderOf(", ".awaitLeaderAmong(")
        .replace(".rot(", ".corruptLog(")
        .replace(".rotState(", ".corruptState(")
        .replace(".cut(", ".isolate(")
        .replace(".withoutFrames(", ".withoutFrameOrdering(");
  }

  private static boolean isArchived(Path archive) throws InterruptedException {
    String[] command = {
      "git", "archive", "--format=zip", "-o", archive.toString(), FIRST_RELEASE, EXAMPLES
    };
    try {
      Process git =
          new ProcessBuilder(command)
              .directory(ROOT.toFile())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      if (git.waitFor(Poll.PATIENCE.toSeconds(), TimeUnit.SECONDS)) return git.exitValue() == 0;
      git.destroyForcibly();
      return false;
    } catch (IOException noGit) {
      return false;
    }
  }

  private static void compile(List<Path> sources, Path classes) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter errors = new StringWriter();
    List<String> options =
        List.of(
            "-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"));
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      boolean compiled =
          compiler
              .getTask(
                  errors, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
              .call();
      assertThat(compiled).as(errors.toString()).isTrue();
    }
  }

  private static TestExecutionSummary run(ExampleLoader loader, List<Path> sources) {
    LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request();
    for (Path source : sources) {
      String name = source.getFileName().toString().replace(".java", "");
      request.selectors(selectClass(loader, ExampleLoader.PACKAGE + name));
    }
    LauncherDiscoveryRequest examples = request.build();
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create().execute(examples, listener);
    return listener.getSummary();
  }

  /** Prefers the released examples to those of today, which have the same names. */
  private static final class ExampleLoader extends URLClassLoader {
    static final String PACKAGE = "folkmoot.testkit.example.";

    ExampleLoader(URL classes) {
      super(new URL[] {classes}, ExampleLoader.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.startsWith(PACKAGE)) return super.loadClass(name, resolve);
      synchronized (getClassLoadingLock(name)) {
        Class<?> known = findLoadedClass(name);
        return known == null ? findClass(name) : known;
      }
    }
  }
}
