package folkmoot.node.transport;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import folkmoot.node.FreePorts;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.ProcessMonitor.PeerDown;
import folkmoot.protocol.metrics.Meters;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The peer is a server socket of this test. */
class PeerConnectionsTest {
  static final String KEEP_ALIVE_TIMER = "02";

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestProbe<PeerDown> reports = kit.createTestProbe(PeerDown.class);
  private final ActorRef<ProcessMonitor.Command> connections =
      kit.spawn(
          ProcessMonitor.create(
              reports.getRef(),
              kit.system().ignoreRef(),
              Duration.ofMillis(50),
              Clock.system(),
              Meters.NONE));

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void aPeerWhosePortIsClosedTooIsDown() throws IOException {
    acceptAndEnd(FreePorts.next(), () -> reports.expectNoMessage(Duration.ofMillis(100)));
    reports.expectMessage(new PeerDown("node-2"));
  }

  @Test
  void anIdleConnectionThatWasOnlyDroppedIsOpenedAgain() throws IOException {
    try (ServerSocket peer = listen(FreePorts.next())) {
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
    int port = acceptAndEnd(FreePorts.next(), () -> {});
    reports.expectMessage(new PeerDown("node-2"));
    reports.expectNoMessage(Duration.ofMillis(200));
    acceptAndEnd(port, () -> {});
    reports.expectMessage(new PeerDown("node-2"));
  }

  @Test
  void aPeerThatNeverListenedIsNotReported() throws IOException {
    watch(FreePorts.next());
    reports.expectNoMessage(Duration.ofMillis(300));
  }

  /** The system closes the sockets of a process one after the other. */
  @Test
  void aPeerWhosePortClosesLastIsDown() throws IOException {
    try (ServerSocket peer = listen(FreePorts.next())) {
      watch(peer.getLocalPort());
      peer.accept().close();
    }
    reports.expectMessage(new PeerDown("node-2"));
  }

  /** Linux may drop a connection without a reset if the port closes during its handshake. */
  @Test
  void aPeerIsDownAlthoughTheConnectionThatWasOpenedAgainNeverEnds() throws IOException {
    Socket silent;
    try (ServerSocket peer = listen(FreePorts.next())) {
      watch(peer.getLocalPort());
      peer.accept().close();
      silent = peer.accept();
    }
    try (silent) {
      reports.expectMessage(new PeerDown("node-2"));
    }
  }

  @Test
  void theConnectionEndsWhenThePeerIsForgottenOrTheMonitorStops() throws IOException {
    try (ServerSocket peer = listen(FreePorts.next())) {
      watch(peer.getLocalPort());
      endsAfter(peer, () -> connections.tell(new ProcessMonitor.Forget("node-2")));
      watch(peer.getLocalPort());
      endsAfter(peer, () -> kit.stop(connections));
    }
    reports.expectNoMessage(Duration.ofMillis(100));
  }

  /** Else the probe would wait for ever on a connection that a restarted host has forgotten. */
  @Test
  void theSystemChecksTheIdleConnectionWithinASecond() throws IOException {
    try (ServerSocket peer = listen(FreePorts.next())) {
      watch(peer.getLocalPort());
      try (Socket connection = peer.accept()) {
        connection.setKeepAlive(true);
        assumeTrue(
            timerOf(connection.getLocalPort(), connection.getPort()).startsWith(KEEP_ALIVE_TIMER),
            "this kernel does not show the timers of sockets");
        String[] timer = timerOf(connection.getPort(), connection.getLocalPort()).split(":");
        assertThat(timer[0]).isEqualTo(KEEP_ALIVE_TIMER);
        assertThat(Long.parseLong(timer[1], 16)).as("hundredths of a second").isLessThan(110);
      }
    }
  }

  /** Returns the field {@code tr:tm->when} of the kernel's table of sockets; see proc(5). */
  static String timerOf(int localPort, int remotePort) throws IOException {
    String local = String.format(Locale.ROOT, ":%04X", localPort);
    String remote = String.format(Locale.ROOT, ":%04X", remotePort);
    // A line can be missed if other sockets close while the table is read.
    for (int attempt = 0; attempt < 10; attempt++) {
      for (Path table : List.of(Path.of("/proc/net/tcp6"), Path.of("/proc/net/tcp"))) {
        if (!Files.exists(table)) continue;
        for (String line : Files.readAllLines(table)) {
          String[] fields = line.trim().split(" +");
          if (fields[1].endsWith(local) && fields[2].endsWith(remote)) return fields[5];
        }
      }
    }
    return "not listed";
  }

  private static void endsAfter(ServerSocket peer, Runnable cause) throws IOException {
    try (Socket connection = peer.accept()) {
      connection.setSoTimeout((int) PATIENCE.toMillis());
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
    socket.setSoTimeout((int) PATIENCE.toMillis());
    return socket;
  }
}
