package folkmoot.node.crdt;

import com.typesafe.config.Config;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MailboxType;
import org.apache.pekko.dispatch.MessageQueue;
import scala.Option;

/**
 * The mailbox of the replicator. It passes the digests and gossip of other nodes to the {@link
 * GossipPacer} beside the replicator. All else goes into the mailbox that its setting {@code queue}
 * names, which fault injection replaces.
 */
public final class ReplicatorMailbox implements MailboxType {
  /** Its name in reference.conf. */
  static final String ID = "pekko.actor.mailbox.folkmoot-replicator";

  private final String queue;

  /** Pekko calls this. */
  public ReplicatorMailbox(ActorSystem.Settings settings, Config config) {
    this.queue = config.getString("queue");
  }

  @Override
  public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
    return new Diverting(
        system.get().mailboxes().lookup(queue).create(owner, system),
        system.get().actorSelection(owner.get().path().parent().child(GossipPacer.NAME)));
  }

  private record Diverting(MessageQueue queue, ActorSelection pacer) implements MessageQueue {
    @Override
    public void enqueue(ActorRef receiver, Envelope envelope) {
      if (GossipPacer.paces(envelope.message())
          && envelope.sender().path().address().hasGlobalScope())
        pacer.tell(envelope.message(), envelope.sender());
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
