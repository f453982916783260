package folkmoot.node.quorum;

import folkmoot.node.store.RowStore;
import folkmoot.node.store.RowStore.Row;
import folkmoot.node.store.StoreFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Writes the changes of all partitions of a node. Changes that arrive during a sync form the next
 * batch, so one sync serves many writes.
 */
final class QuorumDisk {
  sealed interface Command {}

  /** Write all of it or nothing, then answer. */
  record Write(long number, List<Row> rows, ActorRef<Event> replyTo) implements Command {}

  /** Open the database, and pass it on. That takes syncs if it is new. */
  record Open(Consumer<RowStore> then) implements Command {}

  /**
   * Delete all rows of the chosen groups, after what is written before this.
   *
   * @param damaged are the groups to choose from if damage hides which ones there are
   */
  record Delete(Predicate<String> isChosen, SortedSet<String> damaged) implements Command {}

  /** Comes after all writes that waited when the first of them was taken. */
  private enum Flush implements Command {
    FLUSH
  }

  sealed interface Event {}

  /** The write is durable. */
  record Written(long number) implements Event {}

  /** Nothing was written. */
  record Refused(long number, String reason) implements Event {}

  private final ActorContext<Command> context;
  private final Supplier<RowStore> store;
  private final List<Write> waiting = new ArrayList<>();

  private QuorumDisk(ActorContext<Command> context, Supplier<RowStore> store) {
    this.context = context;
    this.store = store;
  }

  static Behavior<Command> create(Supplier<RowStore> store) {
    return Behaviors.setup(context -> {
      QuorumDisk disk = new QuorumDisk(context, store);
      return Behaviors.receiveMessage(command ->
          switch (command) {
            case Write write -> disk.onWrite(write);
            case Open open -> disk.onOpen(open);
            case Delete delete -> disk.onDelete(delete);
            case Flush _ -> disk.onFlush();
          });
    });
  }

  private Behavior<Command> onWrite(Write write) {
    if (waiting.isEmpty()) context.getSelf().tell(Flush.FLUSH);
    waiting.add(write);
    return Behaviors.same();
  }

  private Behavior<Command> onOpen(Open open) {
    open.then().accept(store.get());
    return Behaviors.same();
  }

  private Behavior<Command> onDelete(Delete delete) {
    onFlush();
    RowStore rows = store.get();
    StoreFailedException.unlessDamaged(() -> Rows.groups(rows), delete::damaged).stream()
        .filter(delete.isChosen())
        .forEach(this::delete);
    return Behaviors.same();
  }

  private void delete(String group) {
    Rows rows = new Rows(group);
    try {
      store.get().delete(rows.begin(), rows.end());
    } catch (StoreFailedException failed) {
      // The next start deletes them.
      context.getLog().warn("the disk does not delete {}: {}", group, failed.getMessage());
    }
  }

  private Behavior<Command> onFlush() {
    if (waiting.isEmpty()) return Behaviors.same();
    List<Row> rows = new ArrayList<>();
    waiting.forEach(write -> rows.addAll(write.rows()));
    try {
      store.get().write(rows);
      waiting.forEach(write -> write.replyTo().tell(new Written(write.number())));
    } catch (StoreFailedException failed) {
      if (failed.isForDamage()) throw failed;
      context.getLog().warn("the disk refuses writes of quorum keyspaces: {}", failed.getMessage());
      waiting.forEach(
          write -> write.replyTo().tell(new Refused(write.number(), failed.getMessage())));
    }
    waiting.clear();
    return Behaviors.same();
  }
}
