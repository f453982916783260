package folkmoot.node.health;

import folkmoot.protocol.health.DiskCall;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds what the parts of one node have found out about its health. It decides nothing itself. Any
 * thread may call it, and no call waits or touches the disk.
 */
public final class NodeHealth {
  private final Set<String> stalledGroups = ConcurrentHashMap.newKeySet();
  private volatile Optional<String> slowBecause = Optional.empty();
  private volatile Optional<String> clockSkew = Optional.empty();
  private volatile boolean hasWrongClock;
  private volatile boolean refusesWrites;
  private volatile Optional<DiskCall> hangingCall = Optional.empty();
  private volatile Duration hangingFor = Duration.ZERO;
  private volatile boolean isLate;
  private volatile boolean wasLate;

  /**
   * Records why this node is slow, such as "its disk lags behind the majority", or that it is not.
   */
  public void setSlowBecause(Optional<String> cause) {
    slowBecause = cause;
  }

  /** Returns why this node is slow. Such a node still serves. */
  public Optional<String> slowBecause() {
    return slowBecause;
  }

  /** Tells whether this node is slow, whatever the cause. */
  public boolean isSlow() {
    return slowBecause.isPresent();
  }

  /**
   * Records whether the state of a group applies nothing, although it has committed entries. A
   * replica that stops must take its group back.
   */
  public void setStalled(String group, boolean isStalled) {
    if (isStalled) stalledGroups.add(group);
    else stalledGroups.remove(group);
  }

  /** Returns the groups whose states apply nothing. */
  public SortedSet<String> stalledGroups() {
    return new TreeSet<>(stalledGroups);
  }

  /** Records which call to the disk hangs, if any does, and how long ago that was found. */
  void setHangingCall(Optional<DiskCall> call, Duration since) {
    hangingFor = since;
    hangingCall = call;
  }

  /** Names the call to the disk that hangs, such as "a sync of the log". */
  public Optional<String> hangingCall() {
    return hangingCall.map(DiskCall::inWords);
  }

  /** Returns how long ago a call was found to hang, if it keeps this node from storing votes. */
  public Optional<Duration> logHangsFor() {
    return hangingCall.filter(DiskCall::stopsLog).map(call -> hangingFor);
  }

  void setLate(boolean isLate, boolean wasLate) {
    this.isLate = isLate;
    this.wasLate = wasLate;
  }

  /** Tells whether a call waits for the disk unusually long, whether or not it hangs. */
  public boolean isLate() {
    return isLate;
  }

  /** Tells whether a call was late within the last seconds. */
  public boolean wasLate() {
    return wasLate;
  }

  /** Records whether the disk refuses writes, although the file system shows room. */
  public void setRefusesWrites(boolean refusesWrites) {
    this.refusesWrites = refusesWrites;
  }

  /** Records how the clock differs, such as "3600 s ahead of the majority", or that it does not. */
  public void setClockSkew(Optional<String> skew, boolean isWrong) {
    clockSkew = skew;
    hasWrongClock = isWrong;
  }

  /** Tells whether a majority has another time than this node. */
  public boolean hasWrongClock() {
    return hasWrongClock;
  }

  public Optional<String> clockSkew() {
    return clockSkew;
  }

  /** Tells whether a call to the disk hangs, or the disk refuses writes. */
  public boolean cannotServe() {
    return refusesWrites || hangingCall.isPresent();
  }
}
