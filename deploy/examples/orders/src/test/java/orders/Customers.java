package orders;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Places orders at whichever instances run, until it is closed. */
final class Customers implements AutoCloseable {
  static final String ORDER = "{\"sku\":\"tea\",\"count\":1}";

  /** Between the rushes, an instance that starts needs its share of the cores. */
  private static final long PACE_NANOS = 600_000_000;

  /** Three are members, and the others spares. */
  private static final int INSTANCES = 5;

  private final Instances instances;
  private final Set<String> placed;
  private final List<CompletableFuture<Void>> buying = new ArrayList<>();
  private volatile boolean isOver;
  private volatile int endOfRush;

  Customers(Instances instances, String prefix, Set<String> placed) {
    this.instances = instances;
    this.placed = placed;
    for (String name : List.of("-ann-", "-bob-", "-eve-"))
      buying.add(
          CompletableFuture.runAsync(() -> buy(prefix + name), task -> new Thread(task).start()));
  }

  /** Repeats each order at the next instance until one has taken it. */
  private void buy(String prefix) {
    for (int number = 0, next = 0; !isOver; next = (next + 1) % INSTANCES) {
      boolean isTaken =
          instances.attempt(next, "PUT", "/orders/" + prefix + number, ORDER).isPresent();
      if (isTaken) placed.add(prefix + number++);
      if (isTaken ? placed.size() >= endOfRush : next == 0) LockSupport.parkNanos(PACE_NANOS);
    }
  }

  /** Begins a rush of orders, and returns in its middle. */
  void awaitMoreOrders() {
    int before = placed.size();
    endOfRush = before + 100;
    Instances.await("more orders", () -> placed.size() >= before + 30);
  }

  @Override
  public void close() {
    isOver = true;
    buying.forEach(CompletableFuture::join);
  }
}
