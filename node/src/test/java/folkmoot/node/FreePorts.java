package folkmoot.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.IntStream;

/**
 * Hands out ports that stay free while their node is down. Each JVM of tests takes a block of its
 * own, by listening on the first port of that block until it ends. All blocks, and their ports for
 * remoting, lie below the ports that Linux chooses itself.
 */
public final class FreePorts {
  /** By default, the port for remoting lies this far above the HTTP port. */
  public static final int REMOTE_OFFSET = 10_000;

  static final int FIRST = 15_000;
  static final int END = 22_500;
  static final int BLOCK = 300;

  private static final ServerSocket CLAIM = claimBlock();
  private static int next = 1;

  private FreePorts() {}

  static ServerSocket claimBlock() {
    for (int first = FIRST; first < END; first += BLOCK) {
      try {
        return new ServerSocket(first, 1, InetAddress.getLoopbackAddress());
      } catch (IOException taken) {
        // Another JVM has this block.
      }
    }
    throw new IllegalStateException(
        "all blocks of ports from " + FIRST + " to " + END + " are taken");
  }

  public static int next() {
    return row(1);
  }

  /** Returns the first of so many free ports in a row, whose ports for remoting are free, too. */
  public static synchronized int row(int count) {
    for (int tried = 0; tried < BLOCK; tried += count) {
      if (next + count > BLOCK) next = 1;
      int first = CLAIM.getLocalPort() + next;
      next += count;
      if (IntStream.range(first, first + count)
          .allMatch(port -> isFree(port) && isFree(port + REMOTE_OFFSET))) return first;
    }
    throw new IllegalStateException(
        "no " + count + " ports in a row are free from " + CLAIM.getLocalPort());
  }

  private static boolean isFree(int port) {
    try (ServerSocket probe = new ServerSocket(port)) {
      return probe.isBound();
    } catch (IOException taken) {
      return false;
    }
  }
}
