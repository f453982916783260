package folkmoot.node.entity;

import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Reads the records of all turns that begin together in one request for each partition. No read
 * waits for a later one. Only the actor of the host may use it, and the answers come there.
 */
final class RecordReads {
  private record Read(String key, Consumer<EntityStore.Reply<List<EntityStore.Value>>> then) {}

  private final EntityNode node;
  private final Executor actor;
  private final Map<String, List<Read>> byGroup = new HashMap<>();

  RecordReads(EntityNode node, Executor actor) {
    this.node = node;
    this.actor = actor;
  }

  /** Reads a record, which may be old. */
  void read(Mailbox.Address address, Consumer<EntityStore.Reply<List<EntityStore.Value>>> then) {
    String group = address.group();
    // The host first takes the messages that it has already, since they may begin more turns.
    if (!byGroup.containsKey(group)) actor.execute(() -> send(group, byGroup.remove(group)));
    byGroup
        .computeIfAbsent(group, first -> new ArrayList<>())
        .add(new Read(EntityKeys.record(address.entity()), then));
  }

  /** PBFT cannot read many keys at once. A node without a copy asks the leader. */
  private void send(String group, List<Read> reads) {
    if (reads.size() < 2 || node.hosts().mayLie(group)) sendEach(group, reads);
    else
      node.store()
          .readMany(
              group,
              reads.stream().map(Read::key).toList(),
              EntityLimits.TURN_BYTES,
              !node.store().isMember(group),
              reply -> actor.execute(() -> onPage(group, reads, reply)));
  }

  /** Large records come page by page, so those that find no room are dropped before more come. */
  private void onPage(
      String group, List<Read> reads, EntityStore.Reply<List<EntityStore.Value>> reply) {
    List<EntityStore.Value> values = reply.value().orElse(List.of());
    for (int index = 0; index < values.size(); index++)
      reads
          .get(index)
          .then()
          .accept(new EntityStore.Reply<>(Optional.of(List.of(values.get(index))), reply.answer()));
    if (values.isEmpty()) sendEach(group, reads);
    else send(group, reads.subList(values.size(), reads.size()));
  }

  private void sendEach(String group, List<Read> reads) {
    for (Read read : reads)
      node.store()
          .readNearby(group, read.key(), reply -> actor.execute(() -> read.then().accept(reply)));
  }
}
