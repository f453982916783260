package folkmoot.node.crdt;

import com.typesafe.config.Config;
import folkmoot.node.faults.BlockedPeers;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MailboxType;
import org.apache.pekko.dispatch.MessageQueue;
import org.apache.pekko.dispatch.ProducesMessageQueue;
import org.apache.pekko.dispatch.UnboundedMailbox;
import scala.Option;

/**
 * The mailbox of the replicator. It passes the digests and gossip of other nodes to the {@link
 * GossipPacer} beside the replicator, and drops what comes from {@link BlockedPeers}.
 */
public final class ReplicatorMailbox
    implements MailboxType, ProducesMessageQueue<UnboundedMailbox.MessageQueue> {
  /** Its name in reference.conf. */
  static final String ID = "pekko.actor.mailbox.folkmoot-replicator";

  /** Pekko calls this. */
  public ReplicatorMailbox(ActorSystem.Settings settings, Config config) {}

  @Override
  public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
    return new Diverting(
        BlockedPeers.of(Adapter.toTyped(system.get())),
        system.get().actorSelection(owner.get().path().parent().child(GossipPacer.NAME)));
  }

  private static final class Diverting extends UnboundedMailbox.MessageQueue {
    private static final long serialVersionUID = 1;

    private final transient BlockedPeers blockedPeers;
    private final transient ActorSelection pacer;

    Diverting(BlockedPeers blockedPeers, ActorSelection pacer) {
      this.blockedPeers = blockedPeers;
      this.pacer = pacer;
    }

    @Override
    public void enqueue(ActorRef receiver, Envelope envelope) {
      Address from = envelope.sender().path().address();
      if (blockedPeers.isTo(from)) return;
      if (from.hasGlobalScope() && GossipPacer.paces(envelope.message()))
        pacer.tell(envelope.message(), envelope.sender());
      else super.enqueue(receiver, envelope);
    }
  }
}
