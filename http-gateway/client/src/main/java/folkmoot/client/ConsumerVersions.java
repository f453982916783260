package folkmoot.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Lets the instances of a consumer know of each other's versions. For each version above 1, one
 * instance with that code holds a lock whose name ends with the version.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Each callback goes on.
final class ConsumerVersions {
  /** The name of a lock has at most 200 bytes. */
  private static final int MAX_NAME_CHARS = 188;

  private final Calls calls;
  private final String prefix;
  private final int own;
  private CompletableFuture<Optional<HeldLock>> attempt =
      CompletableFuture.completedFuture(Optional.empty());
  private boolean isOver;

  /** Takes the name of the consumer's own lock, which is ASCII. */
  ConsumerVersions(Calls calls, String name, int own) {
    this.calls = calls;
    this.own = own;
    this.prefix =
        (name.length() <= MAX_NAME_CHARS
                ? name
                : "feed:" + UUID.nameUUIDFromBytes(name.getBytes(UTF_8)))
            + ":v";
  }

  /** Holds the lock of its version, or waits for it, until {@link #withdraw}. */
  synchronized void announce() {
    if (isOver || own == 1) return;
    attempt = FeedConsumer.lock(calls, prefix + own);
    attempt
        .thenCompose(
            held -> held.map(HeldLock::lost).orElse(CompletableFuture.completedFuture(null)))
        .whenComplete((lost, failure) ->
            calls.cluster().threads().after(Duration.ofSeconds(1), this::announce));
  }

  /** Frees that lock. The future completes when the nodes know it. */
  synchronized CompletableFuture<Void> withdraw() {
    isOver = true;
    attempt.cancel(false);
    return attempt.thenCompose(
        held -> held.map(HeldLock::release).orElse(CompletableFuture.completedFuture(null)));
  }

  /** Finds out whether an instance with newer code runs. */
  CompletableFuture<Boolean> isNewerRunning() {
    return calls
        .run(() -> Call.of("GET", "/v1/locks?prefix=" + Text.escaped(prefix), "", Call.SERVICES))
        .thenApply(list ->
            Fields.of(list.body()).objects("locks").stream()
                .map(lock -> lock.text("name").substring(prefix.length()))
                .anyMatch(
                    version -> version.matches("[0-9]{1,10}") && Long.parseLong(version) > own));
  }
}
