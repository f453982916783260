package folkmoot.deploy.endtoend;

import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.client.FolkmootClient;
import folkmoot.client.FolkmootException;
import folkmoot.client.KeyspaceClient;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.command.Shell;
import folkmoot.deploy.endtoend.ClientProcess.Language;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Makes the same calls with any of the clients, and puts their results into the same words. */
final class FiveClients implements AutoCloseable {
  enum Kind {
    TYPED,
    MOOT,
    JAVA,
    PYTHON,
    JAVASCRIPT
  }

  interface Caller {
    /**
     * Returns "ok", or the code and the outcome of the failure.
     *
     * @param verb get, put, delete, increment, or crdt for an update that takes no idempotency key
     */
    String call(String verb, String key) throws IOException;
  }

  private final Map<Language, ClientProcess> processes = new EnumMap<>(Language.class);
  private final Duration timeout;
  private FolkmootClient typed;

  FiveClients() {
    this(Poll.PATIENCE);
  }

  FiveClients(Duration timeout) {
    this.timeout = timeout;
  }

  ClientProcess process(Language language) {
    return processes.computeIfAbsent(language, ClientProcess::new);
  }

  /** Replaces the client of this kind by a new one. */
  Caller connect(Kind kind, String urls, boolean idempotencyKeys) {
    if (kind == Kind.MOOT) return (verb, key) -> moot(urls, verb, key);
    if (kind == Kind.TYPED) {
      if (typed != null) typed.close();
      typed = FolkmootClient.builder(urls.split(",", -1)).timeout(timeout).build();
      return this::library;
    }
    ClientProcess process = process(Language.valueOf(kind.name()));
    process.connect(urls, "default", (int) timeout.toMillis(), idempotencyKeys, "", "");
    return (verb, key) -> singleFile(process, verb, key);
  }

  private String library(String verb, String key) {
    KeyspaceClient keys = typed.keyspace("default");
    CompletableFuture<?> call =
        switch (verb) {
          case "get" -> keys.get(key, Integer.class);
          case "put" -> keys.put(key, 1);
          case "delete" -> keys.delete(key);
          case "increment" -> keys.increment(key, 1);
          default -> keys.counter(key).increment(1);
        };
    Throwable failure = call.handle((value, failed) -> failed).join();
    if (failure == null) return "ok";
    FolkmootException refusal = (FolkmootException) failure;
    return failed(refusal.code(), refusal.outcome() == FolkmootException.Outcome.UNKNOWN);
  }

  private String moot(String urls, String verb, String key) throws IOException {
    String patience = " --retry-for " + timeout.toSeconds();
    String line =
        switch (verb) {
          case "get" -> "get " + key + " --keyspace default";
          case "put" -> "put " + key + " 1 --keyspace default" + patience;
          case "crdt" -> "crdt default " + key + " pn_counter increment 1";
          default -> verb + " " + key + " --keyspace default" + patience;
        };
    Path unused = Path.of("target", "no-cluster");
    Shell shell = new Shell(unused, new Installation(unused)).export("MOOT_URL", urls);
    int exit = shell.run((line + " --json").split(" ", -1));
    return exit == 0
        ? "ok"
        : failed(
            new ObjectMapper().readTree(shell.out()).path("code").asText(),
            exit == ExitCode.UNKNOWN_OUTCOME.number());
  }

  private static String singleFile(ClientProcess process, String verb, String key) {
    String path = KeyPath.ofKeyspace("default", key);
    switch (verb) {
      case "get" -> process.send("call", "GET", path, "");
      case "put" -> process.send("put", key, "1");
      case "crdt" -> process.send("call", "POST", path + "/ops", "{}");
      default -> process.send(verb, key);
    }
    String line = process.next();
    // A client may warn of an answer that it reads, as JavaScript does of a rounded number.
    while (line.startsWith("warning: ")) line = process.next();
    String[] words = line.split(" ", -1);
    if (words.length == 3) return failed(words[1], words[2].equals("unknown"));
    return line.matches("[0-9 ]+|deleted") ? "ok" : line;
  }

  /** A dash stands for an error that no node has named. */
  private static String failed(String code, boolean isUnknown) {
    return (code.matches("|no_answer|http_.*") ? "-" : code)
        + (isUnknown ? " unknown" : " not_applied");
  }

  @Override
  public void close() {
    processes.values().forEach(ClientProcess::close);
    if (typed != null) typed.close();
  }
}
