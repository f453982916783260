package folkmoot.pekko;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;

/** Passes connections on to a node until it is cut. */
final class Link {
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();

  Link(int target) throws IOException {
    inThread(() -> {
      while (true) {
        Socket client = server.accept();
        Socket node = new Socket(InetAddress.getLoopbackAddress(), target);
        sockets.addAll(List.of(client, node));
        if (server.isClosed()) cut();
        inThread(() -> pass(client, node));
        inThread(() -> pass(node, client));
      }
    });
  }

  private static Void pass(Socket from, Socket to) throws IOException {
    try (to) {
      to.setTcpNoDelay(true);
      from.getInputStream().transferTo(to.getOutputStream());
    }
    return null;
  }

  private static void inThread(Callable<?> untilCut) {
    new Thread(new FutureTask<>(untilCut)).start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getLocalPort();
  }

  void cut() throws IOException {
    server.close();
    for (Socket socket : sockets) socket.close();
  }
}
