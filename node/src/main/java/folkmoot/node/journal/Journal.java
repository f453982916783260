package folkmoot.node.journal;

import folkmoot.protocol.Internal;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.Damage;
import folkmoot.protocol.raft.HardState;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Defines the messages of the journal, and starts its actor, {@code JournalBehavior}. The journal
 * writes the logs of all Raft groups of a node to disk, in batches with one sync each. A write is
 * durable when it is answered, and not before.
 */
@Internal
public final class Journal {

  /** What the journal does for a group. */
  public sealed interface Command
      permits Open,
          Write,
          Read,
          Whole,
          CatalogRecovered,
          DeleteGroups,
          Scrub,
          ListComplete,
          ListLogs,
          JournalBehavior.SelfMessage {}

  /** Asks what is on the disk for a group; answered by {@link Opened}. */
  public record Open(String group, ActorRef<Event> replyTo) implements Command {}

  /**
   * Appends for one group, in the order in which the writes are sent; answered by {@link
   * Persisted}.
   *
   * @param sequence the group's own number for this write, ascending
   * @param hardState the new term and vote, if they change
   * @param base the entry after which the log begins from now on, if that changes: what is up to
   *     there is forgotten, and if the log has not this entry, all that follows, too
   * @param truncateFrom index from which on the group's log is forgotten first, 0 for none
   * @param entries consecutive, continuing the log as it is after the truncation
   * @param forgets true if all of the group is forgotten: nothing else is in such a write, and no
   *     other write of the group follows
   */
  public record Write(
      String group,
      long sequence,
      Optional<HardState> hardState,
      Optional<LogPosition> base,
      long truncateFrom,
      List<LogEntry> entries,
      boolean forgets,
      ActorRef<Event> replyTo)
      implements Command {
    public Write {
      entries = List.copyOf(entries);
    }

    /** A write that forgets no group. */
    public Write(
        String group,
        long sequence,
        Optional<HardState> hardState,
        Optional<LogPosition> base,
        long truncateFrom,
        List<LogEntry> entries,
        ActorRef<Event> replyTo) {
      this(group, sequence, hardState, base, truncateFrom, entries, false, replyTo);
    }

    static Write forgetting(String group, ActorRef<Event> replyTo) {
      return new Write(group, 0, Optional.empty(), Optional.empty(), 0, List.of(), true, replyTo);
    }
  }

  /**
   * Reads entries from {@code fromIndex} on, which is after where the log begins, at least one if
   * there is one, then as many as fit in {@code maxBytes}; answered by {@link Entries}. Sees every
   * write that was received before it, durable or not.
   */
  public record Read(
      String group, long fromIndex, int maxBytes, long token, ActorRef<Event> replyTo)
      implements Command {}

  /** The group has all again that it may ever have acknowledged; answered by {@link MadeWhole}. */
  public record Whole(String group, ActorRef<Event> replyTo) implements Command {}

  /**
   * All groups but these that this disk has ever kept are no longer needed: it is not to be feared
   * of any other that it has left its first word in what is lost.
   */
  public record CatalogRecovered(SortedSet<String> groups) implements Command {
    public CatalogRecovered {
      groups = Collections.unmodifiableSortedSet(new TreeSet<>(groups));
    }
  }

  /** Forget every group of which this is true; nobody has it open, and nobody will. */
  public record DeleteGroups(Predicate<String> dropped) implements Command {}

  /**
   * Asks where the logs of some groups begin and end, without opening them. A log that has lost
   * something is listed without its terms.
   */
  public record ListLogs(
      Predicate<String> among, Consumer<SortedMap<String, Optional<LogTerms>>> replyTo)
      implements Command {}

  /** Checks the next batches on the disk. */
  record Scrub(JournalScrub.Cursor from, ActorRef<JournalScrub.Result> replyTo)
      implements Command {}

  /** Asks for a live view of the entries after which the undamaged logs begin, by their groups. */
  record ListComplete(Consumer<Map<String, LogPosition>> replyTo) implements Command {}

  /** What the journal answers. A failure is no answer: the journal stops, and the node with it. */
  public sealed interface Event {}

  /**
   * What the disk has of a group.
   *
   * @param log where the log begins and ends, and the terms of its entries
   * @param damage what it has lost and not made good yet, if anything
   * @param configurations the entries of the log that change the voters
   */
  public record Opened(
      String group,
      HardState hardState,
      LogTerms log,
      Optional<Damage> damage,
      List<LogEntry> configurations)
      implements Event {}

  /** That this group had lost something is forgotten, durably. */
  public record MadeWhole(String group) implements Event {}

  /** Everything up to and including this write is durable. */
  public record Persisted(String group, long sequence) implements Event {}

  /** Entries in the order of their indices, from the index asked for; empty past the end. */
  public record Entries(String group, long fromIndex, List<LogEntry> entries, long token)
      implements Event {}

  /**
   * Of all groups this one needs the oldest segment, and there are more than there should be: it
   * had better begin its log after {@code throughIndex}. Sent to who opened the group, unasked.
   */
  public record Pins(String group, long throughIndex) implements Event {}

  /** Says the same as {@link Pins}, and that the archive must do without these entries. */
  public record ArchiveLimitReached(String group, long throughIndex) implements Event {}

  /**
   * How much room there is now; told when it changes, unasked, and after {@link Opened} if it is
   * not ample.
   */
  public record RoomLeft(FreeSpace room) implements Event {}

  private Journal() {}

  /**
   * To be run on a dispatcher with a thread of its own: every handler blocks on the disk.
   *
   * <p>Starting it opens the journal. If something that was durable is damaged, what is intact
   * before that is kept, and the groups are told; if a vote may be forgotten of which nothing is
   * known, it fails with {@link VoteLostException}. Running, it stops with {@link
   * CorruptJournalException} when an entry is not as it was written, with {@link
   * JournalFailedException} at the first failure of the disk and at the first write that breaks an
   * invariant; whoever watches it must stop the node.
   */
  public static Behavior<Command> create(Disk disk, JournalSettings settings, Meters meters) {
    return create(disk, settings, JournalRule.strict(), meters);
  }

  /** The same by another rule. */
  public static Behavior<Command> create(
      Disk disk, JournalSettings settings, JournalRule rule, Meters meters) {
    return JournalBehavior.create(disk, settings, rule, meters);
  }
}
