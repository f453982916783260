package folkmoot.pekko;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;

/** Passes connections on to a node until it is cut, and may change the text of requests. */
final class Link {
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();

  Link(int target) throws IOException {
    this(target, text -> text);
  }

  Link(int target, UnaryOperator<String> change) throws IOException {
    inThread(() -> {
      while (true) {
        Socket client = server.accept();
        Socket node = new Socket(InetAddress.getLoopbackAddress(), target);
        sockets.addAll(List.of(client, node));
        if (server.isClosed()) cut();
        inThread(() -> pass(client, node, change));
        inThread(() -> pass(node, client, text -> text));
      }
    });
  }

  private static Void pass(Socket from, Socket to, UnaryOperator<String> change)
      throws IOException {
    try (to) {
      to.setTcpNoDelay(true);
      byte[] part = new byte[1 << 16];
      for (int length = from.getInputStream().read(part);
          length >= 0;
          length = from.getInputStream().read(part))
        to.getOutputStream()
            .write(change.apply(new String(part, 0, length, ISO_8859_1)).getBytes(ISO_8859_1));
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
