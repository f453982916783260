package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.ReleasedNodes.FIRST_PORT;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import folkmoot.deploy.cluster.Folders;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.deploy.endtoend.RecordedRequest.Answer;
import folkmoot.deploy.endtoend.Recording.Exchange;
import folkmoot.deploy.endtoend.Recording.StateHash;
import folkmoot.deploy.endtoend.RequestScript.Line;
import folkmoot.protocol.Format;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Makes the {@link Recording} of a release, for {@code deploy/record-release}. The nodes start
 * three times, and each stop flushes their states. The recording has the states of the first stop,
 * the logs of the second, and the hashes of the states that these logs have led to. Then the
 * release answers what {@link RecordingsTest} will ask today's code on the same folders.
 */
final class Recorder {
  private final Path launcher;
  private final Path folder;
  private final int format;

  /** The first release has neither backups nor a Java client. */
  private final boolean isAfterTheFirst;

  private final EchoingParticipant participant;
  private final ReleasedNodes nodes;
  private final OpenWork openWork;
  private final List<StateHash> states = new ArrayList<>();
  private final List<String> surprises = new ArrayList<>();
  private String token = "";

  private Recorder(Path launcher, Path folder, Optional<String> pin, EchoingParticipant participant)
      throws Exception {
    this.launcher = launcher;
    this.folder = folder;
    this.participant = participant;
    isAfterTheFirst = formatOf(launcher) >= Since.PLUG_INS;
    format = pin.isPresent() ? Integer.parseInt(pin.get()) : formatOf(launcher);
    Map<String, String> settings = new TreeMap<>(participant.settings());
    pin.ifPresent(value -> settings.put("folkmoot.max-format", value));
    nodes = new ReleasedNodes(launcher.resolveSibling("target/folkmoot"), folder, format, settings);
    openWork = new OpenWork(format, folder);
    Runtime.getRuntime().addShutdownHook(new Thread(nodes::kill));
  }

  /** Takes the commit, and perhaps a format to pin. Its working folder is {@code deploy}. */
  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of("target/recorder").toAbsolutePath();
    Path file = Recording.fileOf(String.join("-at-", arguments));
    Optional<String> pin = Arrays.stream(arguments).skip(1).findFirst();
    try (EchoingParticipant participant = new EchoingParticipant()) {
      Folders.remove(folder);
      Path made =
          new Recorder(Release.launcher(arguments[0]), folder, pin, participant).makeRecording();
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
      return 1;
    }
  }

  private Path makeRecording() throws Exception {
    Path kept = Files.createDirectories(folder.resolve("kept"));
    Path made = folder.resolve("recording.zip");
    try (ReleasedCode code = new ReleasedCode(launcher, format, folder.resolve("classes"))) {
      fillStates();
      fillLogs(kept, code);
      ask(code, System.currentTimeMillis()).write(made, kept);
    }
    if (!surprises.isEmpty()) throw new IllegalStateException(String.join("\n", surprises));
    if (Files.size(made) > Recording.MAX_BYTES)
      throw new IllegalStateException(made + " has more than " + Recording.MAX_BYTES + " bytes");
    return made;
  }

  private void fillStates() throws Exception {
    nodes.found();
    play("setup", "");
    play("ready", "");
    play("writes", "flushed");
    openWork.stageLoads();
    nodes.stop();
    for (String node : nodes.names())
      Recording.copy(folder.resolve(node + "/state"), folder.resolve("flushed/" + node));
  }

  private void fillLogs(Path kept, ReleasedCode code) throws Exception {
    nodes.startAgain();
    play("ready", "");
    play("retries", "flushed");
    try (ReleasedClients clients = clients()) {
      if (format >= Since.ENTITIES) clients.callWithTypedClient(code.loader());
      for (Exchange write : play("writes", "logged"))
        token = write.answer().headers().getOrDefault("x-session-token", token);
      String backup = kept.resolve(Recording.BACKUP).toString();
      // The keyspace of the plug-in has no export.
      if (format >= Format.SAFE_DEFAULTS.level())
        requireSuccess(clients.moot("backup", backup, "--without", "chain"));
      else if (isAfterTheFirst) requireSuccess(clients.moot("backup", backup));
    }
    openWork.interrupt(participant);
    nodes.stop();
    SortedSet<String> caught = new TreeSet<>();
    for (String node : nodes.names()) {
      Path data = folder.resolve(node);
      List<StateHash> hashes = code.hashesOf(data);
      states.addAll(hashes);
      Folders.remove(data.resolve("state"));
      Files.move(folder.resolve("flushed/" + node), data.resolve("state"));
      Recording.copy(data, kept.resolve(node));
      Recording.copy(data, folder.resolve("replayed/" + node));
      caught.addAll(new LogTails(folder.resolve("replayed/" + node), hashes).openWork());
    }
    if (!caught.equals(LogTails.openWorkOf(format)))
      throw new IllegalStateException("the nodes have left only " + caught + ": try again");
  }

  private Recording ask(ReleasedCode code, long stoppedAtMillis) throws Exception {
    participant.answer();
    nodes.startAgain();
    List<Exchange> reads = play("ready", "");
    List<Exchange> readsOfTheMoment = play("retries", "logged");
    readsOfTheMoment.addAll(play("reads of the moment", "flushed", "logged"));
    reads.addAll(play("reads", "flushed", "logged"));
    List<Exchange> readsOfCluster = play("reads of the cluster", "flushed", "logged");
    List<Exchange> endings = new ArrayList<>();
    for (RecordedRequest request : openWork.endings()) endings.add(exchange(request, 200));
    List<Exchange> later = play("writes", "later");
    later.addAll(play("reads", "later"));
    later.addAll(play("reads of the cluster", "later"));
    later.addAll(callsOfClients(code));
    nodes.stop();
    return new Recording(
        format,
        nodes.count(),
        stoppedAtMillis,
        states,
        readsOfTheMoment,
        reads,
        readsOfCluster,
        endings,
        later,
        code.samples(nodes.names().stream().map(folder::resolve).toList(), states));
  }

  private List<Exchange> play(String section, String... rounds) throws Exception {
    List<Exchange> exchanges = new ArrayList<>();
    for (String round : rounds) {
      for (Line line : linesOf(section, round)) {
        RecordedRequest request = new Line(format, line.text().replace("<token>", token)).request();
        exchanges.add(exchange(request, line.status()));
      }
    }
    return exchanges;
  }

  private Exchange exchange(RecordedRequest request, int status) throws Exception {
    Answer answer = request.await(FIRST_PORT, status);
    if (answer.status() != status) note(request, answer);
    return new Exchange(request, answer);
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
      if (isAfterTheFirst) clients.callWithSingleFile(code.loader());
      if (format >= Since.ENTITIES) clients.callWithTypedClient(code.loader());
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
