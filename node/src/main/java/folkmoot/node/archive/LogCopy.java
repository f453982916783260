package folkmoot.node.archive;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.archive.LogRequest;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.token.Point;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Copies the new entries of a round into log files. A file is a series of pages, each after the id
 * of its group.
 *
 * <p>Several pages are under way at once, of several partitions or of one, so that long round trips
 * do not limit the rate. They count against the window until they are in a file. The window grows
 * while the answers come soon, and so leaves room on a narrow link.
 */
final class LogCopy {
  /** A late answer may arrive in a later round, so each message names its copy. */
  sealed interface Command extends Archiver.Command {
    LogCopy copy();
  }

  private record PageFetched(LogCopy copy, Fetch fetch, Range range, Answer answer)
      implements Command {}

  private record FetchAgain(LogCopy copy) implements Command {}

  record Dependencies(Tracks tracks, TargetCalls target, Window window) {}

  /** So long a silent copy is awaited, if the others have compacted their logs. */
  private static final int MOST_MISSED_ROUNDS = 3;

  /** Followers learn of a commit, such as the end of a cut, within this time. */
  private static final Duration COMMIT_DELAY = Duration.ofMillis(500);

  /** An answer that takes longer than this, beside its round trips, halves the window. */
  private static final Duration PROMPT = Duration.ofMillis(500);

  /** Stands for one request: the entries after a point, up to an index. */
  private static final class Range {
    final Point after;
    long through;
    boolean isAsked;
    long askedNanos;
    Optional<LogRequest.Page> page = Optional.empty();

    Range(Point after, long through) {
      this.after = after;
      this.through = through;
    }
  }

  private final ArchiverContext context;
  private final Tracks tracks;
  private final Dependencies dependencies;
  private final Iterator<Round.Part> waiting;
  private final Runnable then;
  private final List<Fetch> running = new ArrayList<>();
  private final List<byte[]> pieces = new ArrayList<>();

  /** These nodes have not answered in this round, so it does not ask them again. */
  private final Set<String> silent = new TreeSet<>();

  private int bytes;
  private boolean isStoring;
  private boolean hasEnded;

  /** A round waits only once for a commit, and then for all partitions together. */
  private boolean waitsForCommit;

  private boolean hasWaited;

  /** It runs {@code then} once all files are stored. */
  LogCopy(
      ArchiverContext context, Dependencies dependencies, List<Round.Part> parts, Runnable then) {
    this.context = context;
    this.tracks = dependencies.tracks();
    this.dependencies = dependencies;
    this.waiting = parts.iterator();
    this.then = then;
  }

  void handle(Command command) {
    switch (command) {
      case PageFetched fetched -> fetched.fetch().onAnswer(fetched.range(), fetched.answer());
      case FetchAgain _ -> waitsForCommit = false;
    }
    advance();
  }

  /** Moves the pages that have arrived into the file, and asks for further ones. */
  void advance() {
    if (hasEnded) return;
    running.forEach(Fetch::takePages);
    running.removeIf(Fetch::hasEnded);
    if (waitsForCommit) return;
    // The first range of a partition cannot wait for the later ones, which wait for it.
    running.forEach(Fetch::askFirst);
    while (hasRoom() && waiting.hasNext()) begin(waiting.next());
    running.forEach(Fetch::askAhead);
    if (!running.isEmpty() || isStoring) return;
    hasEnded = true;
    if (pieces.isEmpty()) then.run();
    else store(then);
  }

  private boolean hasRoom() {
    Stream<Range> ranges = running.stream().flatMap(fetch -> fetch.ranges.stream());
    return dependencies.window.hasRoom(ranges.filter(range -> range.isAsked).count());
  }

  private void begin(Round.Part part) {
    if (part.seen.isEmpty() || (part.track.restorable.isEmpty() && part.newImage.isEmpty())) return;
    // A break or a failed image may have come since the reads.
    if (!tracks.isCurrent(part.track) || part.track.last().isEmpty()) return;
    part.newImage.ifPresent(image -> part.seen.add(image.end()));
    part.isCopied = part.seen.stream().allMatch(part.track.last().get()::equals);
    Set<String> nodeIds = new LinkedHashSet<>();
    if (!part.track.isParent) nodeIds.add(part.nodeId);
    if (part.track.isParent || context.node().rule().asksOtherCopies())
      nodeIds.addAll(part.nodeIds);
    Fetch fetch = new Fetch(part, List.copyOf(nodeIds));
    if (fetch.hasEnded()) return;
    running.add(fetch);
    fetch.askFirst();
  }

  /**
   * Reads the entries of one partition. It asks one copy after the other, each as long as it
   * answers.
   */
  private final class Fetch {
    private final Round.Part part;
    private final List<String> nodeIds;

    /**
     * These follow each other without a gap, from the last entry of the track to the index of the
     * part.
     */
    private final List<Range> ranges = new ArrayList<>();

    private int failed;
    private int compacted;

    /** So many entries probably fit into a page; 0 until a page was full. */
    private long entriesOfAPage;

    Fetch(Round.Part part, List<String> nodeIds) {
      this.part = part;
      this.nodeIds = nodeIds;
      if (!part.isCopied) beginAtNextCopy();
    }

    private void beginAtNextCopy() {
      ranges.clear();
      while (failed < nodeIds.size() && isSilent(nodeIds.get(failed))) failed++;
      if (failed < nodeIds.size())
        ranges.add(new Range(part.track.last().orElseThrow(), part.index));
      else if (compacted > 0 && ++part.track.missedRounds >= mostMissedRounds())
        tracks.restart(part.track, "no copy has the next entries");
    }

    /** A node that is down would hold the round up for the timeout of a page. */
    private boolean isSilent(String nodeId) {
      boolean isUp =
          nodeId.equals(part.nodeId)
              || nodeId.equals(context.node().store().self())
              || context.node().isHeard().test(nodeId);
      return !isUp || silent.contains(nodeId);
    }

    /** A node finds the log of a parent only some time after the split. */
    private int mostMissedRounds() {
      return (compacted == failed ? 1 : MOST_MISSED_ROUNDS) * (part.track.isParent ? 2 : 1);
    }

    boolean hasEnded() {
      if (!tracks.isCurrent(part.track) || isDropped()) ranges.clear();
      return ranges.isEmpty();
    }

    /** After a drop or a split, each request for the group would wait in vain. */
    private boolean isDropped() {
      Optional<Catalog> catalog = context.node().store().keyspaces().catalog();
      return !part.track.isParent
          && catalog.filter(it -> it.isDropped(part.track.group)).isPresent();
    }

    void askFirst() {
      if (!ranges.get(0).isAsked) ask(0);
    }

    void askAhead() {
      for (int place = 1; place < ranges.size() && hasRoom(); place++)
        if (!ranges.get(place).isAsked) ask(place);
    }

    private void ask(int place) {
      Range range = ranges.get(place);
      // A request names the term of the entry before it. That is known in advance only within the
      // last term.
      long end = range.after.index() + entriesOfAPage;
      if (entriesOfAPage > 0
          && end < range.through
          && part.seen.stream().allMatch(seen -> seen.term() <= range.after.term())) {
        ranges.add(place + 1, new Range(new Point(range.after.term(), end), range.through));
        range.through = end;
      }
      range.isAsked = true;
      range.askedNanos = context.node().clock().nanos();
      LogRequest request = new LogRequest(range.after, range.through, part.seen);
      boolean isParent = part.track.isParent;
      StoreClient store = context.node().store();
      store.submitAt(
          isParent ? Keyspace.SYSTEM : part.track.group,
          nodeIds.get(failed),
          isParent ? request.toCallForParent(part.track.group) : request.toCall(),
          ImageCopy.PAGE_TIMEOUT,
          context.replyAs(answer -> new PageFetched(LogCopy.this, this, range, answer)));
    }

    private void onAnswer(Range range, Answer answer) {
      if (hasEnded() || !ranges.contains(range)) return;
      Duration took = context.archive().since(range.askedNanos);
      dependencies.window.onAnswer(took.compareTo(context.node().store().timeout(PROMPT)) < 0);
      if (answer instanceof Answer.Timeout) silent.add(nodeIds.get(failed));
      LogRequest.Page page =
          answer.clientReply().orElse(null) instanceof ClientReply.EngineAnswer reply
              ? LogRequest.Page.decode(reply.json())
              : LogRequest.Page.of(LogRequest.Status.BEHIND);
      if (page.status() == LogRequest.Status.READ) onPage(range, page);
      else if (page.status() == LogRequest.Status.BROKEN)
        tracks.restart(part.track, "it was recovered, or loaded beside its log");
      else onRefusal(page.status(), answer.clientReply().isPresent());
    }

    private void onPage(Range range, LogRequest.Page page) {
      range.page = Optional.of(page);
      long entries = page.last().index() - range.after.index();
      // A range of nine tenths of a page seldom needs a second request.
      if (page.last().index() < range.through || entriesOfAPage > 0)
        entriesOfAPage =
            Math.max(
                1, entries * LogRequest.PAGE_BYTES * 9 / 10 / Math.max(1, page.entries().length));
      if (page.last().index() < range.through)
        ranges.add(ranges.indexOf(range) + 1, new Range(page.last(), range.through));
    }

    private void onRefusal(LogRequest.Status status, boolean hasReplied) {
      boolean mayCatchUp =
          status == LogRequest.Status.BEHIND
              && hasReplied
              && (compacted > 0 || part.track.isParent);
      if (mayCatchUp && !hasWaited) {
        // The next round would ask just as early.
        hasWaited = true;
        waitsForCommit = true;
        context.after(Task.ROUND, COMMIT_DELAY, new FetchAgain(LogCopy.this));
      }
      if (status == LogRequest.Status.COMPACTED) compacted++;
      if (!mayCatchUp || !waitsForCommit) failed++;
      beginAtNextCopy();
    }

    void takePages() {
      while (!isStoring && !hasEnded() && ranges.get(0).page.isPresent()) {
        LogRequest.Page page = ranges.get(0).page.get();
        if (bytes > 0 && bytes + page.entries().length > context.settings().fileBytes()) {
          store(LogCopy.this::onFullFileStored);
          return;
        }
        ranges.remove(0);
        add(page);
      }
    }

    private void add(LogRequest.Page page) {
      if (page.entries().length > 0) {
        byte[] head =
            new ByteWriter().text(part.track.group).number(page.entries().length).toBytes();
        Collections.addAll(pieces, head, page.entries());
        bytes += head.length + page.entries().length;
        part.track.add(page, tracks.nextLogFile(), context.node().clock().wallMillis());
      }
      part.track.missedRounds = 0;
      part.isCopied = page.last().index() >= part.index;
    }
  }

  private void store(Runnable next) {
    isStoring = true;
    bytes = 0;
    dependencies.target.store(Task.LOG, tracks.addLogFile(), pieces, next);
  }

  private void onFullFileStored() {
    isStoring = false;
    advance();
  }
}
