package folkmoot.deploy.endtoend;

import folkmoot.deploy.endtoend.Codecs.Codec;
import folkmoot.deploy.endtoend.Codecs.Sample;
import folkmoot.protocol.Format;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Loads the jars of a release, the examples in its tests, and its Java client of one file. */
final class ReleasedCode implements AutoCloseable {
  private static final Set<String> COMPILED =
      Set.of("WireSamples.java", "Samples.java", "QuorumMessageCodecTest.java", "Folkmoot.java");

  private static final List<String> SOURCES =
      List.of("node/src/test/java", "protocol/src/test/java", "deploy/src/main/dist/share/clients");

  private final Path root;
  private final int format;
  private final URLClassLoader loader;
  private final Codecs codecs;

  ReleasedCode(Path launcher, int format, Path classes)
      throws IOException, ReflectiveOperationException {
    this.root = launcher.getParent().getParent();
    this.format = format;
    List<URL> urls = new ArrayList<>(List.of(Files.createDirectories(classes).toUri().toURL()));
    try (URLClassLoader jars = Release.classes(launcher, "*.jar")) {
      urls.addAll(List.of(jars.getURLs()));
    }
    List<String> classPath = new ArrayList<>();
    try (Stream<Path> jars = Files.list(launcher.resolveSibling("target/folkmoot/lib"))) {
      jars.map(Path::toString).filter(jar -> jar.endsWith(".jar")).forEach(classPath::add);
    }
    // A release is built without its tests, so it lacks their libraries.
    for (String jar : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (!jar.matches(".*/(junit|assertj|apiguardian|opentest4j)[^/]*\\.jar")) continue;
      classPath.add(jar);
      urls.add(Path.of(jar).toUri().toURL());
    }
    compile(classPath, classes);
    loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    codecs = new Codecs(loader, format);
  }

  private void compile(List<String> classPath, Path classes) throws IOException {
    List<String> folders = new ArrayList<>();
    List<String> arguments = new ArrayList<>(List.of("-encoding", "UTF-8", "-proc:none"));
    for (Path folder : SOURCES.stream().map(root::resolve).filter(Files::exists).toList()) {
      folders.add(folder.toString());
      try (Stream<Path> files = Files.walk(folder)) {
        files
            .filter(file -> COMPILED.contains(file.getFileName().toString()))
            .forEach(file -> arguments.add(file.toString()));
      }
    }
    arguments.addAll(List.of("-d", classes.toString()));
    arguments.addAll(List.of("-cp", String.join(File.pathSeparator, classPath)));
    arguments.addAll(List.of("-sourcepath", String.join(File.pathSeparator, folders)));
    String[] words = arguments.toArray(String[]::new);
    if (ToolProvider.getSystemJavaCompiler().run(null, null, null, words) != 0)
      throw new IllegalStateException("the examples of the release do not compile");
  }

  ClassLoader loader() {
    return loader;
  }

  /** Returns all examples of its tests, and one sample of each shape that its nodes have sent. */
  List<Sample> samples(List<Path> tapped) throws IOException, ReflectiveOperationException {
    Map<SortedSet<String>, Sample> byShape = new LinkedHashMap<>();
    for (Path file : tapped)
      for (Sample sent : codecs.trafficIn(file)) byShape.putIfAbsent(shapeOf(sent), sent);
    List<Sample> samples = new ArrayList<>(byShape.values());
    add(Codec.MESSAGE, codecs.wireSamples(), samples);
    if (format >= Format.PBFT.level()) {
      Class<?> pbft = codecs.ofProtocol("pbft.Samples");
      add(Codec.PBFT_MESSAGE, (List<?>) Codecs.call(pbft, "messages"), samples);
      add(Codec.PBFT_LOG, (List<?>) Codecs.call(pbft, "records"), samples);
    }
    if (format >= Format.QUORUM.level()) {
      Class<?> quorum = codecs.ofProtocol("quorum.QuorumMessageCodecTest");
      add(Codec.QUORUM_MESSAGE, ((Stream<?>) Codecs.call(quorum, "messages")).toList(), samples);
    }
    return samples;
  }

  private void add(Codec codec, List<?> values, List<Sample> samples)
      throws ReflectiveOperationException {
    String group = codec == Codec.PBFT_MESSAGE ? "group" : "";
    for (Object value : values) samples.add(codecs.sampleOf(codec, group, value));
  }

  /** Returns the types in a sample, and those of their fields that say something. */
  private static SortedSet<String> shapeOf(Sample sample) {
    SortedSet<String> shape = new TreeSet<>();
    for (var part : Codecs.recordsIn(sample.value()))
      for (var field : part.properties())
        if (!Codecs.isEmpty(field.getValue()))
          shape.add(part.get(Codecs.TYPE).asText() + "." + field.getKey());
    return shape;
  }

  /** Returns the types and fields of its protocol, and the numbers of its messages. */
  SortedSet<String> known(List<Sample> samples) throws IOException, ReflectiveOperationException {
    SortedSet<String> known = new TreeSet<>();
    for (Object number : codecs.registeredNumbers()) known.add("message " + number);
    for (Sample sample : samples)
      if (sample.codec() == Codec.MESSAGE) known.add("message " + sample.bytes()[1]);
    Path classes = root.resolve("protocol/target/classes");
    try (Stream<Path> files = Files.walk(classes)) {
      for (String file : files.map(each -> classes.relativize(each).toString()).toList()) {
        if (!file.matches("[\\w/$]+\\.class")) continue;
        Class<?> type = loader.loadClass(file.replace(".class", "").replace('/', '.'));
        known.add(Codecs.nameOf(type));
        for (Field field : Codecs.fieldsOf(type))
          known.add(Codecs.nameOf(type) + "." + field.getName());
      }
    }
    return known;
  }

  @Override
  public void close() throws IOException {
    loader.close();
  }
}
