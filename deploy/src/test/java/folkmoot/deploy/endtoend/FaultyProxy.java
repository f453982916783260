package folkmoot.deploy.endtoend;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/** Passes TCP connections on to a node, until it is told to fail in some way. */
final class FaultyProxy implements AutoCloseable {
  enum Failure {
    REFUSES(false),
    CLOSES_NEW_CONNECTIONS(false),
    IGNORES_NEW_CONNECTIONS(false),
    RESETS_AT_THE_REQUEST(true),
    CLOSES_AT_THE_ANSWER(true),
    CUTS_THE_ANSWER(true),
    SWALLOWS_THE_ANSWER(true);

    final boolean takesTheRequest;

    Failure(boolean takesTheRequest) {
      this.takesTheRequest = takesTheRequest;
    }
  }

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final Map<Socket, Thread> readersOfClients = new ConcurrentHashMap<>();
  private final Thread acceptor;
  private volatile Failure failure;
  private final AtomicBoolean losesAnswer = new AtomicBoolean();

  FaultyProxy(int nodePort) throws IOException {
    acceptor =
        start(() -> {
          while (true) accept(nodePort);
        });
  }

  int port() {
    return listener.getLocalPort();
  }

  void fail(Failure how) throws IOException, InterruptedException {
    failure = how;
    if (how.takesTheRequest) return;
    if (how == Failure.REFUSES) {
      listener.close();
      acceptor.join();
    }
    for (var client : readersOfClients.entrySet()) {
      if (!client.getKey().isClosed()) client.getKey().shutdownOutput();
      // Some clients close an idle connection in the background, others only when they need it.
      client.getValue().join(500);
    }
  }

  /** Closes the connection in place of the next answer, and then goes on as before. */
  void loseNextAnswer() {
    losesAnswer.set(true);
  }

  private void accept(int nodePort) throws IOException {
    Socket client = listener.accept();
    sockets.add(client);
    if (failure == Failure.CLOSES_NEW_CONNECTIONS) client.close();
    if (failure != null) return;
    Socket node = new Socket(InetAddress.getLoopbackAddress(), nodePort);
    sockets.add(node);
    readersOfClients.put(client, start(() -> passRequests(client, node)));
    start(() -> passAnswers(node, client));
  }

  private void passRequests(Socket client, Socket node) throws IOException {
    byte[] bytes = new byte[1 << 16];
    for (int count; (count = client.getInputStream().read(bytes)) > 0; ) {
      if (failure == Failure.RESETS_AT_THE_REQUEST) {
        client.setSoLinger(true, 0);
        client.close();
      } else if (failure == null || failure.takesTheRequest)
        node.getOutputStream().write(bytes, 0, count);
    }
  }

  private void passAnswers(Socket node, Socket client) throws IOException {
    byte[] bytes = new byte[1 << 16];
    for (int count; (count = node.getInputStream().read(bytes)) > 0; ) {
      if (losesAnswer.getAndSet(false)) client.close();
      else if (failure == null) client.getOutputStream().write(bytes, 0, count);
      if (failure == Failure.CUTS_THE_ANSWER) client.getOutputStream().write(bytes, 0, count - 1);
      if (failure == Failure.CUTS_THE_ANSWER || failure == Failure.CLOSES_AT_THE_ANSWER)
        client.close();
    }
  }

  private interface Loop {
    void run() throws IOException;
  }

  private static Thread start(Loop loop) {
    Thread thread =
        new Thread(() -> {
          try {
            loop.run();
          } catch (IOException closed) {
            // Each loop ends with its socket.
          }
        });
    thread.start();
    return thread;
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : sockets) socket.close();
  }
}
