package folkmoot.node.entity;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.StepList;
import java.util.List;

/**
 * Adds the migrations of a type to the {@link StepList} of a partition that this node hosts. It
 * keeps nothing: what fails is done again at the next poll.
 */
record StepRecorder(EntityNode node, String group, EntityCode<?, ?, ?> code) {
  void poll() {
    if (code.version() > 1 && isHost()) read(false);
  }

  private boolean isHost() {
    return node.hosts().mayRun(group, code.name())
        && node.hosts().host(group, code.name()).filter(node.self()::equals).isPresent();
  }

  private String key() {
    return StepList.key(code.name());
  }

  private void read(boolean isFresh) {
    node.store()
        .read(
            group,
            List.of(key()),
            isFresh,
            reply -> reply.value().ifPresent(values -> onRead(values.get(0), isFresh)));
  }

  private void onRead(EntityStore.Value value, boolean isFresh) {
    StepList stored =
        node.learnSteps(new EntityNode.TypeInGroup(group, code.name()), value, isFresh);
    StepList all = stored.with(code.type().migrationVersions());
    if (all.equals(stored)) return;
    if (isFresh) write(all, value.version());
    else read(true);
  }

  private void write(StepList list, long version) {
    List<Comparison> unchanged =
        List.of(
            EntityKeys.notPaused(), Comparison.ofVersion(key(), Comparison.Relation.EQ, version));
    node.store()
        .write(
            group,
            new Transaction(unchanged, List.of(new Step.Put(key(), list.encode())), List.of(), 0),
            reply -> {});
  }
}
