package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Uses keys of any keyspace through the gateways, with one session token for all groups. Every
 * second client reads and writes by causality alone, on keys of its own kind.
 */
final class KeyspaceClient extends ClientLoop {
  /** At most one keyspace has each of these names at a time. */
  static final List<String> NAMES = List.of(Keyspace.DEFAULT, "alpha", "beta");

  /** This keyspace has so many partitions that most of them rest. */
  static final String MANY = "many";

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final int KEYS = 3;

  private final int client;
  private final GroupsWorld world;
  private final boolean usesMany;
  private SessionToken token = SessionToken.EMPTY;

  KeyspaceClient(SimulatedCluster cluster, int client, GroupsWorld world, boolean usesMany) {
    super(cluster, "client-" + client, usesMany ? 600 : world.conditions().clientPauseMillis());
    this.usesMany = usesMany;
    this.client = client;
    this.world = world;
  }

  private boolean isCausal() {
    return client % 2 == 0;
  }

  @Override
  void act() {
    int node = anyNode();
    // While nodes change, the last keyspace is left alone: groups must also move while they rest.
    int busyNames = NAMES.size() - (world.changesNodes() ? 1 : 0);
    String keyspace = isFinishing ? Keyspace.DEFAULT : NAMES.get(random.nextInt(busyNames));
    String key = (isCausal() ? "c" : "k") + random.nextInt(usesMany ? 8 * KEYS : KEYS);
    cluster
        .node(node)
        .flatMap(running -> running.actors.keyspaces.find(usesMany ? MANY : keyspace))
        .ifPresentOrElse(found -> ask(node, found.groupOf(key), key), () -> end(false));
  }

  private Operation draw(String group, String key) {
    WriteConcern majority = new WriteConcern.Majority();
    // The value is nobody else's, and names its group.
    String value = "\"" + client + "." + number + GroupsWorld.FOR + group + "\"";
    if (isFinishing || random.nextBoolean())
      return new Operation.Put(key, value.getBytes(UTF_8), majority);
    if (isCausal()) return new Operation.Read(key, ReadLevel.CAUSAL, 0);
    return switch (random.nextInt(8)) {
      case 0 -> new Operation.Read(key, ReadLevel.EVENTUAL, 0);
      case 1 -> new Operation.Delete(key, majority);
      case 2, 3 -> new Operation.Read(key, ReadLevel.SESSION, 0);
      default -> new Operation.Read(key, ReadLevel.STRONG, 0);
    };
  }

  private void ask(int node, Keyspace.Group group, String key) {
    String id = group.id();
    Operation operation = draw(id, key);
    SessionToken sent =
        isCausal() || operation instanceof Operation.Query || random.nextInt(3) == 0
            ? token
            : SessionToken.EMPTY;
    long invoked = nowNanos();
    world.asked(client, number, id, operation);
    send(
        new Request(node, id, operation, true, RequestOptions.of(TIMEOUT).withToken(sent)),
        told -> {
          told.ifPresent(any -> world.versions().told(id, operation, any));
          Optional<ClientReply> reply =
              told.map(any -> VersionJudge.withoutBase(any, group.versionBase()));
          if (!isFinishing && reply.orElse(null) instanceof ClientReply.Written)
            cluster.machines().count(usesMany ? "written_among_many" : "key_written");
          if (reply.isPresent()) {
            world.told(name, id, operation, sent, invoked, reply.get());
            token = new Answer.Replied(reply.get()).toOneWhoHasSeen(token, id).seen();
          }
          end(
              reply.filter(ClientReply::nothingApplied).isEmpty()
                  && world.ended(name, id, operation, invoked, decided(reply))
                  && operation instanceof Operation.Put);
        });
  }
}
