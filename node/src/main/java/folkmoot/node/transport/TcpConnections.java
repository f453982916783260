package folkmoot.node.transport;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import org.apache.pekko.actor.Actor;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.io.Tcp;
import org.apache.pekko.io.TcpConnection;
import org.apache.pekko.io.TcpIncomingConnection;
import org.apache.pekko.io.TcpMessage;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Gives up the TCP connections of remoting that a broken network has left behind.
 *
 * <p>TCP doubles its pause after each lost retransmission, up to two minutes, and waits it out
 * although the network works again. Java cannot set {@code TCP_USER_TIMEOUT}. So the connection is
 * aborted. Artery then connects again, as after any reset, and quarantines nobody.
 *
 * <p>Pekko has no API for this. This class alone reads its internals: the actors below its TCP
 * manager, and their sockets. {@code TcpConnectionsTest} fails if they change.
 */
final class TcpConnections {
  /** An accepted connection is closed if its other end does not answer for two minutes. */
  private static final int KEEP_ALIVE_SECONDS = 20;

  private static final int KEEP_ALIVE_PROBES = 5;

  private final ActorRef manager;

  TcpConnections(ActorSystem<?> system) {
    manager = Tcp.get(system).manager();
  }

  /**
   * Aborts the established connections to a peer, and lets the system check the accepted ones: the
   * peer aborts its own, too, and its resets are lost.
   *
   * @return the number of aborted connections
   */
  int abandon(InetSocketAddress peer) {
    return abandonBelow(manager, peer);
  }

  private static int abandonBelow(ActorRef parent, InetSocketAddress peer) {
    if (!(parent instanceof ActorRefWithCell ref)) return 0;
    Actor actor = ref.underlying() instanceof ActorCell cell ? cell.actor() : null;
    if (actor instanceof TcpConnection connection) return abandon(ref, connection, peer) ? 1 : 0;
    int aborted = 0;
    for (ActorRef child : CollectionConverters.asJava(ref.children()))
      aborted += abandonBelow(child, peer);
    return aborted;
  }

  private static boolean abandon(ActorRef ref, TcpConnection connection, InetSocketAddress peer) {
    SocketChannel channel = connection.channel();
    // The actor may still be in its constructor.
    if (channel == null || !channel.isConnected()) return false;
    try {
      if (connection instanceof TcpIncomingConnection) {
        KeepAlive.enable(channel.socket(), KEEP_ALIVE_SECONDS, KEEP_ALIVE_PROBES);
        return false;
      }
      if (!peer.equals(channel.getRemoteAddress())) return false;
    } catch (IOException closedMeanwhile) {
      return false;
    }
    ref.tell(TcpMessage.abort(), ActorRef.noSender());
    return true;
  }
}
