package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.Format;
import folkmoot.protocol.Release;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.EntityFormat;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Pins the format, and unpins it by a rolling restart. Until the last member has restarted, the
 * format must not rise, and no entity may store what an older release cannot read.
 */
final class PinnedFormat implements Workload {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final ServicesWorld world;
  private final RaftCluster cluster;
  private final int pin;

  /** A node that joins after the format has risen only warns of its lower value. */
  private Optional<Set<Voter>> membersAtRise = Optional.empty();

  /** The nodes must not have started. */
  PinnedFormat(ServicesWorld world, Format least) {
    this.world = world;
    this.cluster = world.cluster();
    this.pin = Release.LEVEL;
    cluster.maxFormat = Optional.of(pin);
    cluster.onCatalog =
        () -> {
          if (cluster.latestCatalog().level() <= pin) membersAtRise = Optional.empty();
          else if (membersAtRise.isEmpty()) membersAtRise = Optional.of(cluster.memberDisks());
        };
  }

  @Override
  public void start() {
    look();
    world.after(Duration.ofMillis(world.chance().nextInt(3000, 7000)), this::unpin);
  }

  private void unpin() {
    cluster.maxFormat = Optional.empty();
    List<SimulatedMachine> pinned = pinned();
    if (pinned.isEmpty()) {
      world.count("format_unpinned");
      return;
    }
    cluster.machines().stop(pinned.get(0));
    world.within(1000, this::unpin);
  }

  private List<SimulatedMachine> pinned() {
    return cluster.members().stream()
        .filter(machine ->
            cluster.node(machine).flatMap(node -> node.environment.maxFormat()).isPresent())
        .toList();
  }

  private void look() {
    if (pinned().isEmpty() && cluster.maxFormat.isEmpty()) return;
    world.within(500, this::look);
    Set<Voter> members = membersAtRise.orElseGet(cluster::memberDisks);
    if (pinned().stream().noneMatch(machine -> members.contains(machine.voter))) return;
    int level = cluster.latestCatalog().level();
    for (ScanRange.Item item :
        cluster.entities.map(nodes -> nodes.storedInAll("")).orElse(List.of()))
      if (!item.key().startsWith(EntityJudge.WITNESSES) && !item.key().startsWith(CallJudge.RERUNS))
        level = Math.max(level, EntityFormat.levelOf(item.key(), item.value()));
    world.log().check(level <= pin, "format: %s is in use, and %s pin %s", level, pinned(), pin);
    world
        .anyNode()
        .ifPresent(node ->
            cluster.askCatalog(
                node.machine,
                replyTo -> new CatalogRequest.RaiseLevel(pin + 1, TIMEOUT, replyTo),
                TIMEOUT,
                this::onReply));
  }

  private void onReply(Optional<CatalogReply> reply) {
    if (reply.orElse(null) instanceof CatalogReply.NotAllUpdated) world.count("format_refused");
  }

  @Override
  public List<String> unfinished() {
    return pinned().stream().map(machine -> machine + " pins the format").toList();
  }
}
