package folkmoot.node.entity;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.CleanupRule;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Turn;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Runs the passes of a job that deletes or surveys data of one type in one partition. A step that
 * fails ends the pass, and the next poll begins anew. That of the partition's host is active, and
 * two that are active do no harm.
 */
final class Cleanup {
  sealed interface Command {}

  enum Signal implements Command {
    POLL,
    /** This node has stored work, and does it even if it is not the host. */
    WAKE
  }

  private record Next(Runnable step) implements Command {}

  interface Job {
    /** Begins a pass, which lasts as long as each step begins another. */
    void begin(boolean isFresh);

    /** Forgets what it knows, since this node is not the host. */
    default void reset() {}
  }

  private static final int PAGE_BYTES = 96 << 10;

  final EntityNode node;
  final EntityNode.TypeInGroup subject;
  private final ActorRef<Command> self;
  private final ActorRef<EntityPartitions.Command> partitions;
  private int openSteps;
  private boolean isWoken;

  private Cleanup(
      EntityNode node,
      EntityNode.TypeInGroup subject,
      ActorRef<Command> self,
      ActorRef<EntityPartitions.Command> partitions) {
    this.node = node;
    this.subject = subject;
    this.self = self;
    this.partitions = partitions;
  }

  static Behavior<Command> create(
      EntityNode node,
      EntityNode.TypeInGroup subject,
      ActorRef<EntityPartitions.Command> partitions,
      Function<Cleanup, Job> newJob) {
    return Behaviors.setup(context -> {
      Cleanup cleanup = new Cleanup(node, subject, context.getSelf(), partitions);
      Job job = newJob.apply(cleanup);
      return Behaviors.receive(Command.class)
          .onAnyMessage(command -> cleanup.onMessage(job, command))
          .onSignal(
              PostStop.class,
              stopped -> {
                job.reset();
                return Behaviors.same();
              })
          .build();
    });
  }

  private Behavior<Command> onMessage(Job job, Command command) {
    isWoken |= command == Signal.WAKE;
    if (command instanceof Next next) {
      openSteps--;
      next.step().run();
    }
    boolean isHost =
        node.hosts().host(subject.group(), subject.type()).filter(node.self()::equals).isPresent();
    if (!isHost) job.reset();
    if (openSteps == 0 && (isWoken || (isHost && command == Signal.POLL))) {
      job.begin(isWoken);
      isWoken = false;
    }
    return Behaviors.same();
  }

  /** Tells whether the step that runs is the only one of its pass. */
  boolean isAlone() {
    return openSteps == 0;
  }

  void updateMeters() {
    partitions.tell(new EntityPartitions.QueuesChanged());
  }

  CleanupRule rule() {
    return node.setup().rules().cleanup();
  }

  ScanRange page(String prefix, Optional<String> after) {
    return new ScanRange(prefix, after, 4 * node.setup().rules().walkPage(), PAGE_BYTES);
  }

  private <T> Consumer<Optional<T>> step(Consumer<T> then) {
    openSteps++;
    return result -> self.tell(new Next(() -> result.ifPresent(then)));
  }

  void read(List<String> keys, boolean isFresh, Consumer<List<EntityStore.Value>> then) {
    Consumer<Optional<List<EntityStore.Value>>> next = step(then);
    node.store().read(subject.group(), keys, isFresh, reply -> next.accept(reply.value()));
  }

  void scan(ScanRange range, boolean isFresh, Consumer<ClientReply.Page> then) {
    node.store().scan(subject.group(), range, isFresh, step(then));
  }

  /**
   * Commits steps, unless a restore is under way. {@code turns} tell an observer of changed
   * records.
   */
  void write(List<Comparison> conditions, List<Step> steps, List<Turn> turns, Runnable then) {
    if (steps.isEmpty()) {
      then.run();
      return;
    }
    List<Comparison> all = new ArrayList<>(conditions);
    all.add(EntityKeys.notPaused());
    Transaction transaction =
        node.setup()
            .observer()
            .proposed(subject.group(), turns, new Transaction(all, steps, List.of(), 0));
    Consumer<Optional<ClientReply.Ran>> next =
        step(ran -> {
          partitions.tell(
              new EntityPartitions.Appended(subject.group(), transaction, ran.results()));
          then.run();
        });
    node.store()
        .write(
            subject.group(),
            transaction,
            reply -> next.accept(reply.value().filter(ClientReply.Ran::succeeded)));
  }

  static Comparison unchanged(String key, long version) {
    return Comparison.ofVersion(key, Comparison.Relation.EQ, version);
  }

  static List<Step> deletion(StreamEvent event) {
    return StreamRule.STANDARD.delete(List.of(event)).then();
  }
}
