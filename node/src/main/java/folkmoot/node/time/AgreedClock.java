package folkmoot.node.time;

import folkmoot.protocol.membership.ClockRule;
import java.util.OptionalLong;

/**
 * Shows the time of this node while that agrees with the time of a majority, and else that of the
 * majority. It compares the two at each reading, so not even the first moment of a jump gets
 * through. Any thread may read it.
 */
public final class AgreedClock implements Clock {
  /** Holds the {@linkplain ClockRule offset} on which a majority has last agreed. */
  private record Agreed(long offsetMillis, boolean wasWrong) {}

  private final Clock own;
  private final ClockRule rule;

  /** It is null while no majority has agreed. */
  private volatile Agreed agreed;

  public AgreedClock(Clock own, ClockRule rule) {
    this.own = own;
    this.rule = rule;
  }

  /** Returns the clock of this node as it is. */
  public Clock own() {
    return own;
  }

  /** Returns the offset of the clock of this node. */
  public long ownOffset() {
    return own.wallMillis() - monotonicMillis();
  }

  public OptionalLong agreedOffset() {
    Agreed known = agreed;
    return known == null ? OptionalLong.empty() : OptionalLong.of(known.offsetMillis());
  }

  /** Goes by this offset from now on, unless the clock of this node agrees with it. */
  public void agreeOn(long offsetMillis, boolean isWrong) {
    agreed = new Agreed(offsetMillis, isWrong);
  }

  /** Goes by the clock of this node alone. */
  public void forgetAgreement() {
    agreed = null;
  }

  @Override
  public long nanos() {
    return own.nanos();
  }

  @Override
  public long wallMillis() {
    return corrected(own.wallMillis());
  }

  @Override
  public long wallMicros() {
    long shown = own.wallMicros();
    long millis = corrected(shown / 1000);
    return millis == shown / 1000 ? shown : millis * 1000;
  }

  @Override
  public boolean isCorrected() {
    long shown = own.wallMillis();
    return corrected(shown) != shown;
  }

  @Override
  public Clock raw() {
    return own.raw();
  }

  private long corrected(long shownMillis) {
    Agreed known = agreed;
    if (known == null) return shownMillis;
    long agreedMillis = monotonicMillis() + known.offsetMillis();
    return rule.agrees(shownMillis, agreedMillis, known.wasWrong()) ? shownMillis : agreedMillis;
  }

  private long monotonicMillis() {
    return own.nanos() / 1_000_000;
  }
}
