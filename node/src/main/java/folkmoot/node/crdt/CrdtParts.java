package folkmoot.node.crdt;

import folkmoot.crdt.bucket.Bucket;
import folkmoot.crdt.bucket.BucketName;
import folkmoot.crdt.text.TextDocument;
import folkmoot.crdt.update.UpdateContext;
import folkmoot.node.engine.Engine;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.membership.DiskAssignments;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Creates the parts of a {@link CrdtStore}, connects them, and starts the actors among them as its
 * children. Only the actor of the store may use them.
 */
final class CrdtParts {
  /**
   * These are the ways by which the parts reach the actor of the store.
   *
   * @param answers gets all answers of the replicator and of the disk
   * @param disk is told when the disk has opened or failed
   * @param serveWatches makes the store call {@link WatchRegistry#serve} later
   */
  record Callbacks(ActorRef answers, RocksDurableStore.Told disk, Runnable serveWatches) {}

  private static final String CRDT_REPLICATOR = "replicator";
  private static final String DISK_THREAD = "folkmoot.crdt-dispatcher";
  private static final String DISK_THREADS = "folkmoot.state-machine-dispatcher";

  final CrdtMeters meters;
  final CrdtMemory memory;
  final ReplicatorClient distributed;
  final WriteAhead writeAhead;
  final Buckets buckets;
  final Documents documents;
  final Updates updates;
  final Deletions deletions;
  final DeletedTexts deletedTexts;
  final Reads reads;
  final WatchRegistry watches;
  final org.apache.pekko.actor.typed.ActorRef<DiskAssignments> assignments;
  final CrdtGroups groups;
  final ReplicatorWindows windows;
  final QuorumRequests quorums;
  final GroupMoves moves;

  private final ActorContext<Engine.Command> context;
  private final CrdtStore.Dependencies dependencies;
  private final CrdtSettings settings;

  CrdtParts(
      ActorContext<Engine.Command> context,
      TimerScheduler<Engine.Command> timers,
      CrdtStore.Dependencies dependencies,
      CrdtSettings settings,
      Callbacks callbacks) {
    this.context = context;
    this.dependencies = dependencies;
    this.settings = settings;
    this.meters = new CrdtMeters(dependencies.meters());
    this.memory =
        new CrdtMemory(dependencies.heap().account(Share.CRDT_VALUES).limitTo(settings.maxBytes()));
    meters.show(memory);

    // These parts store entries, and exchange them with other nodes.
    ActorRef replicator = startReplicator(callbacks.disk());
    ActorRef pacer = startPacer(replicator);
    this.distributed =
        new ReplicatorClient(
            replicator, callbacks.answers(), Adapter.toClassic(context.getSystem().ignoreRef()));
    this.writeAhead = new WriteAhead(callbacks.answers());
    this.groups =
        new CrdtGroups(
            dependencies.self(),
            dependencies.disk(),
            dependencies.network(),
            dependencies.catalog());
    LocalEntries entries = new LocalEntries(distributed, writeAhead, dependencies.disk());
    this.windows =
        new ReplicatorWindows(
            distributed,
            Adapter.toClassic(context.getSystem()),
            dependencies.sendBudget(),
            memory,
            dependencies.clock());
    this.quorums =
        new QuorumRequests(
            distributed,
            windows,
            entries,
            groups,
            timers,
            dependencies.isAnyDiskHanging(),
            dependencies.random().nextLong());

    var fences = spawnWriter(FenceWriter.create(dependencies.disk()), "fences");
    this.moves =
        new GroupMoves(groups, entries, fences, dependencies.node(), Adapter.toTyped(pacer));

    // These parts know which entries make up a value.
    this.buckets =
        new Buckets(distributed, quorums, dependencies.rules(), meters, this::onBucketHeard);
    BucketWrites writes =
        new BucketWrites(
            distributed,
            quorums,
            writeAhead,
            buckets,
            dependencies.rules(),
            this::updateContext,
            memory,
            meters);
    this.documents =
        new Documents(
            distributed,
            quorums,
            writeAhead,
            buckets,
            writes,
            this::updateContext,
            memory,
            meters,
            settings.openTexts(),
            this::onChunkRead);
    ValueReader valueReader = new ValueReader(buckets, documents);

    // These parts serve clients.
    this.deletions =
        new Deletions(
            distributed,
            buckets,
            writes,
            dependencies.clock(),
            (later, delay) -> timers.startSingleTimer(later, delay));
    this.deletedTexts = new DeletedTexts(distributed, dependencies.disk(), buckets, documents);
    this.updates = new Updates(buckets, writes, documents, valueReader, deletions);
    this.reads = new Reads(distributed, buckets, documents, valueReader);
    this.watches =
        new WatchRegistry(
            distributed,
            buckets,
            documents,
            valueReader,
            dependencies.heap().account(Share.CHANGED_KEYS),
            callbacks.serveWatches());

    this.assignments =
        spawnWriter(
            DiskAssignmentWriter.create(dependencies.disk(), dependencies.assigned()),
            "disk-assignments");
  }

  private ActorRef startReplicator(RocksDurableStore.Told told) {
    ActorRef replicator =
        Adapter.actorOf(
            context,
            Replication.props(
                context.getSystem(),
                settings,
                RocksDurableStore.props(
                        dependencies.disk(), dependencies.clock(), memory, meters, told)
                    .withDispatcher(DISK_THREAD)),
            CRDT_REPLICATOR);
    context.watch(Adapter.toTyped(replicator));
    return replicator;
  }

  private ActorRef startPacer(ActorRef replicator) {
    RandomGenerator random = new SplittableRandom(dependencies.random().nextLong());
    return Adapter.actorOf(
        context,
        Replication.pacerProps(
            context.getSystem(), settings, replicator, dependencies.clock(), random),
        GossipPacer.NAME);
  }

  private <T> org.apache.pekko.actor.typed.ActorRef<T> spawnWriter(
      Behavior<T> writer, String name) {
    var child = context.spawn(writer, name, DispatcherSelector.fromConfig(DISK_THREADS));
    context.watch(child);
    return child;
  }

  private UpdateContext updateContext() {
    return new UpdateContext(
        dependencies.disk().replica(),
        dependencies.clock().wallMicros(),
        settings.limits(),
        dependencies.replicas());
  }

  private void onBucketHeard(BucketName bucket, Bucket before, Bucket after) {
    deletedTexts.onBucketHeard(bucket.group(), before, after);
    documents.counted(bucket);
    watches.heard(bucket, before, after);
  }

  private void onChunkRead(String id, TextDocument chunk) {
    watches.heard(id, chunk);
  }
}
