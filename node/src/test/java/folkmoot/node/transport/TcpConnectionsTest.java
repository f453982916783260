package folkmoot.node.transport;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.io.Tcp;
import org.apache.pekko.io.TcpMessage;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Holds what {@link TcpConnections} assumes of Pekko's internals. */
class TcpConnectionsTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestKit handler = new TestKit(Adapter.toClassic(kit.system()));
  private final ActorRef manager = Tcp.get(kit.system()).manager();
  private final TcpConnections connections = new TcpConnections(kit.system());

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void onlyTheConnectionsToThePeerAreReset() throws IOException {
    try (ServerSocket peer = new ServerSocket(0, 1, LOOPBACK);
        ServerSocket other = new ServerSocket(0, 1, LOOPBACK)) {
      connect(peer);
      connect(other);
      try (Socket accepted = peer.accept()) {
        assertThat(connections.abandon(addressOf(peer))).isEqualTo(1);
        accepted.setSoTimeout((int) PATIENCE.toMillis());
        assertThatThrownBy(() -> accepted.getInputStream().read())
            .isInstanceOf(SocketException.class)
            .as("ProcessProbe tells a reset from a cut by this text")
            .hasMessage("Connection reset");
      }
    }
  }

  @Test
  void acceptedConnectionsStayAndAreCheckedByTheSystem() throws IOException {
    manager.tell(
        TcpMessage.bind(handler.getRef(), new InetSocketAddress(LOOPBACK, 0), 1), handler.getRef());
    InetSocketAddress own = handler.expectMsgClass(Tcp.Bound.class).localAddress();
    try (Socket peer = new Socket(LOOPBACK, own.getPort())) {
      register();
      peer.setKeepAlive(true);
      assumeTrue(
          PeerConnectionsTest.timerOf(peer.getLocalPort(), own.getPort())
              .startsWith(PeerConnectionsTest.KEEP_ALIVE_TIMER),
          "this kernel does not show the timers of sockets");
      assertThat(connections.abandon((InetSocketAddress) peer.getLocalSocketAddress())).isZero();
      assertThat(PeerConnectionsTest.timerOf(own.getPort(), peer.getLocalPort()))
          .startsWith(PeerConnectionsTest.KEEP_ALIVE_TIMER);
    }
  }

  private void connect(ServerSocket server) {
    manager.tell(TcpMessage.connect(addressOf(server)), handler.getRef());
    register();
  }

  private void register() {
    handler.expectMsgClass(Tcp.Connected.class);
    handler.getLastSender().tell(TcpMessage.register(handler.getRef()), handler.getRef());
  }

  private static InetSocketAddress addressOf(ServerSocket server) {
    return new InetSocketAddress(LOOPBACK, server.getLocalPort());
  }
}
