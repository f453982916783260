package folkmoot.node.entity;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.entity.CodeVersion;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.TurnBuilder;
import folkmoot.workflow.RunInfo;
import folkmoot.workflow.run.Run;
import folkmoot.workflow.run.RunCommand;
import folkmoot.workflow.run.RunValues;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds the stuck runs of a workflow type in one partition. It reports them, and wakes each once
 * after this node has become their host, since its code may be mended.
 */
final class StuckRuns implements Cleanup.Job {
  /**
   * Describes the stuck runs of a partition.
   *
   * @param count at most {@link #MOST_COUNTED}
   * @param first the id of one
   */
  record Found(int count, String first) {}

  static final int MOST_COUNTED = 100;

  private static final int PAGE_BYTES = 64 << 10;

  /** Each version of the code can take it. */
  private static final CodeVersion ANY_CODE = CodeVersion.of(1);

  private final Cleanup cleanup;
  private final String type;
  private final String prefix;

  /** The entry of the last run that was woken. */
  private Optional<String> woken = Optional.empty();

  private boolean hasWokenAll;

  StuckRuns(Cleanup cleanup) {
    this.cleanup = cleanup;
    this.type = cleanup.subject.type();
    this.prefix = IndexKeys.entries(type, Run.PHASE_INDEX, Run.indexValue(RunInfo.Phase.STUCK));
  }

  @Override
  public void begin(boolean isFresh) {
    cleanup.scan(page(Optional.empty()), false, this::report);
    if (!hasWokenAll) wakeNext();
  }

  @Override
  public void reset() {
    woken = Optional.empty();
    hasWokenAll = false;
    if (cleanup.node.stuckRuns().remove(cleanup.subject) != null) cleanup.updateMeters();
  }

  private ScanRange page(Optional<String> after) {
    return new ScanRange(prefix, after, MOST_COUNTED, PAGE_BYTES);
  }

  private String idOf(ScanRange.Item entry) {
    return entry.key().substring(prefix.length());
  }

  private void report(ClientReply.Page stuck) {
    Found found =
        stuck.items().isEmpty()
            ? null
            : new Found(stuck.items().size(), idOf(stuck.items().getFirst()));
    Found before =
        found == null
            ? cleanup.node.stuckRuns().remove(cleanup.subject)
            : cleanup.node.stuckRuns().put(cleanup.subject, found);
    if (!Objects.equals(found, before)) cleanup.updateMeters();
  }

  private void wakeNext() {
    cleanup.scan(
        page(woken),
        true,
        stuck ->
            cleanup.write(
                List.of(),
                stuck.items().stream().map(this::wake).toList(),
                List.of(),
                () -> {
                  hasWokenAll = !stuck.more();
                  if (hasWokenAll) return;
                  woken = Optional.of(stuck.items().getLast().key());
                  wakeNext();
                }));
  }

  private Transaction.Step wake(ScanRange.Item entry) {
    Message wake =
        new Message(
            cleanup.node.random().nextLong(),
            new EntityId(type, idOf(entry)),
            ANY_CODE,
            RunCommand.Wake.class.getSimpleName(),
            RunValues.plain(new RunCommand.Wake()).bytes());
    return TurnBuilder.append(EntityKeys.inbox(type), wake.encode());
  }
}
