package folkmoot.deploy;

import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.Ports;
import java.util.concurrent.atomic.AtomicInteger;

/** Ports for nodes of tests, with those of remoting above them. */
public final class FreePorts {
  /** Above the default ports of a cluster: 4001, and 14001 for remoting. */
  private static final int FIRST = 15_000;

  private static final int PORTS_OF_A_PROCESS = 4_000;

  /** Test processes that run at the same time have ranges of their own. */
  private static final AtomicInteger NEXT =
      new AtomicInteger(
          FIRST
              + (Integer.getInteger("test.fork", 1) - 1) % 2 * PORTS_OF_A_PROCESS
              + (int) (ProcessHandle.current().pid() % 300) * 10);

  private FreePorts() {}

  /** The first of so many in a row. */
  public static int row(int count) {
    while (true) {
      int first = NEXT.getAndAdd(count);
      boolean free = true;
      for (int port = first; port < first + count; port++) {
        free &= Ports.free(port) && Ports.free(port + Cluster.REMOTE_OFFSET);
      }
      if (free) return first;
    }
  }
}
