package folkmoot.node.scrub;

import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.verify.CopyHashes;
import folkmoot.gateway.verify.GroupVerification;
import folkmoot.node.time.Clock;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.metrics.Meters;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Compares the copies of this node's share of the groups, one group after the other. It also keeps
 * what any verification at this node has found, and checks that again until the copies agree.
 */
public final class CopyVerifier {
  public sealed interface Command {}

  /** Begins a round. */
  record Round() implements Command {}

  private record Recheck() implements Command {}

  private record Published(GroupVerification.Compared compared) implements Command {}

  private record Ended(GroupVerification.Result result) implements Command {}

  /** Holds the parts of the node that a verifier uses. */
  public record Dependencies(
      StoreClient store,
      ScrubSettings settings,
      Findings findings,
      Clock clock,
      RandomGenerator random,
      Meters meters) {}

  static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final ActorContext<Command> context;
  private final Dependencies node;
  private final Counter equal;
  private final Counter different;
  private final Counter incomplete;
  private final TreeSet<String> due = new TreeSet<>();
  private final SortedSet<String> differing = new TreeSet<>();
  private boolean isBusy;
  private boolean hasRebuilt;

  private CopyVerifier(ActorContext<Command> context, Dependencies node) {
    this.context = context;
    context.setLoggerName(CopyVerifier.class);
    this.node = node;
    this.equal = counter("equal");
    this.different = counter("different");
    this.incomplete = counter("incomplete");
  }

  private Counter counter(String outcome) {
    return MeterFamily.of(node.meters(), "folkmoot_verify_", "outcome", outcome)
        .counter("groups", "Groups whose copies this node has compared, by outcome.");
  }

  public static Behavior<Command> create(Dependencies node) {
    return Behaviors.withTimers(timers -> {
      node.settings()
          .pause()
          .ifPresent(pause -> timers.startTimerWithFixedDelay(new Recheck(), pause));
      return Behaviors.setup(context -> new CopyVerifier(context, node).start());
    });
  }

  private Behavior<Command> start() {
    Class<GroupVerification.Compared> type = GroupVerification.Compared.class;
    context
        .getSystem()
        .eventStream()
        .tell(new EventStream.Subscribe<>(type, context.messageAdapter(type, Published::new)));
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Round _ -> add(share());
          case Recheck _ -> add(differing);
          case Published published -> onCompared(published.compared());
          case Ended ended -> onEnded(ended.result());
        });
  }

  /** Each group with several copies belongs to one of its members. */
  private SortedSet<String> share() {
    SortedSet<String> groups = new TreeSet<>();
    for (Keyspace keyspace : node.store().keyspaces().all()) {
      if (!GroupVerification.isOffered(node.store().keyspaces(), keyspace)) continue;
      for (Keyspace.Group group : keyspace.groups()) {
        List<String> members = List.copyOf(group.settledNodes());
        if (members.size() > 1
            && members
                .get(Math.floorMod(group.id().hashCode(), members.size()))
                .equals(node.store().self())) groups.add(group.id());
      }
    }
    return groups;
  }

  private Behavior<Command> add(SortedSet<String> groups) {
    due.addAll(groups);
    if (isBusy) return Behaviors.same();
    hasRebuilt = false;
    return next();
  }

  private Behavior<Command> next() {
    while (!isBusy && !due.isEmpty()) {
      String id = due.pollFirst();
      Optional<Keyspace> keyspace = node.store().keyspaces().find(Keyspace.nameOf(id));
      Optional<Keyspace.Group> group =
          keyspace.flatMap(
              found -> found.groups().stream().filter(each -> each.id().equals(id)).findFirst());
      if (group.isPresent()) verify(keyspace.orElseThrow(), group.get());
      else note(id, Optional.empty());
    }
    return Behaviors.same();
  }

  private void verify(Keyspace keyspace, Keyspace.Group group) {
    isBusy = true;
    ActorRef<Command> self = context.getSelf();
    context.spawnAnonymous(
        GroupVerification.create(
            node.store(),
            node.clock()::nanos,
            new GroupVerification.Request(
                keyspace, group, node.random().nextLong(), !hasRebuilt, RequestOptions.of(TIMEOUT)),
            result -> self.tell(new Ended(result))));
  }

  private Behavior<Command> onEnded(GroupVerification.Result result) {
    isBusy = false;
    if (result instanceof GroupVerification.Compared compared)
      hasRebuilt |= compared.rebuilding().isPresent();
    else incomplete.add(1);
    return next();
  }

  private Behavior<Command> onCompared(GroupVerification.Compared compared) {
    CopyHashes copies = compared.copies();
    if (copies.areEqual()) {
      equal.add(1);
      note(copies.group(), Optional.empty());
    } else if (copies.differ()) {
      different.add(1);
      context.getLog().error("the copies of a group differ: {}", copies);
      note(
          copies.group(),
          Optional.of(
              "The copies of "
                  + copies.group()
                  + " differ, and "
                  + compared
                      .rebuilding()
                      .map(name -> name + " rebuilds its own.")
                      .orElse("nothing was changed.")));
    } else {
      incomplete.add(1);
    }
    return Behaviors.same();
  }

  private void note(String group, Optional<String> finding) {
    if (finding.isPresent()) differing.add(group);
    else differing.remove(group);
    node.findings().set("group " + group, finding);
  }
}
