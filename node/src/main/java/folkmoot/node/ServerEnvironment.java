package folkmoot.node;

import com.sun.management.OperatingSystemMXBean;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.metrics.PrometheusMeters;
import folkmoot.gateway.outgoing.ParticipantClient;
import folkmoot.node.archive.Archive;
import folkmoot.node.crypto.Signatures;
import folkmoot.node.engine.GroupStorage;
import folkmoot.node.entity.ActivityPool;
import folkmoot.node.entity.Entities;
import folkmoot.node.entity.EntityObserver;
import folkmoot.node.entity.HandlerPool;
import folkmoot.node.health.OpenCall;
import folkmoot.node.heartbeat.PauseForecast;
import folkmoot.node.journal.MeteredDisk;
import folkmoot.node.journal.QuotaDisk;
import folkmoot.node.pbft.Adversary;
import folkmoot.node.pbft.FaultyMember;
import folkmoot.node.plugin.Plugins;
import folkmoot.node.settings.NodeSettings;
import folkmoot.node.store.StateStores;
import folkmoot.node.time.Clock;
import folkmoot.node.time.PreciseTimer;
import folkmoot.node.transport.RemotingFrameSender;
import folkmoot.node.transport.SendBudget;
import folkmoot.node.transport.Transport;
import folkmoot.node.transport.TransportSettings;
import folkmoot.node.transport.WireCodec;
import folkmoot.protocol.call.Participants;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.membership.RepairOffer;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;

/**
 * The environment of a real node: its data directory, Pekko remoting, and the configured threads.
 *
 * @param disk the journal of {@code data}, with metrics
 * @param quota lies under {@code disk}
 * @param faultyMember makes this node lie in PBFT groups, if faults may be injected
 */
record ServerEnvironment(
    NodeSettings node,
    GatewaySettings gateway,
    DataDirectory data,
    MeteredDisk disk,
    QuotaDisk quota,
    NodeRules rules,
    PrometheusMeters meters,
    Heap heap,
    Plugins plugins,
    Clock clock,
    RandomGenerator random,
    FaultyMember faultyMember,
    Optional<Archive.Setup> archive,
    TokenCheck tokens)
    implements NodeEnvironment {
  @Override
  public NodeLocation location() {
    return new NodeLocation(data.identity().voter(), node.region(), node.datacenter());
  }

  @Override
  public long incarnation() {
    return data.identity().incarnation();
  }

  @Override
  public boolean hasGrown() {
    return !data.crdt().disks().byNode().keySet().stream().allMatch(self().nodeId()::equals);
  }

  @Override
  public Settings settings() {
    return new Settings(
        node.raft(),
        node.journal(),
        node.watch(),
        node.placement(),
        gateway,
        node.membership().presenceTimeout());
  }

  @Override
  public Optional<Integer> maxFormat() {
    return node.maxFormat();
  }

  @Override
  public RepairOffer repairOffer() {
    return node.repair();
  }

  @Override
  public boolean avoidsLeading() {
    return node.avoidsLeading();
  }

  @Override
  public Signatures signatures() {
    return data.signatures();
  }

  /** Returns the public key of this node in hexadecimal. */
  String publicKey() {
    return HexFormat.of().formatHex(signatures().publicKey());
  }

  @Override
  public Props threads(Pool pool) {
    String name = pool.name().toLowerCase(Locale.ROOT).replace('_', '-');
    return DispatcherSelector.fromConfig("folkmoot." + name + "-dispatcher");
  }

  @Override
  public Optional<LongSupplier> lastUsableBytes() {
    return Optional.of(quota::lastUsableBytes);
  }

  @Override
  public List<OpenCall> openCalls() {
    return data.calls().open();
  }

  @Override
  public StateStores states() {
    return data.stores().with(rules.raft().state());
  }

  @Override
  public GroupStorage.States stateOwner() {
    return new GroupStorage.States() {
      @Override
      public SortedSet<String> all() {
        return data.stores().groups();
      }

      @Override
      public void settle(SortedSet<String> groups) {
        data.stores().settle(groups);
      }

      @Override
      public void forget(Predicate<String> isDeleted) {
        data.stores().forget(isDeleted);
      }
    };
  }

  @Override
  public Rows quorumRows() {
    return new Rows(data.quorum()::exist, data.quorum()::open);
  }

  @Override
  public Rows pluginRows(String engine) {
    return new Rows(() -> data.plugins().hasRows(engine), () -> data.plugins().rows(engine));
  }

  @Override
  public Optional<Path> pluginFolder(String engine) {
    return Optional.of(data.plugins().ownFiles(engine));
  }

  @Override
  public BooleanSupplier pauseForecast() {
    return PauseForecast.ofThisJvm();
  }

  /** A JVM that does not tell it counts as using a whole core, so it is never called starved. */
  @Override
  public long processorNanos() {
    long used =
        ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
            ? system.getProcessCpuTime()
            : -1;
    return used < 0 ? clock().nanos() : used;
  }

  @Override
  public Behavior<Transport.Command> transport(ActorSystem<?> system, SendBudget budget) {
    return Transport.create(
        TransportSettings.of(self(), node.where().address(), incarnation()),
        new RemotingFrameSender(system),
        new WireCodec(),
        meters,
        new Transport.Resources(
            budget, clock()::nanos, Optional.of(new PreciseTimer("held-frames"))));
  }

  @Override
  public Participants participants(ActorSystem<?> system, ParticipantClient.Spawner spawner) {
    return new ParticipantClient(
        gateway.participants().values(), system, plugins.tracing(), spawner, meters);
  }

  @Override
  public Optional<Entities.Setup> entities() {
    return Optional.of(
        new Entities.Setup(
            plugins.entities(),
            code -> new HandlerPool(code, node.entities().handlerTimeout()),
            plugins.activities(),
            worker -> new ActivityPool(worker, clock()),
            gateway.participants().keySet(),
            node.entities().maxBacklog(),
            EntityRules.STANDARD,
            EntityObserver.NONE,
            plugins.tracing()));
  }

  @Override
  public Adversary adversary() {
    return node.faults() ? faultyMember : Adversary.NONE;
  }
}
