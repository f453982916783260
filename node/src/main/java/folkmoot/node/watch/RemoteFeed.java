package folkmoot.node.watch;

import folkmoot.node.transport.Transport;
import folkmoot.protocol.watch.Batch;
import folkmoot.protocol.watch.Position;
import folkmoot.protocol.watch.WatchMessage;
import folkmoot.protocol.watch.WatchRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Asks other nodes for the changes of a group that this one does not keep: one of them for as long
 * as it answers, then the next. Each question has a number of its own. The first answer to it, or
 * to a question that it repeats, counts, and later ones are passed over: so nothing is told twice.
 */
final class RemoteFeed {
  sealed interface Command permits Feed.Request, Heard, Late, Moved {}

  /** These other nodes keep the group now. */
  record Moved(List<String> nodes) implements Command {}

  /** Another node has answered. */
  record Heard(WatchMessage.Answer answer) implements Command {}

  /** It has not, or is to be asked again. */
  record Late(long number) implements Command {}

  /**
   * Whom it asks.
   *
   * @param nodes that keep the group
   * @param numbers of questions, none of which is ever used again by this node
   */
  record Dependencies(
      String group,
      SortedSet<String> nodes,
      ActorRef<Transport.Command> transport,
      LongSupplier numbers) {}

  /** For so long the other node waits that something happens. */
  private static final Duration WAIT = Duration.ofSeconds(1);

  /** For so long it may take beside that; then another one is asked. */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /** Before another one is asked, if one does not want to. */
  private static final Duration PAUSE = Duration.ofMillis(200);

  private static final int MOST_DOUBLINGS = 4;

  /** The patience halves after so many answers that came in time. */
  private static final int PROMPT_ANSWERS = 16;

  /** An answer still counts when its question has been repeated so often. */
  private static final int MOST_LATE = 16;

  private final TimerScheduler<Command> timers;
  private final Dependencies dependencies;
  private List<String> nodes;
  private final WatchRules rules;
  private final TreeMap<Long, Feed.Request> asked = new TreeMap<>();

  /** Questions whose watch was answered meanwhile: what comes may still bring it further. */
  private final TreeSet<Long> poked = new TreeSet<>();

  /** How far such a question has come, by watch. */
  private final TreeMap<Long, Position> further = new TreeMap<>();

  /** The earlier numbers of each repeated question in {@link #asked}, the latest first. */
  private final TreeMap<Long, List<Long>> repeated = new TreeMap<>();

  /** A late answer shows that the link is slow, and a prompt one that it is not. */
  private int doublings;

  private long promptAnswers;

  /** Which of the nodes is asked. */
  private int turn;

  private RemoteFeed(TimerScheduler<Command> timers, Dependencies dependencies, WatchRules rules) {
    this.timers = timers;
    this.dependencies = dependencies;
    this.nodes = List.copyOf(dependencies.nodes());
    this.rules = rules;
  }

  static Behavior<Command> create(Dependencies dependencies, WatchRules rules) {
    return Behaviors.withTimers(timers -> new RemoteFeed(timers, dependencies, rules).feeding());
  }

  private Behavior<Command> feeding() {
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Feed.Begin begin -> ask(begin);
          case Feed.Pull pull -> onPull(pull);
          case Feed.Poke poke -> onPoke(poke);
          case Feed.Leave leave -> onLeave(leave);
          case Heard heard -> onHeard(heard.answer());
          case Late late -> onLate(late);
          case Moved moved -> onMoved(moved);
        });
  }

  private Behavior<Command> onMoved(Moved moved) {
    turn = Math.max(0, moved.nodes().indexOf(nodes.get(turn)));
    nodes = moved.nodes();
    return Behaviors.same();
  }

  // ---- asking

  private Behavior<Command> ask(Feed.Request request) {
    return ask(request, List.of());
  }

  private Behavior<Command> ask(Feed.Request request, List<Long> earlier) {
    long number = dependencies.numbers().getAsLong();
    if (!earlier.isEmpty()) repeated.put(number, earlier);
    asked.put(number, request);
    WatchMessage question =
        request instanceof Feed.Pull pull
            ? new WatchMessage.Next(
                dependencies.group(), number, pull.seen(), pull.prefix(), WAIT.toMillis())
            : new WatchMessage.Where(dependencies.group(), number);
    dependencies.transport().tell(new Transport.Send(nodes.get(turn), question));
    Duration patience =
        PATIENCE
            .multipliedBy(1L << doublings)
            .plus(request instanceof Feed.Pull ? WAIT : Duration.ZERO);
    timers.startSingleTimer(number, new Late(number), patience);
    return Behaviors.same();
  }

  /** Goes on with the question that was asked for this watch before, if it is not answered yet. */
  private Behavior<Command> onPull(Feed.Pull pull) {
    Position seen = pull.seen();
    Position known = further.getOrDefault(pull.watch(), seen);
    further.remove(pull.watch());
    OptionalLong earlier = questionOf(pull.watch());
    if (earlier.isEmpty()) return ask(pull.at(known.orLater(seen)));
    Feed.Pull before = (Feed.Pull) asked.get(earlier.getAsLong());
    asked.put(earlier.getAsLong(), pull.at(before.seen().orLater(seen)));
    poked.remove(earlier.getAsLong());
    return Behaviors.same();
  }

  private Behavior<Command> onLate(Late late) {
    Feed.Request request = asked.remove(late.number());
    if (request == null) return Behaviors.same();
    turn = (turn + 1) % nodes.size();
    List<Long> earlier = new ArrayList<>(List.of(late.number()));
    earlier.addAll(repeated.getOrDefault(late.number(), List.of()));
    repeated.remove(late.number());
    if (poked.remove(late.number())) return Behaviors.same();
    return ask(request, earlier.stream().limit(MOST_LATE).toList());
  }

  private Behavior<Command> onPoke(Feed.Poke poke) {
    OptionalLong number = questionOf(poke.watch());
    if (number.isEmpty() || !(asked.get(number.getAsLong()) instanceof Feed.Pull pull))
      return Behaviors.same();
    if (poked.add(number.getAsLong()))
      pull.replyTo().tell(new Feed.Pulled(dependencies.group(), Batch.none(pull.seen())));
    return Behaviors.same();
  }

  private Behavior<Command> onLeave(Feed.Leave leave) {
    questionOf(leave.watch()).ifPresent(this::take);
    further.remove(leave.watch());
    return Behaviors.same();
  }

  private OptionalLong questionOf(long watch) {
    return asked.entrySet().stream()
        .filter(each -> each.getValue().watch() == watch)
        .mapToLong(Map.Entry::getKey)
        .findFirst();
  }

  private void take(long number) {
    timers.cancel(number);
    asked.remove(number);
    repeated.remove(number);
    poked.remove(number);
  }

  // ---- what others answer

  private Behavior<Command> onHeard(WatchMessage.Answer answer) {
    long number = answer instanceof WatchMessage.Changes ? presentNumber(answer) : answer.number();
    Feed.Request request = asked.get(number);
    switch (answer) {
      case WatchMessage.Refused _ when request != null ->
          timers.startSingleTimer(number, new Late(number), PAUSE);
      case WatchMessage.There there when request instanceof Feed.Begin begin -> {
        take(number);
        begin.replyTo().tell(judged(begin, there));
      }
      case WatchMessage.Changes changes when request instanceof Feed.Pull pull -> {
        boolean nobodyWaits = poked.contains(number);
        take(number);
        if (changes.events().isEmpty())
          pull.replyTo()
              .tell(new Feed.Passed(dependencies.group(), changes.through().orLater(pull.seen())));
        if (nobodyWaits) note(pull, changes);
        else tell(pull, changes);
      }
      case WatchMessage.Gone gone when request instanceof Feed.Pull pull -> {
        boolean nobodyWaits = poked.contains(number);
        take(number);
        if (!nobodyWaits) pull.replyTo().tell(new Feed.Lost(dependencies.group(), gone.oldest()));
      }
      case WatchMessage.There _,
          WatchMessage.Changes _,
          WatchMessage.Gone _,
          WatchMessage.Refused _ -> {}
    }
    return Behaviors.same();
  }

  /**
   * Returns the number under which the question of an answer waits now, and adapts the patience.
   */
  private long presentNumber(WatchMessage.Answer answer) {
    if (asked.containsKey(answer.number())) {
      if (++promptAnswers % PROMPT_ANSWERS == 0) doublings = Math.max(0, doublings - 1);
      return answer.number();
    }
    for (Map.Entry<Long, List<Long>> question : repeated.entrySet()) {
      if (!question.getValue().contains(answer.number())) continue;
      doublings = Math.min(MOST_DOUBLINGS, doublings + 1);
      return question.getKey();
    }
    return answer.number();
  }

  private Feed.Begun judged(Feed.Begin begin, WatchMessage.There there) {
    return new Feed.Begun(
        dependencies.group(),
        rules.resume().judge(begin.seen(), there.oldest(), there.reached()),
        there.oldest());
  }

  /** What there is is asked for again; that there was nothing is kept in mind. */
  private void note(Feed.Pull pull, WatchMessage.Changes changes) {
    if (changes.events().isEmpty())
      further.put(pull.watch(), changes.through().orLater(pull.seen()));
  }

  /** What has nothing of the prefix is no answer yet: it only brings the question further. */
  private void tell(Feed.Pull pull, WatchMessage.Changes changes) {
    Batch batch =
        Batch.of(
            rules.delivery(),
            changes.events(),
            changes.through(),
            pull.seen(),
            pull.prefix(),
            Integer.MAX_VALUE);
    if (batch.isEmpty()) ask(pull.at(batch.through()));
    else pull.replyTo().tell(new Feed.Pulled(dependencies.group(), batch));
  }
}
