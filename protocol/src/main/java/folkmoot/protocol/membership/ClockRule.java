package folkmoot.protocol.membership;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;

/**
 * Decides by which time a node goes. This comment is the whole design of time.
 *
 * <h2>The problem</h2>
 *
 * <p>Keys, locks, idempotency keys, the markers of sagas, deadlines and the delays of timers have
 * <em>lifetimes</em>. One node begins a lifetime, and any node may end it, also after all have
 * restarted. So it needs the time of day, and one that ends early loses a key or gives a lock two
 * owners.
 *
 * <h2>The failures</h2>
 *
 * <ul>
 *   <li>A wall clock is wrong by any amount, from the start or after a jump.
 *   <li>All wall clocks jump together. They may have been set right, as after a suspend, or they
 *       may be wrong and come back. At first no node can tell which.
 *   <li>A monotonic clock drifts: 50 ppm are 4 s a day. It stands still during a suspend.
 *   <li>A message takes an unknown time, and nodes are down.
 * </ul>
 *
 * <h2>The rule</h2>
 *
 * <p><b>A lifetime begins at the latest time that may be right, and ends by the earliest.</b> So
 * none ends more than a second early while a majority of the wall clocks is right, and in doubt it
 * ends late.
 *
 * <ol>
 *   <li><b>A jump counts once it has {@linkplain #lastingMillis lasted}.</b> Until then the
 *       <em>steady</em> clock of a machine goes on without it ({@code SteadyClock}).
 *   <li><b>A node goes by the majority of the steady clocks.</b> It reads them in heartbeats
 *       ({@code ClockComparison}), and keeps its time within their {@linkplain #bounds bounds}
 *       ({@code NodeClock}). The monotonic clock only bridges the gaps, so its drift never adds up.
 *       A node that has yet to learn the time takes the earliest clock that it hears.
 *   <li><b>A new lifetime is longer by the {@linkplain #doubtMillis doubt}.</b> That is how far the
 *       time may yet move ahead: by a jump that a majority shows, to the latest clock that such a
 *       node hears, or to its own clock unless a majority has just shown less ({@code Lifetimes}).
 *   <li><b>A node that cannot know the doubt dates nothing.</b> That is so after its {@linkplain
 *       #mayDate start} until it has heard the other clocks, and after a {@linkplain
 *       #awaitsMajority jump ahead} of its own until a majority shows that jump or it has lasted.
 * </ol>
 *
 * <p>For example, all clocks step from 9:00 to 10:00, and a lock is taken for 5 minutes. The log
 * still says 9:00, so the lock gets 65 minutes. After 30 s the log moves to 10:00:30, and the lock
 * ends at 10:05. If the clocks come back instead, no key has expired, and the lock ends an hour
 * late.
 *
 * <p>A Raft leader writes the time of its node into each entry, and all replicas end lifetimes by
 * these entries. The time of a log never goes back ({@code LogClock}).
 *
 * <p>An <em>offset</em> is a wall clock less the monotonic clock of this node, in milliseconds. The
 * bounds are those of Marzullo and Owicki: <i>Maintaining the Time in a Distributed System</i>,
 * 1983. The simulation breaks each decision of this rule.
 */
public interface ClockRule {
  ClockRule STANDARD = new ClockRule() {};

  /** A node shows its own clock while that is so close to its time. */
  long CLOSE_MILLIS = 250;

  /** A sudden change by more than this is a jump. */
  long JUMP_MILLIS = 1000;

  /** A clock that differs by more than this raises an alert. */
  long MOST_MILLIS = 10_000;

  /** A clock that was read before so long may have jumped since. */
  long FRESH_MILLIS = 2000;

  /** A node that has started waits so long for the other clocks. */
  Duration PATIENCE = Duration.ofSeconds(2);

  /** Holds the offsets that a clock may have. */
  record Span(long least, long most) {
    public static final Span ANY = new Span(Long.MIN_VALUE / 4, Long.MAX_VALUE / 4);

    public static Span of(long offset) {
      return new Span(offset, offset);
    }

    /**
     * Reads a clock of another node, which showed a time after this node had sent a heartbeat and
     * before the answer came. So a slow link gives a wide span, and never a wrong one.
     */
    public static Span of(long wallMillis, long sentMillis, long receivedMillis) {
      return new Span(wallMillis - receivedMillis, wallMillis - sentMillis);
    }

    public long nearest(long offset) {
      return Math.clamp(offset, least, most);
    }

    public long distance(long offset) {
      return Math.abs(nearest(offset) - offset);
    }

    public boolean isNarrow() {
      return most - least <= JUMP_MILLIS;
    }
  }

  /** Without this, a node neither tells its clock nor reads others. */
  default boolean compares() {
    return true;
  }

  /**
   * Returns for how long a jump must last. A time that is young may itself be the wrong one, since
   * a node may have started before its clock was set.
   *
   * @param ageMillis for how long the clock had shown the time before the jump
   */
  default long lastingMillis(long ageMillis) {
    return Math.min(30_000, ageMillis);
  }

  /**
   * Returns the span that has the true time if a majority of the clocks is right. A majority shows
   * at least its start, and a majority at most its end. With three clocks that is the one in the
   * middle, and with one of them unknown it is all between the two others.
   *
   * @param members the number of all clocks, known or not
   */
  default Span bounds(Collection<Span> clocks, int members) {
    int majority = members / 2 + 1;
    if (clocks.size() < majority) return Span.ANY;
    long[] least = clocks.stream().mapToLong(Span::least).sorted().toArray();
    long[] most = clocks.stream().mapToLong(Span::most).sorted().toArray();
    return new Span(least[clocks.size() - majority], most[majority - 1]);
  }

  /**
   * Returns the next offset of a node. It moves into the bounds, and where those leave a choice, it
   * keeps to the clock that it was following.
   *
   * @param clocks all that are known, with its own
   */
  default long follow(long offset, long own, Collection<Span> clocks, Span bounds) {
    long bounded = bounds.nearest(offset);
    long next =
        clocks.stream()
            .filter(clock -> clock.distance(bounded) <= JUMP_MILLIS)
            .min(Comparator.comparingLong(clock -> clock.distance(bounded)))
            .map(clock -> bounds.nearest(clock.nearest(bounded)))
            .orElse(bounded);
    return Math.abs(own - next) <= CLOSE_MILLIS ? own : next;
  }

  /** Returns by how much a lifetime that begins now must be longer. */
  default long doubtMillis(long offset, long latestOffset) {
    return latestOffset - offset > CLOSE_MILLIS ? latestOffset - offset : 0;
  }

  /**
   * Tells whether a node may stand for election or date anything else. One entry moves the time of
   * a log for good.
   *
   * @param hasWaited for {@link #PATIENCE}
   */
  default boolean mayDate(boolean knowsAgreedTime, boolean hasWaited) {
    return knowsAgreedTime || hasWaited;
  }

  /**
   * Tells whether a node dates nothing while its own jump has yet to last. Other clocks that do not
   * show the jump prove nothing, since they may step before their next heartbeat.
   */
  default boolean awaitsMajority(long shownOffset, long latestOffset) {
    return shownOffset - latestOffset > JUMP_MILLIS;
  }

  /**
   * Tells whether a clock is near enough to raise no alert. One that was wrong must come closer, or
   * one at the limit would change its side often.
   */
  static boolean agrees(long offset, long other, boolean wasWrong) {
    return Math.abs(offset - other) <= (wasWrong ? MOST_MILLIS / 2 : MOST_MILLIS);
  }
}
