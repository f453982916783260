package folkmoot.node.entity;

import folkmoot.client.tracing.Tracing;
import folkmoot.entity.ActivityWorker;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.outgoing.ParticipantClient;
import folkmoot.node.health.Incidents;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.call.Participants;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.entity.CommandBundle;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.membership.TypeDetails;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.monitor.NodeReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;

/**
 * Starts the actors of entities on a node, and passes each command on to its host. Any thread may
 * use it.
 */
public final class Entities implements Consumer<ClientRequest> {
  /**
   * Says what a node runs, and how.
   *
   * @param workers makes those of a type
   * @param threads makes those of an activity
   * @param participants the names of those that handlers may call
   * @param maxBacklog events in one queue, or parked commands of one entity, at which commands are
   *     refused
   */
  public record Setup(
      List<EntityCode<?, ?, ?>> types,
      Function<EntityCode<?, ?, ?>, Workers> workers,
      List<ActivityWorker<?, ?>> activities,
      Function<ActivityWorker<?, ?>, ActivityThreads> threads,
      Set<String> participants,
      int maxBacklog,
      EntityRules rules,
      EntityObserver observer,
      Tracing tracing) {
    public Setup {
      types = EntityCode.withSchedules(types);
    }
  }

  /**
   * The parts of the node that entities use.
   *
   * @param maxCommands of clients that wait at the host of one type
   * @param presence a node that was not heard for so long hosts nothing
   */
  public record Dependencies(
      StoreClient client,
      ActorRef<Transport.Command> transport,
      Participants participants,
      ParticipantClient.Spawner spawner,
      Predicate<String> isSpare,
      int maxCommands,
      Duration presence,
      Clock clock,
      RandomGenerator random,
      Heap heap,
      Incidents incidents,
      Meters meters) {}

  private static final int MOST_REPORTED = 4;

  private final EntityNode node;
  private final ActorRef<EntityPartitions.Command> partitions;
  private final SortedMap<String, ActorRef<EntityHost.Command>> hosts =
      new ConcurrentSkipListMap<>();
  private final int maxCommands;

  public Entities(Setup setup, Dependencies parts) {
    maxCommands = parts.maxCommands();
    HostTable table =
        new HostTable(
            parts.client().self(),
            parts.client().keyspaces(),
            parts.clock(),
            parts.presence(),
            parts.isSpare(),
            parts.clock()::mayDate,
            setup.rules().rollout());
    node =
        new EntityNode(
            setup,
            new EntityStore(parts.client()),
            table,
            new CallTargets(setup, parts, table.late()),
            new CallLog(parts.clock(), parts.incidents()),
            parts.clock(),
            new Random(parts.random().nextLong()),
            parts.meters(),
            new ConcurrentSkipListMap<>(),
            new OverfullEntities(parts.clock()::nanos),
            new ConcurrentSkipListMap<>(),
            new ConcurrentHashMap<>(),
            new ConcurrentHashMap<>(),
            new ConcurrentHashMap<>(),
            new ConcurrentHashMap<>(),
            new ConcurrentHashMap<>(),
            new ConcurrentHashMap<>(),
            new ConcurrentHashMap<>(),
            new ConcurrentHashMap<>(),
            ConcurrentHashMap.newKeySet(),
            new Semaphore(IndexBuilder.MAX_PAGES),
            parts.heap(),
            new Room(parts.heap().account(Share.ENTITY_MESSAGES)));
    partitions =
        parts
            .spawner()
            .spawn(
                EntityPartitions.create(node, parts.transport()),
                "entity-partitions",
                Props.empty());
    for (EntityCode<?, ?, ?> code : setup.types()) {
      table.offer(code.name(), code.version());
      table.describe(code.name(), code.details());
      hosts.put(
          code.name(),
          parts
              .spawner()
              .spawn(
                  EntityHost.create(node, code, partitions, parts.maxCommands()),
                  "entities-" + code.name(),
                  Props.empty()));
    }
    partitions.tell(new EntityPartitions.Start(hosts));
  }

  public HostTable table() {
    return node.hosts();
  }

  /** Looks for work now. A simulation calls it after it has moved the clocks on. */
  public void poll() {
    partitions.tell(new EntityPartitions.PollFrom(""));
  }

  public boolean hasTypeFromStart(String name) {
    return node.setup().types().stream().anyMatch(code -> code.name().equals(name));
  }

  public boolean hasActivityFromStart(String name) {
    return node.setup().activities().stream()
        .anyMatch(worker -> worker.activity().name().equals(name));
  }

  /** Runs further code, and that which was withdrawn. It skips the names that it has already. */
  public void offer(List<EntityCode<?, ?, ?>> types, List<ActivityWorker<?, ?>> workers) {
    table().late().offer(types);
    node.targets().endDrain();
    partitions.tell(new EntityPartitions.Offer(types, workers, maxCommands));
  }

  /**
   * Stops running the code of {@link #offer}, and interrupts its activities.
   *
   * @param then runs when the last of its handlers and activities has returned
   */
  public void withdraw(Runnable then) {
    table().late().withdraw(then);
    onWithdrawal();
  }

  /**
   * Stops the activities of {@link #offer}, and those of its types that another node runs.
   *
   * @param then runs when the last of these activities has returned
   */
  public void handOver(Runnable then) {
    table().late().handOver(table()::runsElsewhere, then);
    onWithdrawal();
  }

  /**
   * Begins no further attempt, and lets those that run finish and commit within the drain times of
   * their workers. The types stay here meanwhile, or the next host would repeat the attempts.
   *
   * @param ofAll false if only the workers of {@link #offer} stop
   * @return the longest time until {@code then} runs, unless the node ends
   */
  public Duration drain(boolean ofAll, Runnable then) {
    Duration longest = node.targets().beginDrain(ofAll);
    if (longest.isZero()) then.run();
    else partitions.tell(new EntityPartitions.Drain(then));
    return longest;
  }

  private void onWithdrawal() {
    node.targets().interruptLate();
    partitions.tell(new EntityPartitions.HostsChanged(Optional.empty()));
  }

  /** Returns what the monitor must know. */
  public NodeReport.Entities report() {
    List<NodeReport.Finding> waiting = findings(node.unsent());
    waiting.addAll(unservedPins());
    List<NodeReport.Finding> paused = new ArrayList<>();
    node.queues()
        .forEach((group, queues) -> {
          if (queues.contains(QueueSurvey.Queue.PAUSE))
            paused.add(finding(group, Keyspace.nameOf(group)));
          else
            queues.stream()
                .filter(this::hasWaitedLong)
                .forEach(queue -> waiting.add(finding(group, queue.type())));
        });
    List<NodeReport.Finding> unindexed = findings(node.unindexed());
    return new NodeReport.Entities(
        node.parked(),
        hosts.keySet().stream().filter(table()::isStuck).toList(),
        some(waiting.stream().map(NodeReport.Finding::text)),
        some(unindexed.stream().map(NodeReport.Finding::text)),
        some(node.targets().checkThreads().stream()),
        Optional.of(Stream.concat(first(waiting), first(unindexed)).toList()),
        Optional.of(first(paused).toList()),
        Optional.of(first(laggingConsumers()).toList()),
        Optional.of(first(stuckRuns()).toList()),
        Optional.of(first(findings(node.failing())).toList()));
  }

  private List<NodeReport.Finding> stuckRuns() {
    List<NodeReport.Finding> findings = new ArrayList<>();
    node.stuckRuns()
        .forEach((subject, stuck) ->
            findings.add(
                finding(
                    subject.group(),
                    Keyspace.nameOf(subject.group())
                        + "/"
                        + subject.type()
                        + "/"
                        + stuck.first()
                        + (stuck.count() > 1 ? " and others" : ""))));
    return findings;
  }

  /** Names the pins that keep all code at the nodes from running. */
  private List<NodeReport.Finding> unservedPins() {
    List<NodeReport.Finding> findings = new ArrayList<>();
    for (Keyspace keyspace : node.store().client().keyspaces().all())
      keyspace
          .pins()
          .forEach((type, pin) -> {
            if (table().lacksPinnedCode(type, pin))
              findings.add(
                  new NodeReport.Finding(
                      keyspace.name(),
                      type
                          + " ("
                          + keyspace.name()
                          + " pins it to version "
                          + pin.version()
                          + ", which no node runs: use moot entity unpin)"));
          });
    return findings;
  }

  private List<NodeReport.Finding> laggingConsumers() {
    List<NodeReport.Finding> findings = findings(node.lagging());
    node.consumers()
        .forEach((subject, lags) -> {
          for (ConsumerLags.Lag lag : lags)
            if (lag.isStalled())
              findings.add(
                  finding(
                      subject.group(),
                      String.format(
                          Locale.ROOT,
                          "%s of %s in %s (it has not advanced in the partition %d for %d minutes)",
                          lag.consumer(),
                          subject.type(),
                          Keyspace.nameOf(subject.group()),
                          EntityKeys.partitionOf(subject.group()),
                          ConsumerLags.STALL.toMinutes())));
        });
    return findings;
  }

  private static List<NodeReport.Finding> findings(Map<EntityNode.TypeInGroup, String> texts) {
    List<NodeReport.Finding> findings = new ArrayList<>();
    texts.forEach((subject, text) -> findings.add(finding(subject.group(), text)));
    return findings;
  }

  private static NodeReport.Finding finding(String group, String text) {
    return new NodeReport.Finding(Keyspace.nameOf(group), text);
  }

  private static Stream<NodeReport.Finding> first(List<NodeReport.Finding> findings) {
    return findings.stream()
        .distinct()
        .sorted(Comparator.comparing(NodeReport.Finding::text))
        .limit(MOST_REPORTED);
  }

  private static Optional<List<String>> some(Stream<String> findings) {
    return Optional.of(findings.distinct().sorted().limit(MOST_REPORTED).toList());
  }

  /** A call may be slow for long. Its host tells if it cannot be sent, unless there is none. */
  private boolean hasWaitedLong(QueueSurvey.Queue queue) {
    return queue.isOld()
        && (!queue.name().startsWith(EntityKeys.CALLS)
            || table().nodesWith(queue.type()).isEmpty());
  }

  /** Takes a request with an {@link Operation.Ask}. */
  @Override
  public void accept(ClientRequest request) {
    Operation.Ask ask = (Operation.Ask) request.operation();
    Optional<ClientReply> refusal = refusal(request, ask);
    if (refusal.isPresent()) request.replyTo().tell(refusal.get());
    else if (Repairs.isAboutCalls(ask.command()))
      partitions.tell(new EntityPartitions.Operate(request));
    else hosts.get(ask.type()).tell(new EntityHost.Ask(request));
  }

  private Optional<ClientReply> refusal(ClientRequest request, Operation.Ask ask) {
    long id = request.requestId();
    String group = request.group();
    if (node.keyspace(group)
        .filter(keyspace -> KeyspaceContent.of(keyspace.settings()) == KeyspaceContent.ENTITIES)
        .isEmpty())
      return Optional.of(
          new ClientReply.Unavailable(
              id, ClientReply.Unavailable.UNKNOWN_GROUP, served(Optional.empty())));
    // The gateway has checked this, but another node may lie.
    boolean mayLie = table().mayLie(group);
    if (!(EntityLimits.isName(ask.id()) || (CommandBundle.isBundle(ask) && !mayLie))
        || ask.rememberMillis() < EntityLimits.LEAST_REMEMBER_MILLIS
        || ask.rememberMillis() > EntityLimits.MOST_REMEMBER_MILLIS)
      return Optional.of(
          new ClientReply.Refused(
              id, EntityRefusals.INVALID_COMMAND, "The id or remember is not allowed"));
    // One node makes the calls, also where each node hosts the commands of its clients.
    boolean isOwnHost = mayLie && !Repairs.isAboutCalls(ask.command());
    Optional<String> host =
        isOwnHost
            ? Optional.of(node.self()).filter(self -> table().runsHere(ask.type()))
            : table().host(group, ask.type());
    if (host.filter(node.self()::equals).isPresent()) return Optional.empty();
    if (table().isUnknown(ask.type()))
      return Optional.of(
          new ClientReply.Refused(
              id, EntityRefusals.UNKNOWN_TYPE, "No node has the entity type " + ask.type()));
    if (!isOwnHost && !table().candidates(group, ask.type()).isEmpty())
      return Optional.of(new ClientReply.NotLeader(id, served(host)));
    String pinned =
        table()
            .pin(group, ask.type())
            .map(pin -> " at its pinned version " + pin.version())
            .orElse("");
    String cause =
        isOwnHost
            ? "the node that is asked hosts the entities of a pbft keyspace, and this one does not"
                + " run "
            : "no node that answers runs ";
    return Optional.of(
        new ClientReply.Unavailable(
            id, EntityRefusals.noHost(cause + ask.type() + pinned), served(Optional.empty())));
  }

  private ClientReply.Served served(Optional<String> host) {
    return new ClientReply.Served(node.self(), Role.FOLLOWER, host);
  }

  public void onCatalog() {
    partitions.tell(new EntityPartitions.CatalogChanged());
  }

  /** The copy of a group at this node knows this leader, or none. */
  public void onLeader(String group, Optional<String> nodeId) {
    table().leaderIs(group, nodeId);
    partitions.tell(new EntityPartitions.HostsChanged(Optional.of(group)));
  }

  /** Another node has named its types. */
  public void onOffer(
      String nodeId, SortedMap<String, Integer> versions, SortedMap<String, TypeDetails> details) {
    if (table().heard(nodeId, versions, details))
      partitions.tell(new EntityPartitions.HostsChanged(Optional.empty()));
  }

  public void onPeerDown(String nodeId) {
    table().forget(nodeId);
    partitions.tell(new EntityPartitions.HostsChanged(Optional.empty()));
  }
}
