package folkmoot.protocol.entity;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What one command has come to.
 *
 * @param next the record of the entity afterwards
 * @param scheduled the commands of the timers that it has set, by their names
 * @param status and {@code json} are its answer, as in a {@link Receipt}
 * @param error why it has failed; empty text if it has not
 */
@SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
public record Effects(
    StoredEntity next,
    SortedMap<String, Message> scheduled,
    List<Message> sent,
    List<Call> calls,
    List<StoredEvent> events,
    int status,
    byte[] json,
    String error,
    List<Remark> remarks) {
  /** Describes a command that is rejected or has failed. */
  public static Effects none(StoredEntity unchanged, int status, byte[] json, String error) {
    return new Effects(
        unchanged,
        new TreeMap<>(),
        List.of(),
        List.of(),
        List.of(),
        status,
        json,
        error,
        List.of());
  }

  /** Tells whether anything in it has a nonce. */
  public boolean hasRequests() {
    return !(scheduled.isEmpty() && sent.isEmpty() && calls.isEmpty() && events.isEmpty());
  }

  public Effects withNext(StoredEntity other) {
    return new Effects(other, scheduled, sent, calls, events, status, json, error, remarks);
  }

  /** Adds a message behind all others. */
  public Effects sending(Message last) {
    List<Message> all = new ArrayList<>(sent);
    all.add(last);
    return new Effects(next, scheduled, all, calls, events, status, json, error, remarks);
  }

  /** Gives a trace to all that it stores. A timer only links to it, or a trace might never end. */
  public Effects causedBy(Trace trace) {
    return with(Optional.of(trace));
  }

  public Effects withoutTrace() {
    return with(Optional.empty());
  }

  private Effects with(Optional<Trace> trace) {
    SortedMap<String, Message> timers = new TreeMap<>(scheduled);
    timers.replaceAll((name, timer) ->
        timer.with(EntityKeys.isDeadline(name) ? trace : trace.map(Trace::asLink)));
    return new Effects(
        next,
        timers,
        sent.stream().map(message -> message.with(trace)).toList(),
        calls.stream().map(call -> call.with(trace)).toList(),
        events,
        status,
        json,
        error,
        remarks);
  }

  public Effects remarking(List<Remark> more) {
    if (more.isEmpty()) return this;
    List<Remark> all = new ArrayList<>(remarks);
    all.addAll(more);
    return new Effects(next, scheduled, sent, calls, events, status, json, error, all);
  }
}
