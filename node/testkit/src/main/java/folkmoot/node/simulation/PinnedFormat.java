package folkmoot.node.simulation;

import folkmoot.node.catalog.FormatUpgrade;
import folkmoot.node.raft.RaftSettings;
import folkmoot.protocol.Format;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.watch.HistoryBounds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Plays an upgrade under faults. The nodes begin with a pin, and write idempotency keys and the
 * bounds of histories as the first release did. Then the catalog gets the format of that release,
 * and all nodes restart without the pin. They must go on from those logs, and raise the format.
 */
final class PinnedFormat implements Workload {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final ServicesWorld world;
  private final RaftCluster cluster;

  /** The nodes must not have started. */
  PinnedFormat(ServicesWorld world) {
    this.world = world;
    this.cluster = world.cluster();
    cluster.maxFormat = Optional.of(Format.OLDEST.level());
    cluster.memoryOfNodes = PinnedFormat::ofFirstRelease;
  }

  private static RaftSettings.Memory ofFirstRelease(RaftSettings.Memory memory) {
    return new RaftSettings.Memory(
        new Keeping(memory.idempotencyKeys().most(), memory.idempotencyKeys().millis())
            .withMostOfCallers(memory.idempotencyKeys().mostOfCallers()),
        memory.sessions(),
        new HistoryBounds(memory.history().events(), memory.history().bytes()));
  }

  private static Catalog ofFirstRelease(Catalog now) {
    return new Catalog(
        now.created(),
        now.seal(),
        now.disks(),
        1,
        now.keys(),
        now.keyspaces(),
        now.topology(),
        now.formerNames());
  }

  @Override
  public void start() {
    cluster.onCatalog =
        () -> {
          if (!FormatUpgrade.isDue(cluster.latestCatalog())) return;
          world.count("old_catalog");
          world.within(5, this::restart);
        };
    world.after(Duration.ofMillis(world.chance().nextInt(2000, 5000)), this::lowerFormat);
  }

  private void lowerFormat() {
    if (cluster.machines().isCalm) restart();
    if (cluster.maxFormat.isEmpty()) return;
    world.tellCatalog(
        new CatalogRequest.Repair(PinnedFormat::ofFirstRelease, TIMEOUT, world.system().nobody()));
    world.within(1000, this::lowerFormat);
  }

  private void restart() {
    if (cluster.maxFormat.isEmpty()) return;
    cluster.maxFormat = Optional.empty();
    cluster.memoryOfNodes = memory -> memory;
    if (cluster.machines().isCalm) return;
    world.count("format_unpinned");
    cluster.members().forEach(machine -> cluster.machines().crash(machine, 100));
  }

  @Override
  public List<String> unfinished() {
    return FormatUpgrade.notReady(cluster.latestCatalog()).stream().toList();
  }
}
