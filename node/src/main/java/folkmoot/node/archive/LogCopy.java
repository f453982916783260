package folkmoot.node.archive;

import folkmoot.gateway.Answer;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.archive.LogRequest;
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

  private record FullFileStored(LogCopy copy) implements Command {}

  /** So long a silent copy is awaited, if the others have compacted their logs. */
  private static final int MOST_MISSED_ROUNDS = 3;

  /** So many pages are 4 MiB, unless single entries are larger than a page. */
  private static final int LARGEST_WINDOW = 16;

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

  private final Archiver archiver;
  private final Iterator<Round.Part> waiting;
  private final Archiver.Command then;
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

  /** The archiver handles {@code then} once all files are stored. */
  LogCopy(Archiver archiver, List<Round.Part> parts, Archiver.Command then) {
    this.archiver = archiver;
    this.waiting = parts.iterator();
    this.then = then;
  }

  void handle(Command command) {
    switch (command) {
      case PageFetched fetched -> fetched.fetch().onAnswer(fetched.range(), fetched.answer());
      case FetchAgain _ -> waitsForCommit = false;
      case FullFileStored _ -> isStoring = false;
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
    if (pieces.isEmpty()) archiver.handle(then);
    else store(then);
  }

  private boolean hasRoom() {
    return running.stream()
            .flatMap(fetch -> fetch.ranges.stream())
            .filter(range -> range.isAsked)
            .count()
        < archiver.window;
  }

  private void begin(Round.Part part) {
    if (part.seen.isEmpty() || (part.track.restorable.isEmpty() && part.newImage.isEmpty())) return;
    // A break or a failed image may have come since the reads.
    if (!archiver.isCurrent(part.track) || part.track.last().isEmpty()) return;
    part.newImage.ifPresent(image -> part.seen.add(image.end()));
    part.isCopied = part.seen.stream().allMatch(part.track.last().get()::equals);
    Set<String> nodeIds = new LinkedHashSet<>();
    if (!part.track.isParent) nodeIds.add(part.nodeId);
    if (part.track.isParent || archiver.node.rule().asksOtherCopies()) nodeIds.addAll(part.nodeIds);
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
        archiver.restart(part.track, "no copy has the next entries");
    }

    /** A node that is down would hold the round up for the timeout of a page. */
    private boolean isSilent(String nodeId) {
      boolean isUp =
          nodeId.equals(part.nodeId)
              || nodeId.equals(archiver.node.store().self())
              || archiver.node.isHeard().test(nodeId);
      return !isUp || silent.contains(nodeId);
    }

    /** A node finds the log of a parent only some time after the split. */
    private int mostMissedRounds() {
      return (compacted == failed ? 1 : MOST_MISSED_ROUNDS) * (part.track.isParent ? 2 : 1);
    }

    boolean hasEnded() {
      if (!archiver.isCurrent(part.track) || isDropped()) ranges.clear();
      return ranges.isEmpty();
    }

    /** After a drop or a split, each request for the group would wait in vain. */
    private boolean isDropped() {
      return !part.track.isParent
          && archiver
              .node
              .store()
              .keyspaces()
              .catalog()
              .filter(catalog -> catalog.isDropped(part.track.group))
              .isPresent();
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
      range.askedNanos = archiver.node.clock().nanos();
      LogRequest request = new LogRequest(range.after, range.through, part.seen);
      boolean isParent = part.track.isParent;
      archiver
          .node
          .store()
          .submitAt(
              isParent ? Keyspace.SYSTEM : part.track.group,
              nodeIds.get(failed),
              isParent ? request.toCallForParent(part.track.group) : request.toCall(),
              ImageCopy.PAGE_TIMEOUT,
              archiver.replyAs(answer -> new PageFetched(LogCopy.this, this, range, answer)));
    }

    private void onAnswer(Range range, Answer answer) {
      if (hasEnded() || !ranges.contains(range)) return;
      boolean isPrompt =
          archiver.archive.since(range.askedNanos).compareTo(archiver.node.store().timeout(PROMPT))
              < 0;
      archiver.window =
          isPrompt
              ? Math.min(LARGEST_WINDOW, archiver.window + 1)
              : Math.max(1, archiver.window / 2);
      if (answer instanceof Answer.Timeout) silent.add(nodeIds.get(failed));
      LogRequest.Page page =
          answer.clientReply().orElse(null) instanceof ClientReply.EngineAnswer reply
              ? LogRequest.Page.decode(reply.json())
              : LogRequest.Page.of(LogRequest.Status.BEHIND);
      if (page.status() == LogRequest.Status.READ) onPage(range, page);
      else if (page.status() == LogRequest.Status.BROKEN)
        archiver.restart(part.track, "it was recovered, or loaded beside its log");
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
        archiver.after(Archiver.Task.ROUND, COMMIT_DELAY, new FetchAgain(LogCopy.this));
      }
      if (status == LogRequest.Status.COMPACTED) compacted++;
      if (!mayCatchUp || !waitsForCommit) failed++;
      beginAtNextCopy();
    }

    void takePages() {
      while (!isStoring && !hasEnded() && ranges.get(0).page.isPresent()) {
        LogRequest.Page page = ranges.get(0).page.get();
        if (bytes > 0 && bytes + page.entries().length > archiver.archive.settings.fileBytes()) {
          store(new FullFileStored(LogCopy.this));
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
        part.track.add(page, archiver.logFiles.lastIndex() + 1, archiver.node.clock().wallMillis());
      }
      part.track.missedRounds = 0;
      part.isCopied = page.last().index() >= part.index;
    }
  }

  private void store(Archiver.Command next) {
    isStoring = true;
    archiver.logFiles = archiver.logFiles.append(archiver.term());
    bytes = 0;
    archiver.target.store(
        Archiver.Task.LOG,
        ArchiveFiles.name(ArchiveFiles.LOG, archiver.logFiles.end()),
        pieces,
        next);
  }
}
