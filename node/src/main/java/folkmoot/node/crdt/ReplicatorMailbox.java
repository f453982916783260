package folkmoot.node.crdt;

import com.typesafe.config.Config;
import folkmoot.node.engine.Engine;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.ddata.Replicator$Internal$Read;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MailboxType;
import org.apache.pekko.dispatch.MessageQueue;
import scala.Option;

/**
 * The mailbox of the replicator. It passes the digests and gossip of other nodes to the {@link
 * GossipPacer} beside the replicator, and their reads to the store, which returns them when the
 * answer has room ({@link ReplicatorWindows}). All else goes into the mailbox that its setting
 * {@code queue} names, which fault injection replaces.
 */
public final class ReplicatorMailbox implements MailboxType {
  /** Its name in reference.conf. */
  static final String ID = "pekko.actor.mailbox.folkmoot-replicator";

  /** A read of another node, on its way to the store or back. */
  record HeldRead(Replicator$Internal$Read read, ActorRef sender) implements Engine.Command {}

  private final String queue;

  /** Pekko calls this. */
  public ReplicatorMailbox(ActorSystem.Settings settings, Config config) {
    this.queue = config.getString("queue");
  }

  @Override
  public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
    return new Diverting(
        system.get().mailboxes().lookup(queue).create(owner, system),
        system.get().actorSelection(owner.get().path().parent().child(GossipPacer.NAME)),
        system.get().actorSelection(owner.get().path().parent()));
  }

  private record Diverting(MessageQueue queue, ActorSelection pacer, ActorSelection store)
      implements MessageQueue {
    @Override
    public void enqueue(ActorRef receiver, Envelope envelope) {
      Object message = envelope.message();
      ActorRef sender = envelope.sender();
      if (GossipPacer.paces(message) && sender.path().address().hasGlobalScope())
        pacer.tell(message, sender);
      else if (message instanceof Replicator$Internal$Read read && read.fromNode().isDefined())
        store.tell(new HeldRead(read, sender), sender);
      else if (message instanceof HeldRead held)
        queue.enqueue(receiver, envelope.copy(held.read(), sender));
      else queue.enqueue(receiver, envelope);
    }

    @Override
    public Envelope dequeue() {
      return queue.dequeue();
    }

    @Override
    public int numberOfMessages() {
      return queue.numberOfMessages();
    }

    @Override
    public boolean hasMessages() {
      return queue.hasMessages();
    }

    @Override
    public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
      queue.cleanUp(owner, deadLetters);
    }
  }
}
