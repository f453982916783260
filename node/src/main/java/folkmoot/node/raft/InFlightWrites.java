package folkmoot.node.raft;

import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Mark;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.RepetitionRule;
import folkmoot.protocol.once.Turn;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The writes that a leader has taken and not yet answered, by what a repetition of them is known
 * by. Never iterated: the order of hashes is nobody's.
 */
final class InFlightWrites {
  private final RepetitionRule rule;
  private final Map<Turn.Place, Waiters> places = new HashMap<>();
  private final Map<Digest, Waiters> keys = new HashMap<>();

  InFlightWrites(RepetitionRule rule) {
    this.rule = rule;
  }

  void begins(Waiters waiters) {
    Mark mark = waiters.mark();
    mark.turn().ifPresent(turn -> places.put(rule.place(turn), waiters));
    mark.key().ifPresent(key -> keys.putIfAbsent(key.name(), waiters));
  }

  /** It is answered, or nobody waits for it any more. */
  void ends(Waiters waiters) {
    Mark mark = waiters.mark();
    mark.turn().ifPresent(turn -> places.remove(rule.place(turn), waiters));
    mark.key().ifPresent(key -> keys.remove(key.name(), waiters));
  }

  /** Another attempt at the same write. */
  Optional<Waiters> sameWrite(Mark mark) {
    return mark.turn().map(turn -> places.get(rule.place(turn)));
  }

  /** Another request with the same idempotency key and stamp, which asks the same. */
  Optional<Waiters> sameRequest(Mark mark) {
    return mark.key()
        .map(key -> keys.get(key.name()))
        .filter(waiters -> stampOf(waiters.mark()).equals(stampOf(mark)))
        .filter(waiters -> rule.isSame(requestOf(waiters), mark.key().orElseThrow().request()));
  }

  private static Optional<Long> stampOf(Mark mark) {
    return mark.key().flatMap(IdempotencyKey::stamp);
  }

  private static Digest requestOf(Waiters waiters) {
    return waiters.mark().key().map(IdempotencyKey::request).orElseThrow();
  }

  void clear() {
    places.clear();
    keys.clear();
  }
}
