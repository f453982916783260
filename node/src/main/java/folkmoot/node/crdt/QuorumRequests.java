package folkmoot.node.crdt;

import folkmoot.node.engine.Engine;
import folkmoot.protocol.crdt.Copies;
import folkmoot.protocol.crdt.CrdtMessage;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.ReplicatedData;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.cluster.ddata.Replicator.GetResponse;
import org.apache.pekko.cluster.ddata.Replicator.UpdateResponse;

/**
 * Reads and writes an entry at several nodes.
 *
 * <p>Distributed Data counts any nodes of the Pekko Cluster. That is right only until the
 * membership changes: then some of them are empty, and others are about to go. From then on this
 * class asks the copies itself and counts their disks by the {@link CopyRule}. An answer from a
 * later revision does not count, so a node with an old catalog cannot complete an old quorum.
 *
 * <p>It also asks the copies itself while a node is slow or far, or its disk hangs. It takes the
 * first answers of all copies, and its messages pass the flow control of the links.
 */
final class QuorumRequests {
  private static final int LONGEST_PAUSE_TICKS = 8;

  /** The time of a request is over. */
  record Expired(long id) implements Engine.Command {}

  private static final class Request {
    final String group;
    final Copies copies;
    final LongFunction<CrdtMessage.Body> body;
    final Consumer<Boolean> then;
    final SortedSet<Voter> answered = new TreeSet<>();
    long revision;
    int ticks;

    Request(
        String group, Copies copies, LongFunction<CrdtMessage.Body> body, Consumer<Boolean> then) {
      this.group = group;
      this.copies = copies;
      this.body = body;
      this.then = then;
    }
  }

  private final ReplicatorClient replicator;
  private final ReplicatorWindows windows;
  private final LocalEntries entries;
  private final CrdtGroups groups;
  private final TimerScheduler<Engine.Command> timers;
  private final BooleanSupplier isAnyDiskHanging;
  private final SortedMap<Long, Request> open = new TreeMap<>();
  private long nextId;

  /**
   * @param firstId random, so that answers to an earlier start match no request
   */
  QuorumRequests(
      ReplicatorClient replicator,
      ReplicatorWindows windows,
      LocalEntries entries,
      CrdtGroups groups,
      TimerScheduler<Engine.Command> timers,
      BooleanSupplier isAnyDiskHanging,
      long firstId) {
    this.replicator = replicator;
    this.windows = windows;
    this.entries = entries;
    this.groups = groups;
    this.timers = timers;
    this.isAnyDiskHanging = isAnyDiskHanging;
    this.nextId = firstId;
  }

  /** Merges what these copies have of an entry into this node, and gives the result. */
  <V extends ReplicatedData> void get(
      Key<V> key, Copies copies, Duration patience, Consumer<GetResponse<?>> then) {
    if (!countsDisks(key, copies)) {
      replicator.get(key, copies.nodes(), patience, then);
      return;
    }
    Consumer<Boolean> ended =
        isDone -> {
          if (isDone) replicator.get(key, then);
          else then.accept(new Replicator.GetFailure<>(key, scala.Option.empty()));
        };
    entries.read(
        List.of(key.id()),
        own -> {
          Optional<Digest> known = own.stream().findFirst().map(CrdtMessage.Entry::digest);
          begin(key, copies, patience, id -> new CrdtMessage.Read(id, key.id(), known), ended);
        });
  }

  /**
   * Changes an entry here and at these copies, as {@link ReplicatorClient#update}.
   *
   * @param after the entry with the change
   * @param change bytes that the change takes, about
   */
  <V extends ReplicatedData> void update(
      Key<V> key,
      V initial,
      V after,
      int change,
      Copies copies,
      Duration patience,
      Function<V, V> modify,
      Consumer<UpdateResponse<?>> then) {
    boolean countsDisks = countsDisks(key, copies);
    // A direct write is sent besides the delta. Without a change, it has the whole entry.
    boolean isDirect = !countsDisks && !copies.isLocal();
    long direct = isDirect ? CrdtMemory.heapBytes(Entries.change(after)) : 0;
    windows.beforeUpdate(key.id(), change, direct);
    if (!countsDisks) {
      replicator.update(key, initial, copies.nodes(), patience, modify, then);
      return;
    }
    CrdtMessage.Entry entry = LocalEntries.encode(key.id(), Entries.change(after));
    replicator.update(
        key,
        initial,
        1,
        patience,
        modify,
        local -> {
          if (local instanceof Replicator.UpdateSuccess)
            begin(
                key,
                copies,
                patience,
                id -> new CrdtMessage.Write(id, entry),
                isDone ->
                    then.accept(
                        isDone
                            ? local
                            : new Replicator.UpdateTimeout<>(key, scala.Option.empty())));
          else then.accept(local);
        });
  }

  private boolean countsDisks(Key<?> key, Copies copies) {
    if (copies.isLocal()) return false;
    String group = Entries.groupOf(key.id());
    return !groups.has(group)
        || groups.revision(group) > 0
        || groups.isBehind(group)
        || groups.hasTopology()
        || windows.isAnySlow()
        || isAnyDiskHanging.getAsBoolean();
  }

  private void begin(
      Key<?> key,
      Copies copies,
      Duration patience,
      LongFunction<CrdtMessage.Body> body,
      Consumer<Boolean> then) {
    long id = nextId++;
    Request request = new Request(Entries.groupOf(key.id()), copies, body, then);
    open.put(id, request);
    timers.startSingleTimer(new Expired(id), patience);
    ask(id, request);
  }

  /** Asks the copies that have not answered in the present revision. */
  private void ask(long id, Request request) {
    String group = request.group;
    if (!groups.has(group)) {
      end(id, false);
      return;
    }
    if (request.revision != groups.revision(group)) request.answered.clear();
    request.revision = groups.revision(group);
    if (groups.isBehind(group)) return;
    SortedSet<String> silent = groups.rule(group).group().nodes();
    request.answered.forEach(disk -> silent.remove(disk.nodeId()));
    silent.forEach(node -> groups.send(group, node, request.body.apply(id)));
    count(id, request, groups.self());
  }

  private void count(long id, Request request, Voter disk) {
    request.answered.add(disk);
    if (groups.rule(request.group).isQuorum(request.copies, request.answered)) end(id, true);
  }

  private void end(long id, boolean isDone) {
    timers.cancel(new Expired(id));
    Request request = open.remove(id);
    if (request != null) request.then.accept(isDone);
  }

  void onExpired(Expired expired) {
    end(expired.id(), false);
  }

  void onGroupsChanged() {
    new TreeMap<>(open).forEach(this::ask);
  }

  /** Repeats a request at its second tick, and then after ever longer pauses. */
  void onTick() {
    new TreeMap<>(open)
        .forEach((id, request) -> {
          int ticks = ++request.ticks;
          boolean isDue = Integer.bitCount(ticks) == 1 || ticks % LONGEST_PAUSE_TICKS == 0;
          if (ticks > 1 && isDue) ask(id, request);
        });
  }

  void onMessage(CrdtMessage message) {
    switch (message.body()) {
      case CrdtMessage.Read read ->
          entries.read(
              List.of(read.name()),
              own ->
                  reply(
                      message,
                      read.id(),
                      own.stream()
                          .filter(entry -> !read.known().equals(Optional.of(entry.digest())))
                          .findFirst()));
      case CrdtMessage.Write write -> {
        if (entries.merge(write.entry()))
          entries.whenDurable(() -> reply(message, write.id(), Optional.empty()));
      }
      case CrdtMessage.Reply reply -> {
        Request request = open.get(reply.id());
        if (request == null
            || reply.askedIn() != request.revision
            || message.revision() > request.revision) return;
        if (reply.entry().map(entries::merge).orElse(true))
          count(reply.id(), request, message.sender());
      }
      case CrdtMessage.Fetch _, CrdtMessage.Fetched _, CrdtMessage.Filled _ -> {}
    }
  }

  private void reply(CrdtMessage to, long id, Optional<CrdtMessage.Entry> entry) {
    groups.send(to.group(), to.sender().nodeId(), new CrdtMessage.Reply(id, to.revision(), entry));
  }
}
