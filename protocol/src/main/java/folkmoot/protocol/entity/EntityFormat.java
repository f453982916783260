package folkmoot.protocol.entity;

import folkmoot.protocol.Format;

/**
 * Tells what releases below {@link Format#ASK_AND_INDEX}, {@link Format#ACTIVITIES} or {@link
 * Format#ENTITY_CONTROLS} cannot read. All else is stored as they store it.
 */
public final class EntityFormat {
  private EntityFormat() {}

  /** Returns the format that a command needs if it {@linkplain #isNeeded needs one}. */
  public static Format of(Effects effects) {
    if (hasControls(effects)) return Format.ENTITY_CONTROLS;
    for (Call call : effects.calls()) if (call.activity().isPresent()) return Format.ACTIVITIES;
    for (Message message : effects.sent()) if (isOfActivities(message)) return Format.ACTIVITIES;
    return Format.ASK_AND_INDEX;
  }

  private static boolean hasControls(Effects effects) {
    for (Call call : effects.calls()) if (hasControls(call)) return true;
    for (Message message : effects.sent()) if (hasControls(message)) return true;
    for (Message timer : effects.scheduled().values()) if (hasControls(timer)) return true;
    return effects.next().hasControls() || !effects.events().isEmpty();
  }

  private static boolean hasControls(Call call) {
    return call.name().isPresent() || hasControls(call.onFailure());
  }

  private static boolean hasControls(Message message) {
    return message.code().admitsOlder()
        || (message.attachment().orElse(null) instanceof Attachment.Question question
            && hasControls(question.onReply()));
  }

  private static boolean hasControls(String key, Object content) {
    if (content instanceof StoredEntity stored) return stored.hasControls();
    if (content instanceof Call call) return hasControls(call);
    if (content instanceof Due due) return hasControls(due.message());
    if (content instanceof IndexList list) return list.code().admitsOlder();
    return switch (KeyKind.of(key).orElseThrow()) {
      case SUSPENDED, CONSUMER, FEED, ERASURE, HISTORY_START -> true;
      case WATERMARK -> RelayRule.hasTime((byte[]) content);
      default -> EventKeys.ownerOf(key).isPresent();
    };
  }

  private static boolean isOfActivities(Message message) {
    Attachment attached = message.attachment().orElse(null);
    return attached instanceof Attachment.Awaited
        || attached instanceof Attachment.FailedActivity
        || (attached instanceof Attachment.Question question && question.hasDeadline())
        || (attached instanceof Attachment.Outcome outcome
            && outcome.form().equals(Attachment.Outcome.AS_STORED));
  }

  /** Tells whether a command stores anything of these formats. */
  public static boolean isNeeded(Input input, Effects effects) {
    boolean ofInput =
        input instanceof Asked asked
            ? asked.sorted().isPresent()
            : effects.status() == Receipt.FAILED && input.message().attachment().isPresent();
    return ofInput
        || hasControls(effects)
        || effects.next().isExtended()
        || effects.sent().stream().anyMatch(message -> message.attachment().isPresent())
        || effects.calls().stream().anyMatch(Call::hasDeadline);
  }

  /** Returns the level that a record of a backup needs, or 0. It must be well-formed. */
  public static int levelOf(String key, byte[] value) {
    Object content = EntityKeys.check(key, value);
    if (content instanceof StepList) return Format.RECORDED_MIGRATIONS.level();
    if (content instanceof StoredEvent event && event.code().admitsOlder())
      return Format.COMPATIBLE_EVENTS.level();
    if (hasSortedIndex(key, content)) return Format.SORTED_INDEXES.level();
    if (hasLife(content)) return Format.ENTITY_LIVES.level();
    if (hasControls(key, content)) return Format.ENTITY_CONTROLS.level();
    if ((content instanceof Call traced && traced.trace().isPresent())
        || (content instanceof Due any && any.message().trace().isPresent()))
      return Format.TRACES.level();
    boolean isOfActivities =
        (content instanceof Call call && call.activity().isPresent())
            || (content instanceof Due due && isOfActivities(due.message()))
            || (content instanceof StoredEntity stored
                && stored.timers().keySet().stream().anyMatch(EntityKeys::isDeadline));
    if (isOfActivities) return Format.ACTIVITIES.level();
    return isNeeded(key, content) ? Format.ASK_AND_INDEX.level() : 0;
  }

  private static boolean hasSortedIndex(String key, Object content) {
    if (content instanceof StoredEntity stored)
      return stored.indexValues().keySet().stream().anyMatch(IndexKeys::isSorted);
    return IndexKeys.isSortedEntry(key);
  }

  private static boolean hasLife(Object content) {
    if (content instanceof StoredEntity stored) return stored.life() != Life.NONE;
    if (content instanceof Call call) return call.onFailure().life().isPresent();
    return content instanceof Due due
        && due.message()
            .attached(Attachment.Question.class)
            .map(Attachment.Question::onFailure)
            .orElse(due.message())
            .life()
            .isPresent();
  }

  private static boolean isNeeded(String key, Object content) {
    if (content instanceof StoredEntity stored) return stored.isExtended();
    if (content instanceof Receipt receipt) return receipt.sorted().isPresent();
    if (content instanceof Call call) return call.hasDeadline();
    if (content instanceof Due due) return due.message().attachment().isPresent();
    return IndexKeys.isEntry(key) || IndexKeys.isProgress(key);
  }
}
