package folkmoot.protocol.entity;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tells an answer to a deleted entity from one to its successor with the same id.
 *
 * <p>For example, a cart of 5 is deleted during its charge, and a cart of 900 gets its id. The
 * answer has the {@link Life} of the first cart, and the record has none or another.
 */
public final class Lives {
  private Lives() {}

  private static Optional<Message> firstAnswer(Effects effects) {
    for (Call call : effects.calls())
      if (call.hasResultCommands()) return Optional.of(call.onFailure());
    for (Message message : effects.sent())
      if (message.attachment().orElse(null) instanceof Attachment.Question question)
        return Optional.of(question.onFailure());
    return Optional.empty();
  }

  /**
   * Notes the life in the requests of a command, and in its record. A new id is the nonce of the
   * first answer, so a replay after a restore gives the same one.
   */
  public static Effects noted(StoredEntity before, Effects effects) {
    Optional<Message> first = firstAnswer(effects);
    // Only an answer that belongs to a state needs a life.
    if (first.isEmpty() || !(before.hasState() || effects.next().hasState())) return effects;
    long id = before.life() != Life.NONE ? before.life() : first.get().nonce() | 1;
    // An erasure deletes the calls and the deadlines of its entity, but cannot reach a question.
    Optional<Life> life = Optional.of(new Life(id, false));
    SortedMap<String, Message> timers = new TreeMap<>(effects.scheduled());
    timers.replaceAll((name, timer) -> EntityKeys.isDeadline(name) ? timer.in(life) : timer);
    return new Effects(
        effects.next().hasState() ? effects.next().withLife(id) : effects.next(),
        timers,
        effects.sent().stream().map(message -> noted(message, id)).toList(),
        effects.calls().stream()
            .map(call -> call.hasResultCommands() ? call.in(life) : call)
            .toList(),
        effects.events(),
        effects.status(),
        effects.json(),
        effects.error(),
        effects.remarks());
  }

  private static Message noted(Message message, long id) {
    if (!(message.attachment().orElse(null) instanceof Attachment.Question question))
      return message;
    Optional<Life> life = Optional.of(new Life(id, !question.hasDeadline()));
    return message.with(
        new Attachment.Question(
            question.onReply().in(life), question.onFailure().in(life), question.hasDeadline()));
  }

  /** Tells whether a message answers a request of an entity that has been deleted since. */
  public static boolean isOfEarlierLife(Message message, StoredEntity stored) {
    return message.life().filter(life -> life.id() != stored.life()).isPresent();
  }
}
