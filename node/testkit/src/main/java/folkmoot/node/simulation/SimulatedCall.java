package folkmoot.node.simulation;

import folkmoot.client.transport.AttemptResult;
import folkmoot.client.transport.CallStamps;
import folkmoot.client.transport.CallState;
import folkmoot.client.transport.CallState.Next;
import folkmoot.client.transport.Repeat;
import folkmoot.client.transport.RetryRule;
import folkmoot.gateway.Answer;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.once.Keyed;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Asks the {@link RetryRule} of the real clients what follows each attempt of one simulated call.
 * Simulated clients bypass HTTP, so it first turns each answer into what a client would read there.
 *
 * <p>The judges do not trust the rule. If it says that a call has failed, they require that nothing
 * is applied. And it may call an outcome unknown only if an answer has left it open.
 */
final class SimulatedCall {
  /** A clock may be a day ahead, so a call does not wait for ever until its stamp is taken. */
  private static final Duration PATIENCE_WITH_STAMP = Duration.ofSeconds(5);

  /** Keys of callers may last longer than a seed, so a call does not wait until one expires. */
  private static final Duration PATIENCE_WITH_KEYS = Duration.ofMillis(200);

  private final SimulatedCluster cluster;
  private final Optional<CallStamps> stamps;
  private final Supplier<String> partition;
  private final long beganNanos;
  private CallState state;
  private boolean wasLeftOpen;

  /** Begins a call that has neither an idempotency key nor a stamp. */
  SimulatedCall(SimulatedCluster cluster, Repeat repeat) {
    this(cluster, repeat, "", Optional.empty(), () -> "");
  }

  /** Begins a call with an idempotency key, and with a stamp if its client has stamps. */
  SimulatedCall(
      SimulatedCluster cluster,
      Repeat repeat,
      String key,
      Optional<CallStamps> stamps,
      Supplier<String> partition) {
    this.cluster = cluster;
    this.stamps = stamps;
    this.partition = partition;
    this.beganNanos = cluster.world.time().nowNanos();
    long stamp = stamps.map(all -> all.next(partition)).orElse(CallStamps.NONE);
    this.state = CallState.first(repeat, key, stamp);
  }

  /** Returns the idempotency key of the next attempt, or an empty text. */
  String key() {
    return state.key();
  }

  /** Returns the stamp of the next attempt. */
  Optional<Long> stamp() {
    return Optional.of(state.stamp()).filter(stamp -> stamp != CallStamps.NONE);
  }

  /** Returns the age of an attempt that leaves now. */
  Optional<Long> ageMillis() {
    return Optional.of(cluster.retries.ageMillis(state, elapsed().toNanos()))
        .filter(age -> age > 0);
  }

  /** Returns what the rule has decided last. */
  Next next() {
    return state.next();
  }

  Duration elapsed() {
    return Duration.ofNanos(cluster.world.time().nowNanos() - beganNanos);
  }

  /** Tells whether its user has to reckon with an effect of the call. */
  boolean mayBeApplied() {
    return state.mayBeApplied();
  }

  Next after(Answer answer) {
    return after(resultOf(answer));
  }

  Next after(AttemptResult result) {
    boolean refusesKey = result.code().equals(Keyed.TOO_MANY);
    if (result.refusesStamp() || refusesKey) cluster.machines().count(result.code());
    long newStamp = stamps.map(all -> all.learn(partition, result)).orElse(CallStamps.NONE);
    state = cluster.retries.after(state, result, newStamp);
    boolean isStuck =
        (result.refusesStamp() && elapsed().compareTo(PATIENCE_WITH_STAMP) > 0)
            || (refusesKey && elapsed().compareTo(PATIENCE_WITH_KEYS) > 0);
    if (state.next() == Next.AGAIN && isStuck) state = state.givenUp();
    wasLeftOpen |= result.status() == 504 || result.equals(AttemptResult.NO_ANSWER);
    cluster
        .world
        .findings()
        .check(
            wasLeftOpen || state.next() == Next.DONE || !state.mayBeApplied(),
            "retries: the outcome of a call is unknown, although all its attempts were refused");
    return state.next();
  }

  /** Returns what the HTTP API tells of an answer. A reply that is no failure is a success. */
  static AttemptResult resultOf(Answer answer) {
    if (answer instanceof Answer.Timeout) return AttemptResult.NO_ANSWER;
    if (answer instanceof Answer.TooMany) return notApplied(429, "requests_in_flight");
    if (!(answer instanceof Answer.Replied replied)) return notApplied(503, "unavailable");
    ClientReply reply = replied.reply();
    if (reply instanceof ClientReply.Unknown || reply instanceof ClientReply.SessionLost)
      return AttemptResult.error(504, "write_quorum_not_reached", AttemptResult.UNKNOWN);
    if (reply instanceof ClientReply.Overloaded full) return notApplied(429, full.limit());
    if (reply instanceof ClientReply.SeenLost) return notApplied(409, "session_token_lost");
    if (reply instanceof ClientReply.Refused refused)
      return notApplied(BadRequest.of(refused).status(), refused.code());
    if (!(reply instanceof ClientReply.Conflict conflict)) return AttemptResult.SUCCESS;
    return conflict.code().equals(Keyed.FORGOTTEN)
        ? AttemptResult.error(504, conflict.code(), AttemptResult.UNKNOWN)
        : new AttemptResult(
            AttemptResult.Kind.ERROR,
            409,
            conflict.code(),
            AttemptResult.NOT_APPLIED,
            conflict.logTime().orElse(0L));
  }

  static AttemptResult notApplied(int status, String code) {
    return AttemptResult.error(status, code, AttemptResult.NOT_APPLIED);
  }
}
