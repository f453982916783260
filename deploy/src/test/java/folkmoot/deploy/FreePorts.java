package folkmoot.deploy;

import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.Ports;
import java.util.stream.IntStream;

/**
 * Hands out ports for the nodes of tests, with those of remoting above them. JVMs of tests that run
 * at the same time have ranges of their own, which end below the ports that Linux chooses itself:
 *
 * <ul>
 *   <li>15000 to 18599: the four forks of Failsafe
 *   <li>18600 to 22199: the four forks of Surefire in this module
 *   <li>22200 to 22599: the four forks of Surefire in the module {@code pekko}
 *   <li>23000 to 24999: the four forks of Surefire in the module {@code node}
 *   <li>25000 to 32199: remoting, for the first two
 * </ul>
 */
public final class FreePorts {
  static final int FORKS = 4;
  static final int PORTS_OF_A_FORK = 900;

  /** Only Failsafe names the launcher. */
  private static final int FIRST =
      first(System.getProperty("moot.launcher") != null, Integer.getInteger("test.fork", 1));

  /** Two builds on one machine share the range, but seldom begin at the same place in it. */
  private static int next = (int) (ProcessHandle.current().pid() * 10 % PORTS_OF_A_FORK);

  private FreePorts() {}

  static int first(boolean isFailsafe, int fork) {
    if (fork < 1 || fork > FORKS)
      throw new IllegalArgumentException("test.fork is " + fork + ", but must be 1 to " + FORKS);
    return (isFailsafe ? 15_000 : 18_600) + (fork - 1) * PORTS_OF_A_FORK;
  }

  /** The first of so many in a row. */
  public static synchronized int row(int count) {
    for (int tried = 0; tried < PORTS_OF_A_FORK; tried += count) {
      if (next + count > PORTS_OF_A_FORK) next = 0;
      int first = FIRST + next;
      next += count;
      if (IntStream.range(first, first + count)
          .allMatch(port -> Ports.free(port) && Ports.free(port + Cluster.REMOTE_OFFSET)))
        return first;
    }
    throw new IllegalStateException("no " + count + " ports in a row are free from " + FIRST);
  }
}
