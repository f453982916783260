package folkmoot.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.time.Clock;
import folkmoot.node.transport.ProcessMonitor.PeerDown;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The peer is a server socket of this test. */
class PeerConnectionsTest {
  private final ActorTestKit kit = ActorTestKit.create();
  private final TestProbe<PeerDown> reports = kit.createTestProbe(PeerDown.class);
  private final ActorRef<ProcessMonitor.Command> connections =
      kit.spawn(ProcessMonitor.create(reports.getRef(), Duration.ofMillis(50), Clock.system()));

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void aPeerWhosePortIsClosedTooIsDown() throws IOException {
    acceptAndEnd(0, () -> reports.expectNoMessage(Duration.ofMillis(100)));
    reports.expectMessage(new PeerDown("node-2"));
  }

  @Test
  void anIdleConnectionThatWasOnlyDroppedIsOpenedAgain() throws IOException {
    try (ServerSocket peer = listen(0)) {
      watch(peer.getLocalPort());
      peer.accept().close();
      try (Socket again = peer.accept()) {
        assertThat(again.isConnected()).isTrue();
        reports.expectNoMessage(Duration.ofMillis(100));
      }
    }
  }

  @Test
  void aPeerIsReportedOnceForEachOfItsStarts() throws IOException {
    int port = acceptAndEnd(0, () -> {});
    reports.expectMessage(new PeerDown("node-2"));
    reports.expectNoMessage(Duration.ofMillis(200));
    acceptAndEnd(port, () -> {});
    reports.expectMessage(new PeerDown("node-2"));
  }

  @Test
  void aPeerThatNeverListenedIsNotReported() throws IOException {
    int port;
    try (ServerSocket closed = listen(0)) {
      port = closed.getLocalPort();
    }
    watch(port);
    reports.expectNoMessage(Duration.ofMillis(300));
  }

  /** The system closes the sockets of a process one after the other. */
  @Test
  void aPeerWhosePortClosesLastIsDown() throws IOException {
    try (ServerSocket peer = listen(0)) {
      watch(peer.getLocalPort());
      peer.accept().close();
    }
    reports.expectMessage(new PeerDown("node-2"));
  }

  @Test
  void theConnectionEndsWhenThePeerIsForgottenOrTheMonitorStops() throws IOException {
    try (ServerSocket peer = listen(0)) {
      watch(peer.getLocalPort());
      endsAfter(peer, () -> connections.tell(new ProcessMonitor.Forget("node-2")));
      watch(peer.getLocalPort());
      endsAfter(peer, () -> kit.stop(connections));
    }
    reports.expectNoMessage(Duration.ofMillis(100));
  }

  private static void endsAfter(ServerSocket peer, Runnable cause) throws IOException {
    try (Socket connection = peer.accept()) {
      connection.setSoTimeout(10_000);
      cause.run();
      assertThat(connection.getInputStream().read()).isEqualTo(-1);
    }
  }

  /** Closes first the port and then the connection, as the end of a process does. */
  private int acceptAndEnd(int port, Runnable meanwhile) throws IOException {
    Socket connection;
    int used;
    try (ServerSocket peer = listen(port)) {
      used = peer.getLocalPort();
      watch(used);
      connection = peer.accept();
      meanwhile.run();
    }
    connection.close();
    return used;
  }

  private void watch(int port) {
    connections.tell(new ProcessMonitor.Watch("node-2", "127.0.0.1:" + port));
  }

  private static ServerSocket listen(int port) throws IOException {
    ServerSocket socket = new ServerSocket(port, 10, InetAddress.getByName("127.0.0.1"));
    socket.setSoTimeout(10_000);
    return socket;
  }
}
