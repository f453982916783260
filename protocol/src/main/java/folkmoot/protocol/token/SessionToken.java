package folkmoot.protocol.token;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Up to where a client has seen each group. Immutable. It has room for {@link #MOST} entries.
 * Beyond them it forgets groups, and one entry marks which.
 *
 * @param seen by the group's id; the entry {@code ~} has the marks
 */
public record SessionToken(SortedMap<String, Point> seen) {
  /** So many groups at most. */
  public static final int MOST = 64;

  /** Nothing was seen. */
  public static final SessionToken EMPTY = new SessionToken(new TreeMap<>());

  /**
   * @throws IllegalArgumentException if there are more than {@link #MOST}, or nothing was seen of
   *     one
   */
  public SessionToken {
    seen = Collections.unmodifiableSortedMap(new TreeMap<>(seen));
    if (seen.size() > MOST)
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "a token of %d groups", seen.size()));
    if (seen.containsValue(Point.NONE))
      throw new IllegalArgumentException("a token that names a group of which nothing was seen");
  }

  @JsonIgnore
  public boolean isEmpty() {
    return seen.isEmpty();
  }

  /** Up to where this group was seen; {@link Point#NONE} if it was not. */
  public Point of(String group) {
    return seen.getOrDefault(group, Point.NONE);
  }

  /** What was seen of the other groups. */
  public SessionToken without(String group) {
    if (!seen.containsKey(group)) return this;
    TreeMap<String, Point> others = new TreeMap<>(seen);
    others.remove(group);
    return new SessionToken(others);
  }

  /** The groups of which something is seen that may yet be lost. */
  @JsonIgnore
  public SortedSet<String> provisional() {
    SortedSet<String> groups = new TreeSet<>();
    seen.forEach((group, point) -> {
      if (point.provisional()) groups.add(group);
    });
    return groups;
  }

  /** With this, too, of a group: the later counts. */
  public SessionToken and(String group, Point point) {
    if (!point.isSome() || of(group).compareTo(point) >= 0) return this;
    TreeMap<String, Point> more = new TreeMap<>(seen);
    more.put(group, point);
    return fitted(more, group);
  }

  /** With all that another has, too. */
  public SessionToken and(SessionToken other) {
    if (other.isEmpty()) return this;
    if (isEmpty()) return other;
    TreeMap<String, Point> all = new TreeMap<>(seen);
    other.seen.forEach((group, point) ->
        all.merge(
            group,
            point,
            group.equals(ForgottenGroups.ENTRY) ? ForgottenGroups::join : Point::latest));
    return fitted(all, "");
  }

  /** Provisional points are forgotten last, since even a strong read may miss their writes. */
  private static SessionToken fitted(TreeMap<String, Point> points, String newest) {
    if (points.size() <= MOST) return new SessionToken(points);
    List<String> groups = new ArrayList<>(points.keySet());
    groups.remove(ForgottenGroups.ENTRY);
    groups.sort(
        Comparator.comparing((String group) -> points.get(group).provisional())
            .thenComparing(newest::equals));
    for (int next = 0; points.size() > MOST; next++) {
      String group = groups.get(next);
      points.remove(group);
      points.merge(ForgottenGroups.ENTRY, ForgottenGroups.of(group), ForgottenGroups::join);
    }
    return new SessionToken(points);
  }

  /**
   * Tells whether the client may have seen more of a group than the token says. That stays true
   * when the token names the group again, since an eventual read may have added an older point.
   */
  public boolean mayHaveForgotten(String group) {
    return ForgottenGroups.mayContain(of(ForgottenGroups.ENTRY), group);
  }

  /** Returns the highest keyspace number of the forgotten groups; 0 if there are none. */
  public long highestForgottenNumber() {
    return ForgottenGroups.highestNumber(of(ForgottenGroups.ENTRY));
  }

  /**
   * Adds to what a replicated state depends on. All releases must compute the same state, so this
   * forgets the first groups by name and marks none. {@link #readFromState} makes up for that.
   */
  public SessionToken andInState(SessionToken other) {
    TreeMap<String, Point> all = new TreeMap<>(seen);
    other.seen.forEach((group, point) -> {
      all.merge(group, point, Point::latest);
      if (all.size() > MOST)
        all.remove(all.firstKey().equals(group) ? all.higherKey(group) : all.firstKey());
    });
    return new SessionToken(all);
  }

  /** Returns what a reader depends on. A state that is full or has marks may lack any group. */
  public SessionToken readFromState() {
    if (seen.size() < MOST && !seen.containsKey(ForgottenGroups.ENTRY)) return this;
    return and(EMPTY.and(ForgottenGroups.ENTRY, ForgottenGroups.ALL));
  }

  /**
   * With this in the place of what was seen of a group before, which is given up.
   *
   * @param point {@link Point#NONE} to forget the group
   */
  public SessionToken instead(String group, Point point) {
    return without(group).and(group, point);
  }
}
