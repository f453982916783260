package folkmoot.node.entity;

import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.Turn;

/** Lets the test kit see what the hosts do. It is called on the threads of the handlers. */
public interface EntityObserver {
  EntityObserver NONE = new EntityObserver() {};

  default void ran(EntityCode<?, ?, ?> code, EntityCode.Invocation invocation, Effects effects) {}

  /** Returns the transaction that is sent for a turn. It may have further steps at its end. */
  default Transaction proposed(String group, Turn turn) {
    return turn.transaction();
  }
}
