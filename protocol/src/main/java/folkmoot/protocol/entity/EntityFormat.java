package folkmoot.protocol.entity;

import folkmoot.protocol.Format;

/**
 * Tells what releases below {@link Format#ASK_AND_INDEX} cannot read. All else is stored as they
 * store it.
 */
public final class EntityFormat {
  private EntityFormat() {}

  /** Tells whether a command stores anything of that level. */
  public static boolean isNeeded(Input input, Effects effects) {
    boolean ofInput =
        input instanceof Asked asked
            ? asked.sorted().isPresent()
            : effects.status() == Receipt.FAILED && input.message().attachment().isPresent();
    return ofInput
        || effects.next().isExtended()
        || effects.sent().stream().anyMatch(message -> message.attachment().isPresent())
        || effects.calls().stream().anyMatch(Call::hasDeadline);
  }

  /** Tells the same of a record of a backup. It must have passed {@link EntityKeys#check}. */
  public static boolean isNeeded(String key, byte[] value) {
    Object content = EntityKeys.check(key, value);
    if (content instanceof StoredEntity stored) return stored.isExtended();
    if (content instanceof Receipt receipt) return receipt.sorted().isPresent();
    if (content instanceof Call call) return call.hasDeadline();
    if (content instanceof Due due) return due.message().attachment().isPresent();
    return IndexKeys.isEntry(key) || IndexKeys.isProgress(key);
  }
}
