package folkmoot.pekko;

import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentEnvelope;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.testkit.javadsl.TestKit;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Plays a persistent actor: it speaks the protocol of the journal, without the repairs that a real
 * one would make.
 */
record Writer(ActorSystem system, String id, ActorRef journal) {
  Writer(ActorSystem system, String id) {
    this(system, id, Persistence.get(system).journalFor("", ConfigFactory.empty()));
  }

  /**
   * Writes each list as an atomic write, and returns one result for each event: "stored", or why it
   * is not.
   */
  List<Object> write(long first, List<?>... writes) {
    List<PersistentEnvelope> all = new ArrayList<>();
    long number = first;
    for (List<?> events : writes) {
      List<PersistentRepr> atomic = new ArrayList<>();
      for (Object event : events)
        atomic.add(PersistentRepr.apply(event, number++, id, "", false, null, "writer"));
      all.add(new AtomicWrite(CollectionConverters.asScala(atomic).toList()));
    }
    TestKit probe = new TestKit(system);
    journal()
        .tell(
            new JournalProtocol.WriteMessages(
                CollectionConverters.asScala(all).toList(), probe.getRef(), 1),
            null);
    probe.receiveN(1);
    return probe.receiveN((int) (number - first)).stream()
        .<Object>map(reply ->
            reply instanceof JournalProtocol.WriteMessageRejected rejected
                ? "rejected: " + rejected.cause()
                : reply instanceof JournalProtocol.WriteMessageFailure failed
                    ? "failed: " + failed.cause()
                    : "stored")
        .toList();
  }

  /** Returns the events, and then the highest sequence number or the failure. */
  List<Object> replay(long max) {
    TestKit probe = new TestKit(system);
    journal()
        .tell(new JournalProtocol.ReplayMessages(1, Long.MAX_VALUE, max, id, probe.getRef()), null);
    List<Object> replayed = new ArrayList<>();
    Object reply = probe.receiveN(1).get(0);
    for (; reply instanceof JournalProtocol.ReplayedMessage event; reply = probe.receiveN(1).get(0))
      replayed.add(event.persistent().payload());
    replayed.add(
        reply instanceof JournalProtocol.RecoverySuccess done
            ? (Object) done.highestSequenceNr()
            : reply.toString());
    return replayed;
  }

  void deleteTo(long number) {
    TestKit probe = new TestKit(system);
    journal().tell(new JournalProtocol.DeleteMessagesTo(id, number, probe.getRef()), null);
    probe.expectMsg(new DeleteMessagesSuccess(number));
  }
}
