package folkmoot.node.pbft;

import folkmoot.protocol.pbft.PbftMessage.Status;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Keeps the latest STATUS of each other member. */
final class PeerStatuses {
  private final SortedMap<String, Status> latest = new TreeMap<>();

  private final SortedMap<String, Integer> repeats = new TreeMap<>();

  /** The highest view in which each member was seen. */
  private final SortedMap<String, Long> views = new TreeMap<>();

  /** The joining node is kept apart, since it counts for no quorum. */
  private Optional<Status> joining = Optional.empty();

  /**
   * A member has said where it is.
   *
   * @return true if it said the same before: something must have been lost
   */
  boolean heard(String member, Status status) {
    seenIn(member, status.view());
    Status before = latest.put(member, status);
    boolean isSame = status.equals(before);
    repeats.put(member, isSame ? repeats(member) + 1 : 0);
    return isSame;
  }

  /** Returns how often in a row a member has repeated its latest status. */
  int repeats(String member) {
    return repeats.getOrDefault(member, 0);
  }

  /** Does the same as {@link #heard} for the joining node. */
  boolean heardJoining(String node, Status status) {
    boolean isSame = joining.equals(Optional.of(status));
    repeats.put(node, isSame ? repeats(node) + 1 : 0);
    joining = Optional.of(status);
    return isSame;
  }

  Optional<Status> joining() {
    return joining;
  }

  void forgetJoining() {
    joining = Optional.empty();
  }

  void seenIn(String member, long view) {
    views.merge(member, view, Math::max);
  }

  Optional<Status> of(String member) {
    return Optional.ofNullable(latest.get(member));
  }

  /** The members that want to leave this view, or have left it. */
  SortedSet<String> against(long view) {
    SortedSet<String> against = membersInViews(seen -> seen > view);
    latest.forEach((member, status) -> {
      if (status.view() == view && status.suspects()) against.add(member);
    });
    return against;
  }

  /** The members that are in views of which this is true. */
  SortedSet<String> membersInViews(Predicate<Long> isMeant) {
    SortedSet<String> members = new TreeSet<>();
    views.forEach((member, view) -> {
      if (isMeant.test(view)) members.add(member);
    });
    return members;
  }

  /** The lowest view after this one in which a member is. */
  Optional<Long> lowestAfter(long view) {
    return views.values().stream().filter(seen -> seen > view).min(Comparator.naturalOrder());
  }

  /** Returns how many members have said where they are. */
  int size() {
    return latest.size();
  }

  /** So many members say that they have executed all up to there. */
  long executedBy(int members) {
    List<Long> executed =
        latest.values().stream().map(Status::executed).sorted(Comparator.reverseOrder()).toList();
    return executed.size() < members ? 0 : executed.get(members - 1);
  }

  /** The highest number that a member wants to be reached. */
  long wanted() {
    return Stream.concat(latest.values().stream(), joining.stream())
        .mapToLong(Status::wanted)
        .max()
        .orElse(0);
  }

  /** The number of members whose latest stable checkpoint is not after this one. */
  int withStableUpTo(long stable) {
    return (int) latest.values().stream().filter(status -> status.stable() <= stable).count();
  }
}
