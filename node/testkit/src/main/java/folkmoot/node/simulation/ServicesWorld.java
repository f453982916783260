package folkmoot.node.simulation;

import folkmoot.gateway.services.ServiceClient;
import folkmoot.node.catalog.Keyspaces;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedSystem;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.store.StoreCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Lets the users of the services ask any node, and lets their judges read the committed logs. */
record ServicesWorld(
    Machines.World around,
    RaftCluster cluster,
    CatalogJudge catalogs,
    GroupInvariants invariants,
    Random chance) {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** A transaction that was applied for the first time, and the log time of its entry. */
  record Applied(long index, long millis, Transaction transaction, boolean succeeded) {}

  SimulatedSystem system() {
    return cluster.system();
  }

  ViolationLog log() {
    return around.findings();
  }

  boolean isHealed() {
    return cluster.machines().isHealed();
  }

  void count(String what) {
    cluster.machines().count(what);
  }

  long nowMillis() {
    return around.time().nowNanos() / 1_000_000;
  }

  /** Returns the time of a client whose clock has followed the jumps of the nodes' clocks. */
  long wallMillis() {
    return nowMillis() + cluster.machines().jumpedMillis;
  }

  /** Runs an action after a random time up to this one. */
  void within(int millis, Runnable action) {
    after(Duration.ofMillis(1 + chance.nextInt(millis)), action);
  }

  void after(Duration delay, Runnable action) {
    around.time().laterForNobody(delay.toNanos(), action);
  }

  Optional<SimulatedNode> anyNode() {
    return cluster.node(cluster.members().get(chance.nextInt(cluster.members().size())));
  }

  void tellCatalog(CatalogRequest request) {
    anyNode().ifPresent(node -> node.actors.tellCatalog(new Keyspaces.Asked(request)));
  }

  /** Has the keyspace of the services created, and then runs an action. */
  void whenEnabled(Runnable action) {
    if (catalogs.latest().find(Keyspace.SERVICES).isPresent()
        && catalogs.latest().find(Keyspace.DEFAULT).isPresent()) {
      action.run();
      return;
    }
    tellCatalog(new CatalogRequest.CreateServices(TIMEOUT, system().nobody()));
    within(300, () -> whenEnabled(action));
  }

  /** Returns the client of any node, if that one runs and knows the services. */
  Optional<ServiceClient> anyClient() {
    return anyNode()
        .filter(node -> node.actors.keyspaces.find(Keyspace.SERVICES).isPresent())
        .map(node -> node.actors.services());
  }

  String group(String keyspace) {
    return catalogs.latest().find(keyspace).orElseThrow().groups().get(0).id();
  }

  /** Tells the reply exactly once; it is empty if none of this type has come in time. */
  <R extends ClientReply> void ask(
      String keyspace, Operation operation, Class<R> type, Consumer<Optional<R>> then) {
    AtomicBoolean isTold = new AtomicBoolean();
    Consumer<Optional<ClientReply>> once =
        reply -> {
          if (!isTold.getAndSet(true))
            within(5, () -> then.accept(reply.filter(type::isInstance).map(type::cast)));
        };
    Optional<ServiceClient> client = anyClient();
    client.ifPresent(node -> node.submit(group(keyspace), operation, TIMEOUT, once));
    after(
        client.isPresent() ? TIMEOUT.plusMillis(200) : Duration.ofMillis(20),
        () -> once.accept(Optional.empty()));
  }

  void write(String keyspace, Transaction transaction, Consumer<Optional<ClientReply.Ran>> then) {
    ask(
        keyspace,
        ServiceClient.write(transaction),
        ClientReply.Ran.class,
        ran -> {
          if (ran.isPresent()) countWrite();
          then.accept(ran);
        });
  }

  void countWrite() {
    cluster.machines().acknowledged++;
  }

  long committedIndex(String keyspace) {
    return invariants.find(group(keyspace)).orElseThrow().committed().size();
  }

  /** Returns what the committed log of a keyspace makes of its keys with a prefix. */
  List<ScanRange.Item> content(String keyspace, String prefix) {
    return invariants
        .find(group(keyspace))
        .map(of -> of.snapshots().model().scan(prefix))
        .orElse(List.of());
  }

  /** Returns the transactions in the log of a keyspace, with what the replicas made of them. */
  List<Applied> applied(String keyspace) {
    RaftInvariants of = invariants.find(group(keyspace)).orElseThrow();
    List<Applied> applied = new ArrayList<>();
    long millis = 0;
    for (LogEntry entry : of.committed()) {
      millis = Math.max(millis, entry.timeMillis());
      StoreCommand command = History.command(entry).orElse(null);
      if (command instanceof StoreCommand.Once once) command = once.change();
      Optional<Outcome> outcome =
          of.outcome(entry.index()).filter(each -> Applications.isOwn(each, entry.index()));
      if (command instanceof StoreCommand.Transact transact && outcome.isPresent())
        applied.add(
            new Applied(
                entry.index(),
                millis,
                transact.transaction(),
                outcome.get().kind() == Outcome.Kind.SUCCEEDED));
    }
    return applied;
  }
}
