package folkmoot.node.archive;

import folkmoot.gateway.Answer;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.archive.LogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.token.Point;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Copies the new entries of a round into log files. A file is a series of pages, each after the id
 * of its group.
 */
final class LogCopy {
  sealed interface Command extends Archiver.Command {}

  private record PageFetched(Fetch fetch, Answer answer) implements Command {}

  private record FetchAgain(Fetch fetch) implements Command {}

  /** The page did not fit into that file, and begins the next one. */
  private record FullFileStored(Fetch fetch, LogRequest.Page page) implements Command {}

  /** So long a silent copy is awaited, if the others have compacted their logs. */
  private static final int MOST_MISSED_ROUNDS = 3;

  /** Followers learn of a commit, such as the end of a cut, within this time. */
  private static final Duration COMMIT_DELAY = Duration.ofMillis(500);

  private final Archiver archiver;
  private final List<byte[]> pieces = new ArrayList<>();

  /** These nodes have not answered in this round, so it does not ask them again. */
  private final Set<String> silent = new TreeSet<>();

  private int bytes;
  private boolean hasWaited;

  LogCopy(Archiver archiver) {
    this.archiver = archiver;
  }

  /** The archiver handles {@code then} once all files are stored. */
  void copy(List<Round.Part> parts, Archiver.Command then) {
    AsyncLoop.forEach(archiver, parts, 1, this::begin, () -> flush(then));
  }

  void handle(Command command) {
    if (command instanceof PageFetched fetched) fetched.fetch().onAnswer(fetched.answer());
    else if (command instanceof FetchAgain again) again.fetch().next();
    else if (command instanceof FullFileStored stored) stored.fetch().add(stored.page());
  }

  private void begin(Round.Part part, AsyncLoop<?> loop) {
    if (part.seen.isEmpty() || (part.track.restorable.isEmpty() && part.newImage.isEmpty())) {
      loop.endStep();
      return;
    }
    part.newImage.ifPresent(image -> part.seen.add(image.end()));
    Point last = part.track.last().orElseThrow();
    part.isCopied = part.seen.stream().allMatch(last::equals);
    Set<String> nodeIds = new LinkedHashSet<>(List.of(part.nodeId));
    if (archiver.node.rule().asksOtherCopies()) nodeIds.addAll(part.group.nodes());
    new Fetch(part, List.copyOf(nodeIds), loop).next();
  }

  /**
   * Reads the entries of one partition. It asks one copy after the other, each as long as it
   * answers.
   */
  private final class Fetch {
    private final Round.Part part;
    private final List<String> nodeIds;
    private final AsyncLoop<?> loop;
    private int failed;
    private int compacted;

    Fetch(Round.Part part, List<String> nodeIds, AsyncLoop<?> loop) {
      this.part = part;
      this.nodeIds = nodeIds;
      this.loop = loop;
    }

    void next() {
      while (!part.isCopied && failed < nodeIds.size() && silent.contains(nodeIds.get(failed)))
        failed++;
      if (failed == nodeIds.size()
          && compacted > 0
          && (compacted == failed || ++part.track.missedRounds == MOST_MISSED_ROUNDS))
        archiver.restart(part.track, "no copy has the next entries");
      if (part.isCopied
          || failed == nodeIds.size()
          || !archiver.isCurrent(part.track)
          || isDropped()) {
        loop.endStep();
        return;
      }
      LogRequest request = new LogRequest(part.track.last().orElseThrow(), part.index, part.seen);
      archiver
          .node
          .store()
          .submitAt(
              part.group.id(),
              nodeIds.get(failed),
              request.toCall(),
              ImageCopy.PAGE_TIMEOUT,
              archiver.replyAs(answer -> new PageFetched(this, answer)));
    }

    /** After a drop or a split, each request for the group would wait in vain. */
    private boolean isDropped() {
      return archiver
          .node
          .store()
          .keyspaces()
          .catalog()
          .filter(catalog -> catalog.isDropped(part.group.id()))
          .isPresent();
    }

    private void onAnswer(Answer answer) {
      if (answer instanceof Answer.Timeout) silent.add(nodeIds.get(failed));
      LogRequest.Page page =
          answer.clientReply().orElse(null) instanceof ClientReply.EngineAnswer reply
              ? LogRequest.Page.decode(reply.json())
              : LogRequest.Page.of(LogRequest.Status.BEHIND);
      boolean isBehind =
          page.status() == LogRequest.Status.BEHIND && answer.clientReply().isPresent();
      if (isBehind && compacted > 0 && !hasWaited) {
        // The next round would ask just as early.
        hasWaited = true;
        archiver.after(Archiver.Task.LOG, COMMIT_DELAY, new FetchAgain(this));
        return;
      }
      if (page.status() == LogRequest.Status.BROKEN)
        archiver.restart(part.track, "it was recovered, or loaded beside its log");
      if (page.status() == LogRequest.Status.COMPACTED) compacted++;
      if (page.status() != LogRequest.Status.READ) {
        failed++;
        next();
      } else if (bytes + page.entries().length > archiver.archive.settings.fileBytes())
        flush(new FullFileStored(this, page));
      else add(page);
    }

    private void add(LogRequest.Page page) {
      if (page.entries().length > 0) {
        byte[] head =
            new ByteWriter().text(part.group.id()).number(page.entries().length).toBytes();
        Collections.addAll(pieces, head, page.entries());
        bytes += head.length + page.entries().length;
        part.track.add(page, archiver.logFiles.lastIndex() + 1, archiver.node.clock().wallMillis());
      }
      part.track.missedRounds = 0;
      part.isCopied = page.last().index() >= part.index;
      next();
    }
  }

  private void flush(Archiver.Command then) {
    if (pieces.isEmpty()) {
      archiver.handle(then);
      return;
    }
    archiver.logFiles = archiver.logFiles.append(archiver.term);
    bytes = 0;
    archiver.target.store(
        Archiver.Task.LOG,
        ArchiveFiles.name(ArchiveFiles.LOG, archiver.logFiles.end()),
        pieces,
        then);
  }
}
