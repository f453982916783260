package folkmoot.node.entity;

import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.StoredEntity;
import java.util.Set;

/** What a handler was given, and what it has come to. */
record HandlerRun(EntityCode.Invocation invocation, Effects effects) {
  /** Tells whether another run of the same command would begin as this one did. */
  boolean beganWith(StoredEntity stored, Set<String> indexes) {
    return invocation.stored().isSameAs(stored) && invocation.indexes().equals(indexes);
  }
}
