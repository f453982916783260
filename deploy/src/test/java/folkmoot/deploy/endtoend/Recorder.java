package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.ReleasedNodes.FIRST_PORT;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import folkmoot.deploy.cluster.Folders;
import folkmoot.deploy.endtoend.Codecs.Sample;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.deploy.endtoend.RecordedRequest.Answer;
import folkmoot.deploy.endtoend.Recording.Exchange;
import folkmoot.deploy.endtoend.RequestScript.Line;
import folkmoot.protocol.Format;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes the {@link Recording} of a release, for {@code deploy/record-release}. The nodes start
 * three times. The first round of writes ends with a stop, which flushes it. The second ends with a
 * backup and a crash, and the folders are copied. Then the release answers what {@link
 * RecordingsTest} will ask today's code on those copies.
 */
final class Recorder {
  /** The first release that could make backups, and the first with a Java client, had this one. */
  private static final int FORMAT_OF_SECOND_RELEASE = 6;

  private final Path launcher;
  private final Path folder;
  private final int format;
  private final ReleasedNodes nodes;
  private final List<String> surprises = new ArrayList<>();
  private String token = "";

  private Recorder(Path launcher, Path folder) throws Exception {
    this.launcher = launcher;
    this.folder = folder;
    format = formatOf(launcher);
    nodes = new ReleasedNodes(launcher.resolveSibling("target/folkmoot"), folder, format);
    Runtime.getRuntime().addShutdownHook(new Thread(nodes::kill));
  }

  /** Takes the commit. Its working folder is {@code deploy}. */
  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of("target/recorder").toAbsolutePath();
    Path file = Recording.fileOf(arguments[0]);
    try {
      Folders.remove(folder);
      Path made = new Recorder(Release.launcher(arguments[0]), folder).makeRecording();
      Files.createDirectories(Recording.FOLDER);
      Files.move(made, file, REPLACE_EXISTING);
      System.out.println("recorded deploy/" + file + ", " + Files.size(file) + " bytes");
    } catch (AssertionError | IllegalStateException failed) {
      System.err.println("record-release: " + failed.getMessage());
      System.exit(1);
    }
  }

  private static int formatOf(Path launcher) throws IOException, ReflectiveOperationException {
    try {
      return Release.format(launcher);
    } catch (ClassNotFoundException firstRelease) {
      return Format.FOUNDING.level();
    }
  }

  private Path makeRecording() throws Exception {
    Path kept = Files.createDirectories(folder.resolve("kept"));
    Path made = folder.resolve("recording.zip");
    try (ReleasedCode code = new ReleasedCode(launcher, format, folder.resolve("classes"))) {
      fill(kept);
      ask(code).write(made, kept);
    }
    if (!surprises.isEmpty()) throw new IllegalStateException(String.join("\n", surprises));
    if (Files.size(made) > Recording.MAX_BYTES)
      throw new IllegalStateException(made + " has more than " + Recording.MAX_BYTES + " bytes");
    return made;
  }

  private void fill(Path kept) throws Exception {
    nodes.found();
    play("setup", "");
    play("ready", "");
    play("writes", "flushed");
    nodes.stop();
    for (String node : nodes.names())
      Recording.copy(folder.resolve(node + "/state"), folder.resolve("flushed/" + node));
    nodes.startAgain();
    play("ready", "");
    for (Exchange write : play("writes", "logged"))
      token = write.answer().headers().getOrDefault("x-session-token", token);
    if (format >= FORMAT_OF_SECOND_RELEASE)
      try (ReleasedClients clients = clients()) {
        requireSuccess(clients.moot("backup", kept.resolve(Recording.BACKUP).toString()));
      }
    nodes.kill();
    for (String node : nodes.names()) {
      // On a slow machine, the nodes may have flushed a part of the second round. This undoes it.
      Folders.remove(folder.resolve(node + "/state"));
      Files.move(folder.resolve("flushed/" + node), folder.resolve(node + "/state"));
      Recording.copy(folder.resolve(node), kept.resolve(node));
    }
  }

  private Recording ask(ReleasedCode code) throws Exception {
    nodes.startAgain();
    List<Exchange> reads = play("ready", "");
    reads.addAll(play("reads", "flushed", "logged"));
    List<Exchange> readsOfCluster = play("reads of the cluster", "flushed", "logged");
    List<Exchange> later = play("writes", "later");
    later.addAll(play("reads", "later"));
    later.addAll(play("reads of the cluster", "later"));
    later.addAll(callsOfClients(code));
    nodes.stop();
    List<Sample> samples =
        code.samples(nodes.names().stream().map(node -> folder.resolve(node + ".frames")).toList());
    return new Recording(
        format,
        nodes.count(),
        reads,
        readsOfCluster,
        later,
        samples,
        code.known(samples),
        StoredForms.of(folder, nodes.count()));
  }

  private List<Exchange> play(String section, String... rounds) throws Exception {
    List<Exchange> exchanges = new ArrayList<>();
    for (String round : rounds) {
      for (Line line : linesOf(section, round)) {
        RecordedRequest request = new Line(format, line.text().replace("<token>", token)).request();
        Answer answer = request.await(FIRST_PORT, line.status());
        if (answer.status() != line.status()) note(request, answer);
        exchanges.add(new Exchange(request, answer));
      }
    }
    return exchanges;
  }

  private List<Line> linesOf(String section, String round) throws IOException {
    return RequestScript.lines(section, round).stream()
        .filter(line -> line.format() <= format)
        .toList();
  }

  private List<Exchange> callsOfClients(ReleasedCode code) throws Exception {
    try (ReleasedClients clients = clients()) {
      for (Line line : linesOf("commands", ""))
        requireSuccess(clients.moot(line.text().replaceFirst("moot ", "").split(" ", -1)));
      if (format >= FORMAT_OF_SECOND_RELEASE) clients.callWithSingleFile(code.loader());
      if (format >= Format.ENTITIES.level()) clients.callWithTypedClient(code.loader());
      // A client repeats such a request, but today's code need not fail at the same one.
      for (Exchange call : clients.exchanges())
        if (call.answer().status() >= 429) note(call.request(), call.answer());
      return clients.exchanges();
    }
  }

  private ReleasedClients clients() throws IOException {
    return new ReleasedClients(launcher, folder.resolve("home"), nodes.firstPid());
  }

  private void requireSuccess(Said said) {
    if (said.code() != 0) surprises.add("moot " + said.words() + " fails: " + said.err().strip());
  }

  private void note(RecordedRequest request, Answer answer) {
    surprises.add(
        "%s %s gets %d: %s"
            .formatted(request.method(), request.target(), answer.status(), answer.body().strip()));
  }
}
