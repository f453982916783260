package folkmoot.node.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.IndexList;
import folkmoot.protocol.entity.IndexRule;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.entity.StoredEntity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Lists the indexes of one type in one partition, and then walks its records, a page at a time.
 * That of the partition's host is active. Two that are active do no harm.
 */
final class IndexBuilder {
  sealed interface Command {}

  enum Signal implements Command {
    /** The host looks whether anything is to be done. */
    POLL,
    /** This node has taken a name off the list, so it removes the entries. */
    TAKEN_OFF
  }

  /** Goes on with the work that is under way. */
  private record Next(Runnable step) implements Command {}

  /** So many pages are under way at one node. */
  static final int MAX_PAGES = 4;

  private static final int PAGE_BYTES = 256 << 10;

  /** The walk leaves room for commands. */
  private static final Duration BETWEEN_PAGES = Duration.ofMillis(20);

  /** Holds the list, and the versions of the keys that must not change during a walk. */
  private record Walk(IndexList list, long listVersion, long pausedVersion) {
    byte[] mark(String lastKey) {
      return new ByteWriter().number(listVersion).number(pausedVersion).text(lastKey).toBytes();
    }

    /** Returns the last key that this walk has stored as done. */
    Optional<String> resumed(byte[] mark) {
      return Stored.read(() ->
              ByteReader.readAll(
                  mark,
                  from -> {
                    boolean isOwn =
                        List.of(from.number(), from.number())
                            .equals(List.of(listVersion, pausedVersion));
                    return Optional.of(from.text()).filter(key -> isOwn);
                  }))
          .flatMap(key -> key);
    }
  }

  private final ActorContext<Command> context;
  private final ActorRef<Command> self;
  private final EntityNode node;
  private final EntityNode.TypeInGroup subject;
  private final String group;
  private final EntityCode<?, ?, ?> code;
  private final ActorRef<EntityHost.Command> host;

  private boolean isBusy;
  private boolean hasTakenOff;
  private boolean holdsPage;

  /**
   * Says how far this host has compared the stored values of a list with those of its code.
   *
   * @param after the last record that was compared; empty before the first
   */
  private record Check(long listVersion, Optional<String> after, boolean isDone) {
    static final Check NONE = new Check(0, Optional.empty(), false);
  }

  private Check check = Check.NONE;

  /** The version of the list that this host has walked from its first record on; 0 for none. */
  private long walkedList;

  /** It is not tried again until it changes, since it may have cost a thread. */
  private Optional<IndexRun.Failure> failure = Optional.empty();

  private IndexBuilder(
      ActorContext<Command> context,
      EntityNode node,
      String group,
      EntityCode<?, ?, ?> code,
      ActorRef<EntityHost.Command> host) {
    this.context = context;
    this.self = context.getSelf();
    this.node = node;
    this.subject = new EntityNode.TypeInGroup(group, code.name());
    this.group = group;
    this.code = code;
    this.host = host;
  }

  static Behavior<Command> create(
      EntityNode node, String group, EntityCode<?, ?, ?> code, ActorRef<EntityHost.Command> host) {
    return Behaviors.setup(context -> {
      if (!code.indexes().isEmpty()) context.getSelf().tell(Signal.POLL);
      IndexBuilder builder = new IndexBuilder(context, node, group, code, host);
      return Behaviors.receive(Command.class)
          .onAnyMessage(builder::onMessage)
          .onSignal(PostStop.class, stopped -> builder.onStop())
          .build();
    });
  }

  private Behavior<Command> onMessage(Command command) {
    hasTakenOff |= command == Signal.TAKEN_OFF;
    if (command instanceof Next next) next.step().run();
    else if (!isBusy) look(hasTakenOff);
    return Behaviors.same();
  }

  private Behavior<Command> onStop() {
    releasePage();
    node.unindexed().remove(subject);
    node.indexLists().remove(subject);
    node.steps().remove(subject);
    return Behaviors.same();
  }

  private <T> Consumer<T> then(Consumer<T> step) {
    return value -> self.tell(new Next(() -> step.accept(value)));
  }

  private void after(Duration pause, Runnable step) {
    context.scheduleOnce(pause, self, new Next(step));
  }

  private boolean isActive() {
    return node.hosts().mayRun(group, code.name())
        && (hasTakenOff
            || node.hosts().host(group, code.name()).filter(node.self()::equals).isPresent());
  }

  private void look(boolean isFresh) {
    isBusy = isActive();
    if (!isBusy) {
      node.unindexed().remove(subject);
      // Another host may have other code.
      check = Check.NONE;
      walkedList = 0;
      return;
    }
    List<String> keys =
        List.of(IndexKeys.list(code.name()), EntityKeys.PAUSED, IndexKeys.walk(code.name()));
    node.store()
        .read(
            group,
            keys,
            isFresh,
            then(reply ->
                reply.value().ifPresentOrElse(values -> onList(values, isFresh), this::again)));
  }

  private void again() {
    releasePage();
    after(EntityNode.PAUSE, () -> look(true));
  }

  private void rest() {
    releasePage();
    isBusy = false;
    hasTakenOff = false;
  }

  private void onList(List<EntityStore.Value> values, boolean isFresh) {
    IndexList list =
        Stored.read(() -> IndexList.decode(values.get(0).bytes())).orElse(IndexList.NONE);
    Walk walk = new Walk(list, values.get(0).version(), values.get(1).version());
    boolean isOwn = node.setup().rules().index().mayRun(list, code.offered());
    boolean mayAdd = node.hosts().mayAddIndexes(group, code.name(), code.indexes());
    Set<String> wanted = new TreeSet<>(code.indexes());
    boolean lacksIndex = !list.names().containsAll(wanted);
    List<String> pinned = node.hosts().pinnedIndexes(group, code.name());
    wanted.removeIf(name -> !mayAdd && !list.names().contains(name) && !pinned.contains(name));
    // An index function may have changed with the version.
    boolean isOutdated =
        lacksIndex || (!list.names().isEmpty() && !list.code().equals(code.offered().code()));
    boolean lists =
        isOutdated
            && (isOwn || node.hosts().mayReplace(group, code.name(), list))
            && (mayAdd || !(isOwn && list.names().equals(wanted)));
    boolean walks = isOwn && list.needsWalk(walk.pausedVersion());
    if (EntityKeys.isPaused(values.get(1).bytes()) || !(lists || walks)) {
      boolean isFinished =
          isOwn && !list.built().isEmpty() && !list.needsWalk(walk.pausedVersion());
      node.unindexed().remove(subject);
      if (check.listVersion() != walk.listVersion())
        check = new Check(walk.listVersion(), Optional.empty(), false);
      if (isFinished && !check.isDone()) check(walk);
      else rest();
    } else if (!isFresh) look(true);
    else if (!lists)
      scan(
          walk,
          walk.resumed(values.get(2).bytes())
              .filter(key -> key.startsWith(EntityKeys.records(code.name()))));
    else
      write(
          IndexRule.replace(code.name(), walk.listVersion(), list.with(code.offered(), wanted)),
          () -> look(true));
  }

  /** The function of an index may have changed without the version, so a new host compares all. */
  private void check(Walk walk) {
    readPage(
        check.after(),
        () -> check(walk),
        page -> {
          List<ScanRange.Item> records =
              page.items().stream().filter(this::isOfThisCodeOrOlder).toList();
          run(walk, records, result -> onChecked(walk, page, result));
        });
  }

  private boolean isOfThisCodeOrOlder(ScanRange.Item record) {
    return Stored.read(() -> StoredEntity.decode(record.value()))
        .filter(stored -> stored.version() <= code.version())
        .isPresent();
  }

  private void onChecked(Walk walk, ClientReply.Page page, IndexRun.Result result) {
    releasePage();
    if (!result.changes().isEmpty()) {
      context
          .getLog()
          .info(
              "the indexes of {} in {} are built again, since its code gives other values",
              code.name(),
              group);
      write(
          IndexRule.replace(code.name(), walk.listVersion(), walk.list().unbuilt()),
          () -> look(true));
    } else if (page.more() && result.failure().isEmpty()) {
      check = new Check(walk.listVersion(), Optional.of(page.items().getLast().key()), false);
      after(BETWEEN_PAGES, () -> look(hasTakenOff));
    } else {
      check = new Check(walk.listVersion(), Optional.empty(), true);
      rest();
    }
  }

  private void run(Walk walk, List<ScanRange.Item> records, Consumer<IndexRun.Result> onRan) {
    host.tell(
        new EntityHost.Work(
            new IndexRun(
                node, code, group, walk.list().names(), walk.listVersion(), records, then(onRan))));
  }

  private void write(Transaction transaction, Runnable onSuccess) {
    node.store()
        .write(
            group,
            transaction,
            then(reply -> {
              if (hasSucceeded(reply)) onSuccess.run();
              else again();
            }));
  }

  private static boolean hasSucceeded(EntityStore.Reply<ClientReply.Ran> reply) {
    return reply.value().filter(ClientReply.Ran::succeeded).isPresent();
  }

  private void scan(Walk walk, Optional<String> after) {
    if (after.isEmpty()) walkedList = walk.listVersion();
    readPage(after, () -> scan(walk, after), page -> onPage(walk, page));
  }

  /** Runs {@code retry} later if the node holds too many pages. */
  private void readPage(Optional<String> after, Runnable retry, Consumer<ClientReply.Page> onPage) {
    if (!isActive()) {
      rest();
      return;
    }
    holdsPage = node.walks().tryAcquire();
    if (!holdsPage) after(BETWEEN_PAGES.multipliedBy(1 + node.random().nextInt(10)), retry);
    else
      node.store()
          .scan(
              group,
              new ScanRange(
                  EntityKeys.records(code.name()),
                  after,
                  node.setup().rules().walkPage(),
                  PAGE_BYTES),
              true,
              then(page -> page.ifPresentOrElse(onPage, this::again)));
  }

  private void releasePage() {
    if (holdsPage) node.walks().release();
    holdsPage = false;
  }

  private void onPage(Walk walk, ClientReply.Page page) {
    if (failure.filter(known -> page.items().contains(known.record())).isPresent()
        && !walk.list().names().isEmpty()) onFailure(failure.get());
    else if (page.items().isEmpty()) onPageDone(walk, page);
    else run(walk, page.items(), result -> onRan(walk, page, result));
  }

  private void onRan(Walk walk, ClientReply.Page page, IndexRun.Result result) {
    Runnable onWritten =
        () -> result.failure().ifPresentOrElse(this::onFailure, () -> onPageDone(walk, page));
    List<Boolean> outcomes = new ArrayList<>();
    if (result.changes().isEmpty()) onWritten.run();
    for (Transaction change : result.changes())
      node.store()
          .write(
              group,
              change,
              then(reply -> {
                outcomes.add(hasSucceeded(reply));
                if (outcomes.size() < result.changes().size()) return;
                if (node.setup().rules().index().isPageDone(!outcomes.contains(false)))
                  onWritten.run();
                else again();
              }));
  }

  private void onFailure(IndexRun.Failure found) {
    String id = found.record().key().substring(EntityKeys.records(code.name()).length());
    String finding =
        "the entity "
            + id
            + " of "
            + code.name()
            + " in "
            + Keyspace.nameOf(group)
            + " ("
            + found.error()
            + ")";
    if (!finding.equals(node.unindexed().put(subject, finding)))
      context.getLog().warn("an index cannot be finished, because of {}", finding);
    failure = Optional.of(found);
    rest();
  }

  private void onPageDone(Walk walk, ClientReply.Page page) {
    releasePage();
    node.unindexed().remove(subject);
    List<Comparison> unchanged =
        new ArrayList<>(IndexRule.STANDARD.requiresList(code.name(), walk.listVersion()));
    unchanged.add(
        Comparison.ofVersion(EntityKeys.PAUSED, Comparison.Relation.EQ, walk.pausedVersion()));
    if (page.more()) {
      String last = page.items().getLast().key();
      List<Step> mark = List.of(new Step.Put(IndexKeys.walk(code.name()), walk.mark(last)));
      write(
          new Transaction(unchanged, mark, List.of(), 0),
          () -> after(BETWEEN_PAGES, () -> scan(walk, Optional.of(last))));
    } else {
      List<Step> end =
          IndexRule.replace(
                  code.name(), walk.listVersion(), walk.list().walked(walk.pausedVersion()))
              .then();
      node.store()
          .write(
              group,
              new Transaction(unchanged, end, List.of(), 0),
              then(reply -> {
                if (hasSucceeded(reply)) onWalked(walk, reply.value().orElseThrow().version());
                else again();
              }));
    }
  }

  /** A function whose values are not stable would otherwise be walked again and again. */
  private void onWalked(Walk walk, long newListVersion) {
    check = new Check(newListVersion, Optional.empty(), walkedList == walk.listVersion());
    look(true);
  }
}
