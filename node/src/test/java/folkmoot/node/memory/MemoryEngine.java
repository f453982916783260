package folkmoot.node.memory;

import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.EngineHost;
import folkmoot.node.plugin.EnginePlugin;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientReply.Served;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.monitor.ReplicaReport;
import folkmoot.protocol.quorum.Report;
import folkmoot.protocol.token.Point;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Keeps a map in memory at one node, and writes one file for each group at each change. */
public final class MemoryEngine implements Engine, EnginePlugin {
  private Path folder;
  private final SortedMap<String, SortedMap<String, String>> values = new TreeMap<>();
  private SortedMap<String, Keyspace.Group> groups = new TreeMap<>();
  private Served served;
  private volatile EngineContext context;

  @Override
  public Engine engine(EngineHost host) {
    folder = host.folder().orElseThrow();
    return this;
  }

  @Override
  public String name() {
    return "memory";
  }

  @Override
  public List<MemoryStrategy> types() {
    return List.of(MemoryStrategy.values());
  }

  @Override
  public Behavior<Command> create(EngineContext context) {
    this.context = context;
    served = new Served(context.self().nodeId(), Role.PEER, Optional.empty());
    return Behaviors.receive(Command.class)
        .onMessage(
            Execute.class,
            execute -> {
              execute.request().replyTo().tell(reply(execute.request()));
              return Behaviors.same();
            })
        .onMessage(
            SetGroups.class,
            wanted -> {
              for (String group : groups.keySet()) {
                if (wanted.groups().containsKey(group)) continue;
                values.remove(group);
                context.node().tell(new GroupClosed(group));
              }
              groups = wanted.groups();
              for (String group : groups.keySet()) values.computeIfAbsent(group, this::load);
              return Behaviors.same();
            })
        .onMessage(
            DeleteGroups.class,
            delete -> {
              for (String group : files(folder)) {
                if (delete.isDeleted().test(group)) Files.delete(folder.resolve(group));
              }
              return Behaviors.same();
            })
        .onMessage(
            PrepareStop.class,
            stop -> {
              stop.replyTo().tell(new ReadyToStop());
              return Behaviors.same();
            })
        .onMessage(
            Report.class,
            report -> {
              for (String group : groups.keySet())
                report.replyTo().tell(ReplicaReport.leaderless(group, true, List.of()));
              return Behaviors.same();
            })
        .onMessage(Stop.class, stop -> Behaviors.stopped())
        .onAnyMessage(other -> Behaviors.same())
        .build();
  }

  /** What the node has given to this engine. */
  public EngineContext context() {
    return context;
  }

  private ClientReply reply(ClientRequest request) {
    long id = request.requestId();
    SortedMap<String, String> here = values.get(request.group());
    if (here == null) return new ClientReply.Unavailable(id, "No such group here", served);
    if (request.operation() instanceof Operation.Read read) {
      String value = here.get(read.key());
      return value == null
          ? new ClientReply.Absent(id, new ClientReply.Given(ReadLevel.STRONG), served, false)
          : new ClientReply.Found(id, bytes(value), 1, ReadLevel.STRONG, served);
    }
    if (request.operation() instanceof Operation.Put put) {
      String value = new String(put.value(), StandardCharsets.UTF_8);
      if (value.contains("\n")) return new ClientReply.Refused(id, "invalid_value", "One line");
      here.put(put.key(), value);
      save(request.group(), here);
      return new ClientReply.Written(id, 1, 1, 1, Point.NONE, served, Optional.empty());
    }
    if (request.operation() instanceof Operation.EngineCall call) {
      here.remove(call.key());
      save(request.group(), here);
      String reason = call.parameters().getOrDefault("x-reason", "none");
      SortedMap<String, String> headers = new TreeMap<>();
      headers.put("X-Reason", reason);
      return new ClientReply.EngineAnswer(
          id, 202, headers, bytes("{\"left\":" + here.size() + "}"), served);
    }
    return new ClientReply.Refused(id, "not_offered", "This engine has no such operation");
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private SortedMap<String, String> load(String group) {
    SortedMap<String, String> read = new TreeMap<>();
    try {
      if (!Files.exists(folder.resolve(group))) return read;
      for (String line : Files.readAllLines(folder.resolve(group))) {
        String[] pair = line.split("\t", 2);
        read.put(pair[0], pair[1]);
      }
      return read;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private void save(String group, SortedMap<String, String> all) {
    List<String> lines =
        all.entrySet().stream().map(e -> e.getKey() + "\t" + e.getValue()).toList();
    try {
      Files.createDirectories(folder);
      Files.write(folder.resolve(group), lines);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** The groups that have a file. */
  public static List<String> files(Path folder) {
    String[] names = folder.toFile().list();
    return names == null ? List.of() : Arrays.asList(names);
  }
}
