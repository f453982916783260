package folkmoot.node.entity;

import folkmoot.protocol.Format;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.Asked;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.Input;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.entity.StepList;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.entity.Turn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Holds what all turns of one type share. Any thread may use it.
 *
 * @param jobStarts when the turns of single entities that are at a worker were given to it
 * @param turns is of this type alone, so the slow handlers of another type cannot stop it
 */
record HostParts(
    EntityNode node,
    EntityCode<?, ?, ?> code,
    Workers workers,
    EntityMeters meters,
    ActorRef<EntityPartitions.Command> partitions,
    Map<Mailbox.Address, Long> jobStarts,
    Room turns) {

  /** Returns the record in a value, unless it is damaged or needs newer code. */
  Optional<StoredEntity> readable(EntityStore.Value value) {
    if (value.version() == 0) return Optional.of(StoredEntity.NONE);
    return Stored.read(() -> StoredEntity.decode(value.bytes()))
        .filter(record -> record.code().compatibleWith() <= code.version());
  }

  /**
   * Tells whether a state is of older code, and the migrations of its partition are not read yet.
   */
  boolean lacksSteps(String group, StoredEntity stored) {
    return stored.hasState()
        && stored.version() < code.version()
        && !node.steps().containsKey(new EntityNode.TypeInGroup(group, code.name()));
  }

  /** A client that names no version may have the code of any node. */
  private EntityCode.ClientCode clientCode(Input input) {
    if (!(input instanceof Asked asked)) return EntityCode.ClientCode.SAME;
    int own = code.version();
    if (asked.caller().filter(client -> client.version() < own).isPresent())
      return EntityCode.ClientCode.OLDER;
    return asked
                .caller()
                .filter(client -> client.version() > own && client.compatibleWith() <= own)
                .isPresent()
            || node.hosts().hasCompatibleNewer(code.name(), own)
        ? EntityCode.ClientCode.COMPATIBLE_NEWER
        : EntityCode.ClientCode.SAME;
  }

  /** Runs one command on a worker. */
  HandlerRun run(
      String group,
      StoredEntity stored,
      Input input,
      long seed,
      Set<String> indexes,
      Optional<String> keyspaceOfNonces,
      Optional<String> earlierFailure) {
    EntityCode.Options options =
        new EntityCode.Options(
            node.setup().rules(),
            keyspaceOfNonces,
            clientCode(input),
            node.steps()
                .getOrDefault(new EntityNode.TypeInGroup(group, code.name()), StepList.NONE),
            node.has(Format.SAFE_DEFAULTS),
            earlierFailure);
    EntityCode.Invocation invocation =
        new EntityCode.Invocation(
            stored,
            input.message(),
            node.clock().wallMillis(),
            node.clock().doubtMillis(),
            seed,
            node.targets().names(),
            indexes,
            options);
    Effects effects = code.run(invocation);
    node.setup().observer().ran(code, invocation, effects);
    return new HandlerRun(invocation, effects);
  }

  /** Tells whether a command that has run must not be committed, since too much is parked. */
  boolean refuses(String group, Input input, Effects effects) {
    Set<EntityId> overfull = node.overfull().beside(group);
    return !overfull.isEmpty()
        && input instanceof Asked
        && !Repairs.isRepair(input.message().command())
        && node.setup().rules().parking().refuses(input.message(), effects, overfull);
  }

  /**
   * Wakes those who have work if a transaction was committed.
   *
   * @param results empty if that is not known
   */
  void announce(String group, List<Turn> turns, Transaction transaction, List<StepResult> results) {
    if (transaction.then().stream().anyMatch(Step.Append.class::isInstance))
      partitions.tell(new EntityPartitions.Appended(group, transaction, results));
    for (Turn turn : turns) announceEnds(group, turn);
    long firstDueMillis = Long.MAX_VALUE;
    for (Turn turn : turns)
      for (Turn.Taken taken : turn.taken())
        for (String timer : taken.effects().scheduled().keySet())
          firstDueMillis = Math.min(firstDueMillis, taken.effects().next().timers().get(timer));
    if (firstDueMillis != Long.MAX_VALUE)
      partitions.tell(new EntityPartitions.Scheduled(group, code.name(), firstDueMillis));
  }

  private void announceEnds(String group, Turn turn) {
    if (turn.after().isErased() && !turn.before().isErased())
      partitions.tell(new EntityPartitions.Erased(group, code.name()));
    for (StoredEntity.Answers activity : turn.before().activities().values())
      if (!turn.after().activities().containsValue(activity))
        partitions.tell(
            new EntityPartitions.NameFreed(group, code.name(), CallQueue.tagOf(activity)));
  }
}
