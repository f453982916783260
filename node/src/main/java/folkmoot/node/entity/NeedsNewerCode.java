package folkmoot.node.entity;

import folkmoot.entity.EntityType;

/** Says that a command must wait, because this code would lose what newer code has written. */
final class NeedsNewerCode extends RuntimeException {
  private static final long serialVersionUID = 1L;

  NeedsNewerCode(EntityType<?, ?, ?> type, String what, int version, String cause) {
    super(
        "the " + what + " needs version " + version + " of " + type.name() + ": " + cause,
        null,
        false,
        false);
  }
}
