package folkmoot.node.archive;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * This part of the archiver decides when the next round begins. That is usually {@code every} after
 * the last one. It is sooner if a keyspace got no point, if an image is ready, or if a node stops.
 */
final class RoundScheduler {
  sealed interface Command extends Archiver.Command {}

  /** Asks for a point with all that is committed. The answer is a problem, or empty. */
  record PointWanted(Consumer<String> then) implements Command {}

  private record Begin() implements Command {}

  /** The nodes of a cluster that is stopped ask at almost the same time, and share one round. */
  private static final Duration GATHERING = Duration.ofMillis(100);

  private static final int MOST_DOUBLINGS = 16;

  private final ArchiverContext context;
  private final Round.Dependencies ofRounds;
  private final ImageScheduler images;
  private final Runnable announce;
  private final List<Consumer<String>> forNextRound = new ArrayList<>();
  private final List<Consumer<String>> forThisRound = new ArrayList<>();

  /** A round ends only when all its requests are answered. */
  private Optional<Round> running = Optional.empty();

  private boolean hasBegun;
  private long beganNanos;
  private long dueNanos;
  private int incompleteRounds;
  private boolean hasImage;

  RoundScheduler(
      ArchiverContext context,
      Round.Dependencies ofRounds,
      ImageScheduler images,
      Runnable announce) {
    this.context = context;
    this.ofRounds = ofRounds;
    this.images = images;
    this.announce = announce;
  }

  Round running() {
    return running.orElseThrow();
  }

  void handle(Command command) {
    if (command instanceof PointWanted wanted) {
      forNextRound.add(wanted.then());
      beginWithin(GATHERING);
    } else if (running.isEmpty()) begin();
  }

  void begin() {
    hasBegun = true;
    hasImage = false;
    beganNanos = context.node().clock().nanos();
    forThisRound.addAll(forNextRound);
    forNextRound.clear();
    images.onRoundBegun();
    ofRounds.cuts().onRoundBegun(/* endsRests= */ !forThisRound.isEmpty());
    running = Optional.of(new Round(context, ofRounds, this::end));
    running.get().start();
  }

  /** A finished image counts only once a point names it, and this archiver may be replaced. */
  void onImageAwaited() {
    hasImage = true;
    beginWithin(context.settings().shortGap());
  }

  private void beginWithin(Duration delay) {
    if (hasBegun
        && running.isEmpty()
        && context.node().clock().nanos() + delay.toNanos() - dueNanos < 0) beginAfter(delay);
  }

  private void beginAfter(Duration delay) {
    dueNanos = context.node().clock().nanos() + delay.toNanos();
    context.after(Task.ROUND, delay, new Begin());
  }

  /** Ends a round. Its problem is empty if the target now has a point of all keyspaces. */
  private void end(String problem) {
    running = Optional.empty();
    context.report(Task.ROUND, problem);
    announce.run();
    images.beginIfDue();
    forThisRound.forEach(then -> then.accept(problem));
    forThisRound.clear();
    ArchiveSettings settings = context.settings();
    Duration usual = settings.every().minus(context.archive().since(beganNanos));
    Duration retry =
        settings.shortGap().multipliedBy(1L << Math.min(incompleteRounds, MOST_DOUBLINGS));
    incompleteRounds = problem.isEmpty() ? 0 : incompleteRounds + 1;
    beginAfter(usual);
    if (!problem.isEmpty())
      beginWithin(Collections.max(List.of(retry, ofRounds.cuts().longestRest())));
    if (hasImage) beginWithin(settings.shortGap());
    if (!forNextRound.isEmpty()) beginWithin(Duration.ZERO);
  }

  void onStopped() {
    forThisRound.addAll(forNextRound);
    forThisRound.forEach(then -> then.accept("the archiver has stopped"));
  }
}
