package folkmoot.node.store;

import folkmoot.node.store.StateStore.Change;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.once.SessionRule;
import folkmoot.protocol.once.Turn;
import folkmoot.protocol.store.StoreCommand.OpenSession;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The sessions of a group's gateways. They are in memory, and each that a batch has touched is
 * written once at its end, however many of its writes the batch has. Large results stay only in the
 * store between batches, since a node has many groups and an idle session keeps its last ones.
 */
final class Sessions {
  private final SessionRule rule;
  private final RecordStateStore store;
  private final TreeMap<Long, Session> open = new TreeMap<>();
  private final TreeSet<Long> unsaved = new TreeSet<>();

  Sessions(SessionRule rule, RecordStateStore store) {
    this.rule = rule;
    this.store = store;
    store.each(
        RecordLayout.SESSIONS,
        (key, stored) -> {
          Session session = Session.decode(stored);
          session.dropLargeResults(stored.value().length);
          open.put(RecordLayout.sessionNumber(key), session);
        });
  }

  /** Opens the session of this entry; expired ones go only now, at the same entry everywhere. */
  Outcome open(long index, OpenSession asked, long logTime) {
    for (Map.Entry<Long, Session> each : new TreeMap<>(open).entrySet()) {
      if (each.getValue().isExpired(logTime)) close(each.getKey());
    }
    int most = asked.owner().isEmpty() ? asked.keeping().most() : OpenSession.MOST_OF_AN_OWNER;
    makeRoom(asked.owner(), most);
    open.put(index, new Session(asked.keeping().millis(), asked.owner(), index, logTime));
    unsaved.add(index);
    return Outcome.nothing(index);
  }

  private void close(long number) {
    open.remove(number);
    unsaved.add(number);
  }

  /** Closes those that were silent longest, until one more is not too many. */
  private void makeRoom(Optional<String> opening, int most) {
    List<Long> longestSilentFirst =
        open.entrySet().stream()
            .filter(each -> rule.makesRoom(each.getValue().owner(), opening))
            .sorted(Comparator.comparingLong(each -> each.getValue().latestIndex()))
            .map(Map.Entry::getKey)
            .toList();
    int tooMany = Math.max(0, longestSilentFirst.size() + 1 - most);
    longestSilentFirst.subList(0, tooMany).forEach(this::close);
  }

  /** Applies a change if that was not done, and says what it came to then or now. */
  Outcome apply(Turn turn, Change entry, long logTime, Supplier<Outcome> change) {
    long index = entry.index();
    Session session = find(turn.session(), entry.clientId(), logTime);
    Outcome known = session == null ? null : session.result(turn.sequence());
    long lowest = session == null ? 0 : session.lowest();
    SessionRule.Verdict verdict = rule.judge(session != null, lowest, known != null, turn);
    Outcome outcome =
        switch (verdict) {
          case APPLY -> change.get();
          case REPEAT -> rule.repeated(known, index);
          case FORGOTTEN -> Outcome.refused(Outcome.Kind.FORGOTTEN, index);
          case NO_SESSION -> Outcome.refused(Outcome.Kind.NO_SESSION, index);
        };
    if (session == null || verdict == SessionRule.Verdict.FORGOTTEN) return outcome;
    if (verdict == SessionRule.Verdict.APPLY && !outcome.kind().mayBeTriedAgain())
      session.answered(turn.sequence(), outcome);
    session.heard(turn.lowest(), index, logTime);
    session.forgetBelow(rule.neededFrom(session.lowest()));
    unsaved.add(turn.session());
    return outcome;
  }

  /** The session of this number, null if it is not known to this client. */
  private Session find(long number, String clientId, long logTime) {
    Session session = open.get(number);
    if (session == null || session.isExpired(logTime)) return null;
    if (!rule.takes(session.owner(), clientId)) return null;
    if (session.hasResults()) return session;
    Session whole =
        Session.decode(RecordLayout.versioned(store.value(RecordLayout.session(number))));
    open.put(number, whole);
    return whole;
  }

  void save(StateBatch into) {
    for (long number : unsaved) {
      Session session = open.get(number);
      if (session == null) {
        into.remove(RecordLayout.session(number));
      } else {
        byte[] record = session.encoded();
        into.set(RecordLayout.session(number), record);
        session.dropLargeResults(record.length);
      }
    }
    unsaved.clear();
  }
}
