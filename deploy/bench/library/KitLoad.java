import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.testkit.EntityCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Scanner;

/** Does the work of {@code survey} in the test kit. It takes the orders of OperationLoad. */
@SuppressWarnings("DefaultPackage")
public final class KitLoad {
  private static final int ENTITIES = 30;

  /** Adds one. A daily one comes again after a day. */
  public record Add(boolean isDaily) {}

  private static final EntityType<Add, Long, Long> TYPE =
      EntityType.of("counter", Add.class, Long.class, Long.class, 0L, KitLoad::handle);

  private KitLoad() {}

  private static Effect<Long, Long> handle(EntityContext<Add> context, Long count, Add add) {
    if (add.isDaily()) context.schedule("next", Duration.ofDays(1), add);
    return Effect.persist(count + 1, count + 1);
  }

  public static void main(String[] none) {
    for (Scanner orders = new Scanner(System.in, StandardCharsets.US_ASCII); orders.hasNext(); ) {
      String verb = orders.next();
      orders.next();
      orders.next();
      run(verb.equals("timers"), orders.nextInt());
      System.out.println("BENCH 0");
    }
  }

  private static void run(boolean isDaily, int units) {
    try (EntityCluster cluster = EntityCluster.of(3).seed(1).types(TYPE).start()) {
      for (int id = 0; id < (isDaily ? ENTITIES : units); id++)
        cluster.await(cluster.entity(TYPE, Integer.toString(id)).ask(new Add(isDaily)));
      if (isDaily) cluster.skip(Duration.ofDays(units / ENTITIES));
    }
  }
}
