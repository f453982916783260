package folkmoot.node;

import java.io.IOException;
import java.net.ServerSocket;

/**
 * Hands out ports that stay free while their node is down: Linux gives none of them to another
 * socket, and each of the four forks of Surefire has a range of its own. The class of the same name
 * in the module {@code deploy} lists all ranges.
 */
public final class FreePorts {
  private static final int PORTS_OF_A_FORK = 500;
  private static final int FIRST =
      23_000 + (Integer.getInteger("test.fork", 1) - 1) % 4 * PORTS_OF_A_FORK;

  /** Two builds on one machine share the range, but seldom begin at the same place in it. */
  private static long turn = ProcessHandle.current().pid() * 10;

  private FreePorts() {}

  public static synchronized int next() {
    for (int tried = 0; tried < PORTS_OF_A_FORK; tried++) {
      int port = FIRST + (int) (turn++ % PORTS_OF_A_FORK);
      if (isFree(port)) return port;
    }
    throw new IllegalStateException("no port is free from " + FIRST);
  }

  private static boolean isFree(int port) {
    try (ServerSocket probe = new ServerSocket(port)) {
      return probe.isBound();
    } catch (IOException taken) {
      return false;
    }
  }
}
