package folkmoot.node.transport;

import static jdk.net.ExtendedSocketOptions.TCP_KEEPCOUNT;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPIDLE;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPINTERVAL;

import java.io.IOException;
import java.net.Socket;
import java.util.List;

/** Lets the operating system end an idle connection whose other end does not answer. */
final class KeepAlive {
  private KeepAlive() {}

  /**
   * @param seconds before the first probe, and between two
   * @param probes so many in a row must be lost
   */
  static void enable(Socket socket, int seconds, int probes) throws IOException {
    if (socket
        .supportedOptions()
        .containsAll(List.of(TCP_KEEPIDLE, TCP_KEEPINTERVAL, TCP_KEEPCOUNT))) {
      socket.setOption(TCP_KEEPIDLE, seconds);
      socket.setOption(TCP_KEEPINTERVAL, seconds);
      socket.setOption(TCP_KEEPCOUNT, probes);
    }
    socket.setKeepAlive(true);
  }
}
