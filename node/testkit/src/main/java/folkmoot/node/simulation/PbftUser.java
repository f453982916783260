package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.client.RequestOptions;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads and writes a few keys of the PBFT group. */
final class PbftUser extends ClientLoop {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);
  private static final int KEYS = 4;
  private static final WriteConcern MAJORITY = new WriteConcern.Majority();

  private final String prefix;
  private final List<Integer> nodes;
  private final boolean viaGateway;
  private final List<Judges.Ended> ended;

  /**
   * @param prefix of its keys
   * @param nodes the indices of the machines that it asks
   * @param ended gets each operation with its answer
   */
  PbftUser(
      PbftCluster cluster,
      String name,
      String prefix,
      List<Integer> nodes,
      boolean viaGateway,
      List<Judges.Ended> ended) {
    super(cluster, name, 30);
    this.prefix = prefix;
    this.nodes = nodes;
    this.viaGateway = viaGateway;
    this.ended = ended;
  }

  @Override
  void act() {
    int node = nodes.get(random.nextInt(nodes.size()));
    if (cluster.node(node).isEmpty()) {
      end(false);
      return;
    }
    Operation operation = isFinishing ? new Operation.Put(key(), value(), MAJORITY) : draw();
    long invoked = nowNanos();
    send(
        new Request(node, PbftCluster.GROUP, operation, viaGateway, RequestOptions.of(TIMEOUT)),
        reply -> {
          reply
              .flatMap(PbftUser::servedBy)
              .ifPresent(by ->
                  log.check(
                      by.equals("node-" + (node + 1)),
                      "trust: node-%s has passed on the word of %s alone",
                      node + 1,
                      by));
          ended.add(new Judges.Ended(name, operation, invoked, nowNanos(), decided(reply)));
          end(reply.filter(ClientReply.Written.class::isInstance).isPresent());
        });
  }

  private static Optional<String> servedBy(ClientReply reply) {
    if (reply instanceof ClientReply.Written written) return Optional.of(written.served().nodeId());
    if (reply instanceof ClientReply.Found found) return Optional.of(found.served().nodeId());
    return reply instanceof ClientReply.Absent absent
        ? Optional.of(absent.served().nodeId())
        : Optional.empty();
  }

  private Operation draw() {
    return switch (random.nextInt(8)) {
      case 0, 1, 2 -> new Operation.Read(key(), ReadLevel.STRONG, 0);
      case 3 -> new Operation.Delete(key(), MAJORITY);
      case 4 -> new Operation.Increment(prefix + "sum", 1, MAJORITY);
      case 5 -> {
        SortedMap<String, byte[]> updates = new TreeMap<>();
        for (int i = 0; i < 2; i++) updates.put(key(), value());
        yield new Operation.PutAll(updates, MAJORITY);
      }
      default -> new Operation.Put(key(), value(), MAJORITY);
    };
  }

  private String key() {
    return prefix + random.nextInt(KEYS);
  }

  private byte[] value() {
    return ("\"" + name + "." + number + "\"").getBytes(UTF_8);
  }
}
