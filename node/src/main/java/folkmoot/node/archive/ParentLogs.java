package folkmoot.node.archive;

import folkmoot.node.journal.Journal;
import folkmoot.protocol.archive.LogRequest;
import folkmoot.protocol.archive.LogRequest.Page;
import folkmoot.protocol.archive.LogRequest.Status;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.token.Point;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * This actor keeps the logs of partitions that were split, until the archive has them up to their
 * seals. It sends their entries to the archiver, since no replica of them runs any more. So a split
 * need not wait for the archive. It gives a log up when the journal reaches its limit.
 */
final class ParentLogs {
  sealed interface Command {}

  /** No replica uses these storages any more, but the disk may not know that yet. */
  record Offer(Predicate<String> hasEnded) implements Command {}

  /** Deletes the logs of these storages, unless the archive needs them. */
  record Delete(Predicate<String> isDropped) implements Command {}

  /** The bookmarks have changed. */
  record Look() implements Command {}

  record Read(String group, LogRequest request, Consumer<Page> then) implements Command {}

  private record Spared(String storage) implements Command {}

  private record FromJournal(Journal.Event event) implements Command {}

  private final Archive archive;
  private final ActorRef<Journal.Command> journal;
  private final ActorRef<Command> self;
  private final ActorRef<Journal.Event> events;

  /** Has the kept logs by their storage names; each is empty until the journal has described it. */
  private final Map<String, Optional<LogTerms>> logs = new TreeMap<>();

  private final Map<Long, Read> reads = new HashMap<>();
  private long lastToken;

  private Predicate<String> hasEnded = storage -> false;

  /** These storages may be deleted. */
  private Predicate<String> isDropped = storage -> false;

  private ParentLogs(Archive archive, ActorContext<Command> context) {
    this.archive = archive;
    this.journal = archive.node.journal();
    this.self = context.getSelf();
    this.events = context.messageAdapter(Journal.Event.class, FromJournal::new);
  }

  static Behavior<Command> create(Archive archive) {
    return Behaviors.setup(context -> {
      ParentLogs parents = new ParentLogs(archive, context);
      return Behaviors.receiveMessage(command -> {
        parents.handle(command);
        return Behaviors.same();
      });
    });
  }

  private void handle(Command command) {
    switch (command) {
      case Offer offer -> onOffer(offer.hasEnded());
      case Delete delete -> onDelete(delete.isDropped());
      case Look _ -> releaseUnneeded();
      case Read read -> onRead(read);
      case Spared spared -> open(spared.storage());
      case FromJournal told -> onEvent(told.event());
    }
  }

  private void onOffer(Predicate<String> next) {
    hasEnded = next;
    keepNeeded(next, /* deletesOthers= */ false);
  }

  private void onDelete(Predicate<String> next) {
    isDropped = next;
    releaseUnneeded();
    keepNeeded(next, /* deletesOthers= */ true);
  }

  /** Only the journal knows the storage names, so the test runs on its thread. */
  private void keepNeeded(Predicate<String> among, boolean deletesOthers) {
    Set<String> kept = new TreeSet<>(logs.keySet());
    journal.tell(
        new Journal.DeleteGroups(storage -> {
          if (!among.test(storage) || kept.contains(storage)) return false;
          if (!isNeeded(storage)) return deletesOthers;
          self.tell(new Spared(storage));
          return false;
        }));
  }

  /** Any thread may call it. */
  private boolean isNeeded(String storage) {
    String group = Keyspace.groupOfStorage(storage);
    Keyspace keyspace = archive.node.store().keyspaces().find(Keyspace.nameOf(group)).orElse(null);
    if (keyspace == null) return false;
    Ancestry ancestry = new Ancestry(keyspace);
    Optional<String> heir = ancestry.heirOf(group);
    Map<String, Long> bookmarks = archive.bookmarks();
    // An archiver that has the children without their parent builds on it no longer.
    if (heir.isEmpty() || (!bookmarks.containsKey(group) && bookmarks.containsKey(heir.get())))
      return false;
    return ancestry.of(heir.get()).stream()
        .filter(ancestor -> ancestor.group().equals(group))
        .anyMatch(parent ->
            archive
                .rule()
                .keepsParentLog(bookmarks.getOrDefault(group, 0L), parent.seal().index()));
  }

  private void open(String storage) {
    if (logs.putIfAbsent(storage, Optional.empty()) == null)
      journal.tell(new Journal.Open(storage, events));
  }

  private void releaseUnneeded() {
    for (String storage : List.copyOf(logs.keySet())) if (!isNeeded(storage)) release(storage);
  }

  private void release(String storage) {
    if (logs.remove(storage) != null && isDropped.test(storage))
      journal.tell(new Journal.DeleteGroups(storage::equals));
  }

  private void onEvent(Journal.Event event) {
    switch (event) {
      case Journal.Opened opened -> logs.replace(opened.group(), Optional.of(opened.log()));
      case Journal.ArchiveLimitReached limit -> release(limit.group());
      case Journal.Entries read -> {
        Read asked = reads.remove(read.token());
        List<LogEntry> wanted =
            read.entries().stream()
                .filter(entry -> entry.index() <= asked.request().through())
                .toList();
        asked.then().accept(Page.of(wanted, archive.rule()));
      }
      case Journal.MadeWhole _, Journal.Persisted _, Journal.Pins _, Journal.RoomLeft _ -> {}
    }
  }

  /** The seal is committed, so a log that has it has only committed entries up to it. */
  private void onRead(Read read) {
    LogRequest request = read.request();
    for (Map.Entry<String, Optional<LogTerms>> kept : logs.entrySet()) {
      if (!Keyspace.groupOfStorage(kept.getKey()).equals(read.group())) continue;
      LogTerms log = kept.getValue().orElse(null);
      if (log == null) {
        read.then().accept(Page.of(Status.BEHIND));
        return;
      }
      if (request.after().index() < log.base().index()
          || !request.expected().stream().allMatch(seal -> has(log, seal))) continue;
      if (request.after().index() >= request.through() || !has(log, request.after()))
        read.then().accept(Page.of(Status.BROKEN));
      else {
        reads.put(++lastToken, read);
        journal.tell(
            new Journal.Read(
                kept.getKey(),
                request.after().index() + 1,
                LogRequest.PAGE_BYTES,
                lastToken,
                events));
      }
      return;
    }
    // The replica may still run, if this node has not heard of the end of the split.
    read.then().accept(Page.of(hasEnded.test(read.group()) ? Status.COMPACTED : Status.BEHIND));
  }

  private static boolean has(LogTerms log, Point point) {
    LogPosition position = new LogPosition(point.term(), point.index());
    return log.base().equals(position) || log.has(position);
  }
}
