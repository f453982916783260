package folkmoot.protocol.entity;

import java.util.Set;

/** Decides which work is kept for an operator. The simulation breaks each of these decisions. */
public interface ParkingRule {
  ParkingRule STANDARD = new ParkingRule() {};

  /** Tells whether the sender of a command learns of its rejection. Otherwise it is parked. */
  default boolean isHeard(Message rejected) {
    return rejected.version() == Message.FROM_CLIENT
        || rejected.attached(Attachment.Question.class).isPresent();
  }

  /** Tells whether an answer is for an entity that was deleted since. Then it is parked. */
  default boolean missesItsEntity(Message answer, StoredEntity stored) {
    return !stored.isErased() && Lives.isOfEarlierLife(answer, stored);
  }

  /** A parked answer would keep the data of an entity that was erased, so it is dropped instead. */
  default boolean mayFollowErasure(Message answer, StoredEntity stored) {
    return answer.life().filter(Life::outlastsErasure).isPresent()
        && missesItsEntity(answer, stored);
  }

  /** A record names each parked timer, so that its handler can still cancel or replace that. */
  default boolean namesParkedTimer(StoredEntity stored) {
    return true;
  }

  /** Tells whether an entity has too many parked commands. Those of others do not count. */
  default boolean isOverfull(long ofEntity, long ofPartition, int limit) {
    return ofEntity >= limit;
  }

  /** Tells whether the command of a client could add to the parked commands of such an entity. */
  default boolean refuses(Message command, Effects effects, Set<EntityId> overfull) {
    return overfull.contains(command.to())
        || effects.sent().stream().anyMatch(message -> overfull.contains(message.to()));
  }
}
