package folkmoot.embedded;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Stands between a client and a node on loopback, and loses answers. */
final class LossyProxy implements AutoCloseable {
  /** Says what becomes of a piece of a request or of an answer. */
  enum Fate {
    PASSES,
    CLOSES,
    VANISHES
  }

  volatile Supplier<Fate> requests = () -> Fate.PASSES;
  volatile Supplier<Fate> answers = () -> Fate.PASSES;

  private final ServerSocket listener = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

  LossyProxy(int nodePort) throws IOException {
    start(() -> {
      while (true) {
        Socket client = listener.accept();
        Socket node = new Socket(InetAddress.getLoopbackAddress(), nodePort);
        sockets.add(client);
        sockets.add(node);
        start(() -> pass(client, node, () -> requests.get()));
        start(() -> pass(node, client, () -> answers.get()));
      }
    });
  }

  String url() {
    return Nodes.url(listener.getLocalPort());
  }

  private static void pass(Socket from, Socket to, Supplier<Fate> fates) throws IOException {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      byte[] bytes = new byte[1 << 16];
      for (int count; (count = from.getInputStream().read(bytes)) > 0; ) {
        Fate fate = fates.get();
        if (fate == Fate.CLOSES) return;
        if (fate == Fate.PASSES) to.getOutputStream().write(bytes, 0, count);
      }
    }
  }

  private interface Loop {
    void run() throws IOException;
  }

  private static void start(Loop loop) {
    new Thread(
            () -> {
              try {
                loop.run();
              } catch (IOException closed) {
                // Each loop ends with its socket.
              }
            })
        .start();
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : sockets) socket.close();
  }
}
