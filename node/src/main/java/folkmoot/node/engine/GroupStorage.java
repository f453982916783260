package folkmoot.node.engine;

import folkmoot.node.journal.Journal;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Removes what dropped groups have left in the journal and in the stores of the state machine. All
 * engines with a log share both, so one actor does it for all; it waits for the disk.
 */
public final class GroupStorage {
  private GroupStorage() {}

  public sealed interface Command {}

  /**
   * The catalog is complete again: there were these groups on this disk, and no other is needed.
   */
  public record CatalogRecovered(SortedSet<String> groups) implements Command {
    public CatalogRecovered {
      groups = Collections.unmodifiableSortedSet(new TreeSet<>(groups));
    }
  }

  /**
   * Delete the groups of which this is true; no engine touches them.
   *
   * @param keepsState true of those that only lose their log for now
   */
  public record Delete(Predicate<String> isDeleted, Predicate<String> keepsState)
      implements Command {}

  /** The states on the disk. */
  public interface States {
    /** There were these groups, and no other that is needed. */
    void settle(SortedSet<String> groups);

    /** Removes the states of the groups of which this is true. */
    void forget(Predicate<String> isDeleted);
  }

  /**
   * @param deleteLogs has the journal forget the groups of which its argument is true
   */
  public static Behavior<Command> create(
      ActorRef<Journal.Command> journal, Consumer<Predicate<String>> deleteLogs, States states) {
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case CatalogRecovered recovered -> {
            journal.tell(new Journal.CatalogRecovered(recovered.groups()));
            states.settle(recovered.groups());
            yield Behaviors.same();
          }
          case Delete delete -> {
            deleteLogs.accept(delete.isDeleted());
            states.forget(delete.isDeleted().and(delete.keepsState().negate()));
            yield Behaviors.same();
          }
        });
  }
}
