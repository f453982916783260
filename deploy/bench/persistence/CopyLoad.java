import folkmoot.pekko.JournalCopier;
import folkmoot.pekko.JournalCopier.Plugins;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.ActorSystem;

/**
 * Copies the entities of one type from PostgreSQL to Folkmoot for each order, which is that type
 * and its number of events. The order "heap" tells of the last copy.
 */
@SuppressWarnings("DefaultPackage")
public final class CopyLoad {
  /** The copier reads each event of the source in three phases. */
  private static final int PHASES = 3;

  private static final int SAMPLES = 10;

  private final ActorSystem system = ActorSystem.create("copy");
  private final AtomicLong mostBytes = new AtomicLong();

  private CopyLoad() {}

  public static void main(String[] unused) {
    CopyLoad load = new CopyLoad();
    for (Scanner orders = new Scanner(System.in, StandardCharsets.US_ASCII); orders.hasNext(); ) {
      String type = orders.next();
      int events = orders.nextInt();
      System.out.println(
          "BENCH "
              + (type.equals("heap") ? load.mostBytes.get() : load.millisOfCopy(type, events)));
    }
    System.exit(0);
  }

  /** Also looks at the live heap, at ten points that are equally far apart. */
  private long millisOfCopy(String type, int events) {
    String url = system.settings().config().getString("jdbc-journal.slick.db.url");
    AtomicLong read = new AtomicLong();
    mostBytes.set(0);
    long began = System.nanoTime();
    JournalCopier.Progress compared =
        JournalCopier.of(system, new Plugins("jdbc-journal", "", ""), Plugins.FOLKMOOT)
            .ids(
                JournalCopier.sql(
                    () -> DriverManager.getConnection(url, "bench", ""),
                    "select distinct persistence_id from event_journal where persistence_id like '"
                        + type
                        + "|%'"))
            .tags(
                (id, event) -> {
                  if (read.incrementAndGet() % (PHASES * events / (SAMPLES + 1)) == 0) sampleHeap();
                  return Set.of("copied");
                })
            .onProgress(progress -> {})
            .run()
            .toCompletableFuture()
            .join();
    if (compared.events() != events) throw new IllegalStateException("copied: " + compared);
    return (System.nanoTime() - began) / 1_000_000;
  }

  private void sampleHeap() {
    System.gc();
    long live =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP)
            .mapToLong(pool -> pool.getCollectionUsage().getUsed())
            .sum();
    mostBytes.accumulateAndGet(live, Math::max);
  }
}
