package folkmoot.node.simulation;

import folkmoot.protocol.membership.ClockRule;
import java.util.Collection;

/** Each of these breaks one decision of the {@link ClockRule}. */
final class ClockMutants {
  /** Each jump of a clock gets through at once. */
  static final ClockRule CREDULOUS =
      new ClockRule() {
        @Override
        public boolean compares() {
          return false;
        }

        @Override
        public long lastingMillis(long ageMillis) {
          return 0;
        }
      };

  /** A lifetime begins at the old time while a jump has yet to last. */
  static final ClockRule WITHOUT_DOUBT =
      new ClockRule() {
        @Override
        public long doubtMillis(long offset, long latestOffset) {
          return 0;
        }
      };

  /** A node keeps all that its monotonic clock has gained. */
  static final ClockRule ONLY_FORWARD =
      new ClockRule() {
        @Override
        public long follow(long offset, long own, Collection<Span> clocks, Span bounds) {
          return Math.max(offset, STANDARD.follow(offset, own, clocks, bounds));
        }
      };

  /** A node goes by its own steady clock, whatever the others show. */
  static final ClockRule HEADSTRONG =
      new ClockRule() {
        @Override
        public long follow(long offset, long own, Collection<Span> clocks, Span bounds) {
          return own;
        }
      };

  /** A node goes by its own clock unless that raises an alert. */
  static final ClockRule LENIENT =
      new ClockRule() {
        @Override
        public long follow(long offset, long own, Collection<Span> clocks, Span bounds) {
          long agreed = STANDARD.follow(offset, own, clocks, bounds);
          return ClockRule.agrees(own, agreed, false) ? own : agreed;
        }
      };

  private ClockMutants() {}
}
