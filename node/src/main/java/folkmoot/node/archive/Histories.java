package folkmoot.node.archive;

import folkmoot.protocol.raft.LogPosition;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Divides the points of a {@linkplain Claims forked} archive among the clusters that have stored
 * them. A history is named by its last term. It has the points of that term, and those up to the
 * point after which each of its terms began. A cluster that comes from another target begins after
 * no point of this one.
 */
public final class Histories {
  /**
   * Describes the points of one cluster, the oldest first.
   *
   * @param host the machine of its last archiver, or empty
   */
  public record History(long term, Set<Long> terms, List<PointName> points, String host) {}

  /** The user must choose a history, or has chosen one that does not exist. */
  public static final class Ambiguous extends IOException {
    private static final long serialVersionUID = 1;

    Ambiguous(String message) {
      super(message);
    }
  }

  private final ArchiveFiles files;
  private final Claims claims;
  private final NavigableMap<Long, List<PointName>> byTerm = new TreeMap<>();
  private final List<History> all = new ArrayList<>();

  Histories(ArchiveFiles files, Claims claims, Collection<PointName> points) throws IOException {
    this.files = files;
    this.claims = claims;
    for (PointName point : points)
      byTerm.computeIfAbsent(point.id().term(), term -> new ArrayList<>()).add(point);
    for (long term : byTerm.descendingKeySet()) if (!isContinued(term)) all.add(endingIn(term));
  }

  private History endingIn(long newest) throws IOException {
    Set<Long> terms = new TreeSet<>();
    Deque<PointName> points = new ArrayDeque<>();
    LogPosition end = new LogPosition(newest, Long.MAX_VALUE);
    while (end.term() > 0 && terms.add(end.term())) {
      List<PointName> ofTerm = byTerm.getOrDefault(end.term(), List.of());
      for (int place = ofTerm.size() - 1; place >= 0; place--)
        if (ofTerm.get(place).id().compareTo(end) <= 0) points.addFirst(ofTerm.get(place));
      Long lower = byTerm.lowerKey(end.term());
      end =
          claims
              .contentOf(end.term(), files)
              .map(claim -> claim.last(this::isStored))
              .orElse(new LogPosition(lower == null ? 0 : lower, Long.MAX_VALUE));
    }
    return new History(
        newest,
        terms,
        List.copyOf(points),
        claims.contentOf(newest, files).map(Claims.Content::host).orElse(""));
  }

  private boolean isStored(PointName point) {
    return byTerm.getOrDefault(point.id().term(), List.of()).contains(point);
  }

  /** Tells whether a later history has the last point of a term. */
  private boolean isContinued(long term) {
    List<PointName> ofTerm = byTerm.get(term);
    PointName last = ofTerm.getLast();
    return all.stream().anyMatch(history -> history.points().contains(last));
  }

  /** Returns the history that the user has named. Even the only one may be that of a trial. */
  History choose(Optional<Long> term) throws Ambiguous {
    if (term.isEmpty() && all.isEmpty()) return new History(0, Set.of(), List.of(), "");
    return all.stream()
        .filter(history -> term.equals(Optional.of(history.term())))
        .findFirst()
        .orElseThrow(() ->
            new Ambiguous(
                "the archive is forked, since a copy of the cluster has used the same target, or the disks have lost"
                    + " archived writes. --history must name one of these: "
                    + all.stream().map(this::describe).collect(Collectors.joining(", "))));
  }

  private String describe(History history) {
    Set<PointName> own = new LinkedHashSet<>(history.points());
    for (History other : all)
      if (other.term() != history.term()) other.points().forEach(own::remove);
    return history.term()
        + " (points of its own from "
        + own.iterator().next().time()
        + " to "
        + history.points().getLast().time()
        + (history.host().isEmpty() ? ")" : ", last written by " + history.host() + ")");
  }

  /** Returns the points that a history lacks. */
  List<PointName> foreignTo(History kept) {
    Set<PointName> own = new HashSet<>(kept.points());
    return byTerm.values().stream()
        .flatMap(List::stream)
        .filter(point -> !own.contains(point))
        .toList();
  }

  /**
   * Deletes the other histories, and then the markers. If it is interrupted, the fork remains, and
   * it can be repeated.
   */
  void keepOnly(History kept) throws IOException {
    List<PointName> foreign = foreignTo(kept);
    Set<Long> terms = foreign.stream().map(point -> point.id().term()).collect(Collectors.toSet());
    for (long term : terms) files.delete(ArchiveFiles.latestOf(term));
    terms.removeAll(kept.terms());
    for (String folder : List.of(ArchiveFiles.LOG, ArchiveFiles.IMAGES))
      files.list(
          folder,
          file -> {
            if (terms.contains(ArchiveFiles.idOf(file.name()).orElseThrow().term()))
              files.delete(file.name());
          });
    for (int place = foreign.size() - 1; place >= 0; place--)
      files.delete(foreign.get(place).file());
    for (LogPosition claim : claims.ids())
      if (!kept.terms().contains(claim.term())) files.delete(Claims.fileOf(claim));
    for (String marker : claims.forkMarkers()) files.delete(marker);
  }
}
