package folkmoot.node.archive;

import folkmoot.protocol.Format;
import folkmoot.protocol.archive.ArchiveNotice;
import folkmoot.protocol.archive.ArchivedPartition;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.token.Point;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Stores points for one term of the leader of {@code system}, and goes on from the last point in
 * the target. Its messages are the next steps of its round, its image and its retention, which
 * share the tracks.
 */
final class Archiver {
  static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** Each of these has at most one open call of the target. The first problem is the one shown. */
  enum Task {
    LOG,
    IMAGE,
    ROUND,
    RETENTION
  }

  final Archive archive;
  final Archive.Dependencies node;
  final long term;
  final SortedMap<String, Track> tracks = new TreeMap<>();
  LogTerms logFiles = LogTerms.EMPTY;

  private final ActorContext<Runnable> context;
  private final ActorRef<Runnable> self;
  private final TimerScheduler<Runnable> timers;
  private final Map<Task, String> problems = new EnumMap<>(Task.class);
  private final Map<Task, Long> callNanos = new EnumMap<>(Task.class);
  private SortedMap<String, Long> bookmarks = new TreeMap<>();
  private Optional<ArchivePoint> last = Optional.empty();
  private String latest;
  private final RecordedPoints recorded = new RecordedPoints(this);
  private long points;
  private long pointNanos;
  private long rounds;
  private long images;
  private boolean isCopyingImage;

  private Archiver(
      Archive archive, long term, ActorContext<Runnable> context, TimerScheduler<Runnable> timers) {
    this.archive = archive;
    this.node = archive.node;
    this.term = term;
    this.context = context;
    this.self = context.getSelf();
    this.timers = timers;
    this.latest = archive.latestFile();
  }

  static Behavior<Runnable> create(Archive archive, long term) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(timers -> new Archiver(archive, term, context, timers).start()));
  }

  private Behavior<Runnable> start() {
    context.setLoggerName(Archiver.class);
    timers.startTimerWithFixedDelay("notice", this::announce, archive.settings.tick());
    announce();
    raiseFormat();
    return Behaviors.receiveMessage(
        step -> {
          step.run();
          return Behaviors.same();
        });
  }

  private boolean hasFormat() {
    return node.store().keyspaces().level() >= Format.ARCHIVE.level();
  }

  private void raiseFormat() {
    if (hasFormat())
      insist(Task.LOG, this::readHead, head -> recorded.read(isOwn -> resume(head, isOwn)));
    // The first catalog must be the one that has the key of session tokens.
    else if (node.store().keyspaces().all().isEmpty())
      after(Task.LOG, Duration.ofMillis(100), this::raiseFormat);
    else
      node.catalog()
          .accept(
              new CatalogRequest.RaiseLevel(
                  Format.ARCHIVE.level(),
                  TIMEOUT,
                  context.messageAdapter(CatalogReply.class, reply -> () -> onRaised(reply))));
  }

  private void onRaised(CatalogReply reply) {
    if (reply instanceof CatalogReply.NotAllUpdated older)
      report(
          Task.LOG,
          older
              .hold()
              .orElse("the archive needs format 19 on " + String.join(", ", older.nodes())));
    after(Task.LOG, hasFormat() ? Duration.ZERO : archive.settings.tick(), this::raiseFormat);
  }

  private record Head(long number, Optional<ArchivePoint> point, Optional<PointName> complete) {}

  /** Runs on a thread of the target. */
  private Head readHead(ArchiveFiles files) throws IOException {
    PointName head = files.lastPoint((point, millis) -> true).orElse(null);
    if (head == null) return new Head(0, Optional.empty(), Optional.empty());
    if (head.id().term() >= term)
      throw new IOException(
          "it has points of the term "
              + head.id().term()
              + ", so the disks of this cluster may be old copies: set another target");
    return new Head(
        head.id().index(),
        files.readIfIntact(head),
        head.isComplete()
            ? Optional.of(head)
            : files.lastPoint((point, millis) -> point.isComplete()));
  }

  private void resume(Head head, Predicate<PointName> isOwn) {
    points = head.number();
    latest = head.complete().map(PointName::file).orElse("");
    last = head.point().filter(point -> node.rule().continues(isOwn.test(point.name())));
    if (last.isPresent()) {
      logFiles = last.get().logFiles();
      last.get()
          .partitions()
          .forEach((group, stored) -> tracks.put(group, new Track(group, Optional.of(stored))));
    }
    beginRound();
    beginRetention();
  }

  private void beginRound() {
    rounds++;
    new Round(this).start();
  }

  /** Ends a round, and begins the next one after this time. */
  void endRound(Duration rest) {
    announce();
    beginImage();
    after(Task.ROUND, rest, this::beginRound);
  }

  /** Stores the tracks as a point. All their entries must be stored. */
  void storePoint(
      Catalog catalog, List<String> whole, long servicesIndex, long timeMillis, Runnable then) {
    SortedMap<String, ArchivedPartition> partitions = new TreeMap<>();
    SortedMap<String, Long> stored = new TreeMap<>();
    long firstFile = logFiles.lastIndex() + 1;
    long nextImage = images;
    for (Track track : tracks.values()) {
      track.restorable.ifPresent(known -> partitions.put(track.group, known));
      stored.put(track.group, track.last().map(Point::index).orElse(track.readIndex));
      firstFile =
          Math.min(
              firstFile,
              track
                  .restorable
                  .or(() -> track.next)
                  .filter(ArchivedPartition::hasEntries)
                  .map(ArchivedPartition::firstFile)
                  .orElse(firstFile));
      if (track.next.isPresent())
        nextImage = Math.min(nextImage, track.next.get().image().id().index());
    }
    if (firstFile - 1 > logFiles.base().index())
      logFiles =
          logFiles.beginAfter(new LogPosition(logFiles.termAt(firstFile - 1), firstFile - 1));
    boolean isComplete =
        whole.size() == catalog.keyspaces().values().stream().filter(ArchivePoint::covers).count();
    PointName name = new PointName(new LogPosition(term, points + 1), timeMillis, isComplete);
    ArchivePoint point =
        new ArchivePoint(
            name,
            catalog,
            whole,
            partitions,
            servicesIndex,
            logFiles,
            new LogPosition(term, nextImage));
    if (isNew(point)) recordAndWrite(point, stored, then);
    else then.run();
  }

  private void recordAndWrite(ArchivePoint point, SortedMap<String, Long> stored, Runnable then) {
    recorded.add(
        last.map(ArchivePoint::name),
        point.name(),
        mayStore -> {
          report(Task.LOG, mayStore ? "" : "the group system takes no writes");
          if (mayStore) write(point, stored, then);
          else then.run();
        });
  }

  private Optional<ArchivePoint> ownLast() {
    return last.filter(point -> point.name().id().term() == term);
  }

  private boolean isNew(ArchivePoint point) {
    return archive.since(pointNanos).compareTo(archive.settings.minute()) >= 0
        || ownLast()
            .filter(
                before ->
                    before.partitions().equals(point.partitions())
                        && before.whole().equals(point.whole())
                        && before.catalog().equals(point.catalog())
                        && before.servicesIndex() == point.servicesIndex())
            .isEmpty();
  }

  /** A target that has lost the last point may have lost all files, so nothing builds on them. */
  private void write(ArchivePoint point, SortedMap<String, Long> stored, Runnable then) {
    Optional<PointName> before = last.map(ArchivePoint::name);
    insist(
        Task.LOG,
        files ->
            before.isPresent() && node.rule().isBroken(files.readIfIntact(before.get()).isEmpty())
                ? 0
                : files.write(point),
        bytes -> {
          if (bytes > 0) onStored(point, stored);
          else onVanished();
          archive.writtenBytes.add(bytes);
          then.run();
        });
  }

  private void onStored(ArchivePoint point, SortedMap<String, Long> stored) {
    points++;
    pointNanos = node.clock().nanos();
    last = Optional.of(point);
    bookmarks = stored;
    if (point.name().isComplete()) latest = point.name().file();
  }

  private void onVanished() {
    last = Optional.empty();
    latest = "";
    List.copyOf(tracks.values())
        .forEach(track -> restart(track, "the target has lost the last point"));
  }

  boolean isCurrent(Track track) {
    return track.equals(tracks.get(track.group));
  }

  /** Begins a partition again after a break. */
  void restart(Track track, String cause) {
    if (!isCurrent(track)) return;
    context.getLog().info("{} needs a new image in the archive, because {}", track.group, cause);
    archive.breaks.add(1);
    Track empty = new Track(track.group, Optional.empty());
    empty.imageRound = track.imageRound;
    tracks.put(track.group, empty);
  }

  /**
   * A partition without an image goes first. Each has one attempt in a round, and they take turns.
   */
  private void beginImage() {
    if (isCopyingImage) return;
    long nowMillis = node.clock().wallMillis();
    List<Track> due =
        tracks.values().stream()
            .filter(track -> track.needsImage(archive.settings, nowMillis))
            .toList();
    if (due.isEmpty()) problems.remove(Task.IMAGE);
    Optional<Track> first =
        due.stream()
            .filter(track -> track.imageRound < rounds)
            .min(
                Comparator.comparing((Track track) -> track.restorable.isPresent())
                    .thenComparingLong(track -> track.imageRound));
    if (first.isEmpty()) return;
    isCopyingImage = true;
    first.get().imageRound = rounds;
    new ImageCopy(this, first.get(), new LogPosition(term, ++images)).start();
  }

  void endImage() {
    isCopyingImage = false;
    beginImage();
  }

  private void beginRetention() {
    Optional<ArchivePoint> checked = last;
    List<Track> present = List.copyOf(tracks.values());
    LogPosition runningImage = new LogPosition(term, images);
    insist(
        Task.RETENTION,
        files -> Retention.damagedGroups(files, checked),
        damaged -> {
          for (Track track : present)
            if (node.rule().isBroken(damaged.contains(track.group)))
              restart(track, "one of its files is missing");
          // A target that refuses deletions is asked only once an hour.
          archive.call(
              files -> new Retention(files, archive).deleteExpired(runningImage),
              inActor(deleted -> endRetention("")),
              inActor(cause -> endRetention("expired files are not deleted: " + cause)));
        });
  }

  private void endRetention(String problem) {
    report(Task.RETENTION, problem);
    after(Task.RETENTION, archive.settings.hour(), this::beginRetention);
  }

  private void announce() {
    callNanos.forEach(
        (task, nanos) -> {
          if (archive.since(nanos).compareTo(archive.settings.minute()) > 0)
            report(task, "the target does not answer");
        });
    Duration limit = node.rule().imageIsOverdueAfter(archive.settings.day());
    Optional<String> overdue =
        tracks.values().stream()
            .filter(track -> track.hasChangedBefore(limit, node.clock().wallMillis()))
            .map(track -> "the image of " + track.group + " is more than a day overdue")
            .findFirst();
    String problem = problems.values().stream().findFirst().or(() -> overdue).orElse("");
    String file = ownLast().map(point -> point.name().file()).orElse("");
    Operation notice =
        new ArchiveNotice(
                term, node.store().self(), file, latest, problem, overdue.isPresent(), bookmarks)
            .toCall();
    // Older releases refuse the unknown verb, which does no harm.
    for (String nodeId : new TreeSet<>(node.members().get()))
      node.store().submitAt(Keyspace.SYSTEM, nodeId, notice, TIMEOUT, answer -> {});
  }

  /** Notes the problem of a task; an empty text ends it. */
  void report(Task task, String problem) {
    if (problem.isEmpty()) problems.remove(task);
    else if (problems.put(task, problem) == null)
      context.getLog().warn("the archive waits: {}", problem);
  }

  /**
   * Repeats a call of the target until it succeeds. A lost answer only writes the same bytes again.
   */
  <T> void insist(Task task, Archive.Call<T> call, Consumer<T> then) {
    callNanos.put(task, node.clock().nanos());
    archive.call(
        call,
        inActor(
            result -> {
              callNanos.remove(task);
              problems.remove(task);
              then.accept(result);
            }),
        inActor(
            cause -> {
              callNanos.remove(task);
              report(task, "the target fails: " + cause);
              after(task, archive.settings.tick(), () -> insist(task, call, then));
            }));
  }

  /** Stores the pieces as a file, and empties the list. */
  void store(Task task, String file, List<byte[]> pieces, Runnable then) {
    insist(
        task,
        files -> files.write(file, pieces),
        bytes -> {
          archive.writtenBytes.add(bytes);
          pieces.clear();
          then.run();
        });
  }

  void after(Task task, Duration delay, Runnable step) {
    if (delay.isNegative() || delay.isZero()) self.tell(step);
    else timers.startSingleTimer(task, step, delay);
  }

  /** Returns a callback for any thread, which goes on in this actor. */
  <T> Consumer<T> inActor(Consumer<T> then) {
    return value -> self.tell(() -> then.accept(value));
  }

  /** Takes a step for each item, so many at a time. A step calls back once, in this actor. */
  <T> void forEach(List<T> items, int lanes, BiConsumer<T, Runnable> step, Runnable then) {
    Iterator<T> rest = items.iterator();
    Runnable lane =
        new Runnable() {
          private int open = lanes;

          @Override
          public void run() {
            if (rest.hasNext()) step.accept(rest.next(), () -> self.tell(this));
            else if (--open == 0) then.run();
          }
        };
    for (int begun = 0; begun < lanes; begun++) lane.run();
  }
}
