package folkmoot.node.time;

import folkmoot.protocol.membership.ClockRule;
import folkmoot.protocol.membership.ClockRule.Span;
import folkmoot.protocol.metrics.Meters;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Shows the time of a node, by the {@link ClockRule}. It looks at the clock of the machine at each
 * reading, so not even the first moment of a jump gets through. Any thread may read it, and one
 * thread {@linkplain #compare compares} it.
 */
public final class NodeClock implements Clock {
  /**
   * Holds the clocks of another node.
   *
   * @param shown its wall clock with all jumps
   * @param agreed its time, if it knows that of a majority
   * @param sentMillis they were read after this monotonic time
   */
  public record Reading(Span steady, Span shown, Optional<Span> agreed, long sentMillis) {}

  /** Holds the offsets of this node that a {@link Reading} has at another one. */
  public record Offsets(long steady, long shown, Optional<Long> agreed) {}

  /**
   * Holds the result of a comparison.
   *
   * @param isKnown true once a majority has agreed on the time, here or at another node
   * @param latestOffset the latest steady clock that may be right
   */
  private record Compared(
      long offset, boolean isKnown, long latestOffset, List<Reading> others, int members) {}

  private final Clock machine;
  private final LongSupplier skippedMillis;
  private final ClockRule rule;
  private final SteadyClock steady;
  private final Clock raw = new Raw();

  /** It is null before the first comparison, and the node then goes by its own clock. */
  private volatile Compared compared;

  private volatile boolean othersAreAhead;
  private volatile boolean hasStarted = true;

  /**
   * Creates the clock of a node that starts.
   *
   * @param skippedMillis what a test adds to the time; the rule does not see it
   */
  public NodeClock(Clock machine, LongSupplier skippedMillis, ClockRule rule, Meters meters) {
    this.machine = machine;
    this.skippedMillis = skippedMillis;
    this.rule = rule;
    this.steady = new SteadyClock(machine, rule, meters);
  }

  /** Lets the node date nothing until a comparison allows it. */
  public void awaitComparison() {
    hasStarted = false;
  }

  /**
   * Sets the time by the clocks of the other members.
   *
   * @param members the number of all members, with this node
   * @param hasWaited for {@link ClockRule#PATIENCE} since the start
   */
  public void compare(Collection<Reading> others, int members, boolean hasWaited) {
    long own = steady.offset(shownOffset());
    List<Span> clocks = with(own, others.stream().map(Reading::steady).toList());
    Span bounds = rule.bounds(clocks, members);
    Compared before = compared;
    Optional<Span> agreed =
        before != null && before.isKnown()
            ? Optional.of(Span.of(before.offset()))
            : others.stream().flatMap(other -> other.agreed().stream()).findFirst();
    LongSummaryStatistics possible =
        agreed.map(List::of).orElse(clocks).stream()
            .mapToLong(clock -> clock.nearest(own))
            .summaryStatistics();
    long offset = rule.follow(possible.getMin(), own, clocks, bounds);
    boolean isKnown = bounds.isNarrow() || agreed.filter(Span::isNarrow).isPresent();
    List<Span> shown = others.stream().map(Reading::shown).toList();
    long latest = isKnown ? offset : bounds.nearest(possible.getMax());
    othersAreAhead =
        rule.doubtMillis(offset, Math.max(latest, rule.bounds(shown, members).least())) > 0;
    compared = new Compared(offset, isKnown, latest, List.copyOf(others), members);
    hasStarted = rule.mayDate(isKnown, hasWaited);
  }

  public Offsets offsets() {
    long shown = shownOffset();
    long own = steady.offset(shown);
    return new Offsets(own, shown, isKnown() ? Optional.of(offset(shown)) : Optional.empty());
  }

  /** Tells whether a majority has agreed on the time of this node. */
  public boolean isKnown() {
    Compared known = compared;
    return known != null && known.isKnown();
  }

  @Override
  public long nanos() {
    return machine.nanos();
  }

  @Override
  public long wallMillis() {
    long wall = machine.wallMillis();
    long now = monotonicMillis();
    return now + offset(wall - now) + skippedMillis.getAsLong();
  }

  @Override
  public long wallMicros() {
    long wall = machine.wallMicros();
    long shown = wall / 1000 - monotonicMillis();
    return wall + 1000 * (offset(shown) - shown + skippedMillis.getAsLong());
  }

  @Override
  public long doubtMillis() {
    long shown = shownOffset();
    long offset = offset(shown);
    if (shown - offset <= ClockRule.CLOSE_MILLIS && !othersAreAhead) return 0;
    long freshMillis = Math.max(steady.jumpedMillis(), monotonicMillis() - ClockRule.FRESH_MILLIS);
    boolean isContradicted =
        shown - boundsOfShown(shown, freshMillis).most() > ClockRule.CLOSE_MILLIS;
    return rule.doubtMillis(offset, Math.max(latest(shown), isContradicted ? offset : shown));
  }

  @Override
  public boolean mayDate() {
    return hasStarted && !awaitsMajority();
  }

  /** Tells whether its clock has jumped ahead, and neither lasted nor been seen at a majority. */
  public boolean awaitsMajority() {
    long shown = shownOffset();
    return shown - steady.offset(shown) > ClockRule.JUMP_MILLIS
        && rule.awaitsMajority(shown, Math.max(offset(shown), latest(shown)));
  }

  @Override
  public boolean isCorrected() {
    Offsets now = offsets();
    return !ClockRule.agrees(now.steady(), now.agreed().orElse(now.steady()), false);
  }

  @Override
  public Clock raw() {
    return raw;
  }

  private long offset(long shown) {
    long own = steady.offset(shown);
    Compared known = compared;
    return known == null || Math.abs(own - known.offset()) <= ClockRule.CLOSE_MILLIS
        ? own
        : known.offset();
  }

  /** Returns the latest offset that the clocks which were heard make possible. */
  private long latest(long shown) {
    Compared known = compared;
    if (known == null) return shown;
    return Math.max(known.latestOffset(), boundsOfShown(shown, Long.MIN_VALUE).least());
  }

  /** Returns the bounds of the wall clocks, with all jumps, that were read since then. */
  private Span boundsOfShown(long shown, long sinceMillis) {
    Compared known = compared;
    if (known == null) return Span.ANY;
    List<Span> others =
        known.others().stream()
            .filter(other -> other.sentMillis() >= sinceMillis)
            .map(Reading::shown)
            .toList();
    return rule.bounds(with(shown, others), known.members());
  }

  private static List<Span> with(long own, List<Span> others) {
    List<Span> all = new ArrayList<>(others);
    all.add(Span.of(own));
    return all;
  }

  private long shownOffset() {
    return machine.wallMillis() - monotonicMillis();
  }

  private long monotonicMillis() {
    return machine.nanos() / 1_000_000;
  }

  private final class Raw implements Clock {
    @Override
    public long nanos() {
      return machine.nanos();
    }

    @Override
    public long wallMillis() {
      return Math.floorDiv(wallMicros(), 1000);
    }

    @Override
    public long wallMicros() {
      long latest = NodeClock.this.wallMicros() + 1000 * NodeClock.this.doubtMillis();
      long shown = machine.wallMicros() + 1000 * skippedMillis.getAsLong();
      return ClockRule.agrees(shown / 1000, latest / 1000, false) ? latest : shown;
    }

    @Override
    public Clock raw() {
      return this;
    }

    @Override
    public boolean isCorrected() {
      return false;
    }

    /** It has followed each jump already. */
    @Override
    public long doubtMillis() {
      return 0;
    }

    @Override
    public boolean mayDate() {
      return NodeClock.this.mayDate();
    }
  }
}
