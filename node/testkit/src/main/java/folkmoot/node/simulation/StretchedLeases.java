package folkmoot.node.simulation;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.lock.LockRule;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Ends the leases of locks and waiters that began while a leader doubted its time. They are longer
 * by the error of the clock, which may be a week, and a seed cannot wait for that. All other leases
 * must end by themselves.
 */
final class StretchedLeases implements Workload {
  /** No user asks for such a lifetime. */
  private static final long STRETCHED_MILLIS = 30_000;

  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private final ServicesWorld world;

  StretchedLeases(ServicesWorld world) {
    this.world = world;
  }

  @Override
  public void start() {}

  @Override
  public void settle() {
    world.after(PATIENCE, this::endAll);
  }

  private void endAll() {
    world.after(PATIENCE, this::endAll);
    List<ScanRange.Item> leases = world.content(Keyspace.SERVICES, LockRule.key(""));
    if (leases.isEmpty()) return;
    Map<String, Long> lifetimes = new HashMap<>();
    for (ServicesWorld.Applied applied : world.applied(Keyspace.SERVICES))
      for (Step step : applied.transaction().steps(applied.succeeded())) {
        if (step instanceof Step.PutFor put) lifetimes.put(put.key(), put.ttlMillis());
        if (step instanceof Step.Extend extend) lifetimes.put(extend.key(), extend.ttlMillis());
      }
    List<Step> deletions =
        leases.stream()
            .filter(lease -> lifetimes.getOrDefault(lease.key(), 0L) > STRETCHED_MILLIS)
            .<Step>map(lease -> new Step.Delete(lease.key()))
            .toList();
    if (!deletions.isEmpty())
      world.write(Keyspace.SERVICES, new Transaction(List.of(), deletions, List.of(), 0), _ -> {});
  }
}
