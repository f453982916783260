package folkmoot.deploy.load;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Up to which batch all are acknowledged, whatever the order in which they are. */
final class Watermark {
  /**
   * Has the last batch of each run of acknowledged ones, by the number of its first. A batch that
   * is under way ends each run, so there are few however long one takes.
   */
  private final TreeMap<Long, Batch> runs = new TreeMap<>();

  /** A batch is acknowledged. */
  synchronized void acknowledged(Batch batch) {
    Map.Entry<Long, Batch> before = runs.lowerEntry(batch.number());
    boolean continues = before != null && before.getValue().number() + 1 == batch.number();
    Batch last = Objects.requireNonNullElse(runs.remove(batch.number() + 1), batch);
    runs.put(continues ? before.getKey() : batch.number(), last);
  }

  /** The last batch of those; null before the first. */
  synchronized Batch last() {
    return runs.get(0L);
  }
}
