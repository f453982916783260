package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.deploy.endtoend.Codecs.Codec;
import folkmoot.deploy.endtoend.Codecs.Sample;
import folkmoot.deploy.endtoend.Recording.StateHash;
import folkmoot.node.journal.SalvagedLogs;
import folkmoot.node.store.RecordLayout;
import folkmoot.protocol.raft.LogEntry;
import java.io.File;
import java.io.IOException;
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
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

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
    codecs = new Codecs(loader);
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

  /**
   * Returns one sample of each shape in the logs of these folders, and the examples of its tests.
   * Of the messages that no log keeps, only those of a possible peer count.
   */
  List<Sample> samples(List<Path> folders, List<StateHash> states)
      throws IOException, ReflectiveOperationException {
    Map<SortedSet<String>, Sample> byShape = new LinkedHashMap<>();
    for (Path data : folders) {
      String node = data.getFileName().toString();
      List<Sample> logged = commandsIn(LogTails.logsIn(data, _ -> 0));
      // The log of a partition that a split has made does not begin with the first entry.
      logged.addAll(
          commandsIn(LogTails.logsIn(data, storage -> Recording.indexOf(states, node, storage))));
      for (Sample sample : logged) byShape.putIfAbsent(shapeOf(sample), sample);
    }
    List<Sample> samples = new ArrayList<>(byShape.values());
    if (format >= Since.PBFT) {
      Class<?> pbft = codecs.ofProtocol("pbft.Samples");
      add(Codec.PBFT_MESSAGE, (List<?>) Codecs.call(pbft, "messages"), samples);
      add(Codec.PBFT_LOG, (List<?>) Codecs.call(pbft, "records"), samples);
    }
    if (format >= Since.SORTED_INDEXES) {
      add(Codec.MESSAGE, codecs.wireSamples(), samples);
      Class<?> quorum = codecs.ofProtocol("quorum.QuorumMessageCodecTest");
      add(Codec.QUORUM_MESSAGE, ((Stream<?>) Codecs.call(quorum, "messages")).toList(), samples);
    }
    return samples;
  }

  /** The entries of PBFT have no time, since its batches have it. */
  private List<Sample> commandsIn(SalvagedLogs logs) throws ReflectiveOperationException {
    List<Sample> commands = new ArrayList<>();
    for (String storage : logs.storages())
      for (LogEntry entry : logs.unapplied(storage))
        if (entry.kind() == LogEntry.Kind.COMMAND)
          commands.add(
              codecs.sampleOfStored(
                  entry.timeMillis() == 0 ? Codec.PBFT_LOG : Codec.COMMAND, entry.command()));
    return commands;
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

  /** Returns the hash of each state of a stopped node, by the function of the release. */
  List<StateHash> hashesOf(Path data) throws RocksDBException, ReflectiveOperationException {
    RocksDB.loadLibrary();
    String folder = data.resolve("state").toString();
    List<ColumnFamilyDescriptor> families = new ArrayList<>();
    try (Options options = new Options()) {
      for (byte[] name : RocksDB.listColumnFamilies(options, folder))
        families.add(new ColumnFamilyDescriptor(name));
    }
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    List<StateHash> hashes = new ArrayList<>();
    try (RocksDB rocks = RocksDB.openReadOnly(folder, families, handles)) {
      for (ColumnFamilyHandle handle : handles) {
        try (handle;
            RocksIterator records = rocks.newIterator(handle)) {
          byte[] progress = rocks.get(handle, RecordLayout.PROGRESS_KEY);
          if (progress == null) continue;
          String storage = new String(handle.getName(), UTF_8).replaceAll("^group/|#.*", "");
          long index = RecordLayout.Progress.decode(progress).applied().index();
          hashes.add(new StateHash(data.getFileName().toString(), storage, index, hashOf(records)));
        }
      }
    }
    return hashes;
  }

  private long hashOf(RocksIterator records) throws RocksDBException, ReflectiveOperationException {
    String earlier = "folkmoot.node.store.ContentHash";
    Class<?> function =
        loader.getResource(earlier.replace('.', '/') + ".class") == null
            ? codecs.ofProtocol("store.ContentHash")
            : loader.loadClass(earlier);
    long sum = 0;
    for (records.seekToFirst(); records.isValid(); records.next())
      if (RecordLayout.isContent(records.key()))
        sum += (long) Codecs.call(function, "of", records.key(), records.value());
    records.status();
    return sum;
  }

  @Override
  public void close() throws IOException {
    loader.close();
  }
}
