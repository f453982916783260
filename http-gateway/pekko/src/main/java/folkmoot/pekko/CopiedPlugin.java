package folkmoot.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.DeleteMessagesFailure;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentEnvelope;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Gives the copier any journal, through the protocol of Pekko.
 *
 * @param tags gives those of a stored event, since the protocol replays none
 */
record CopiedPlugin(PluginActor journal, BiFunction<String, Object, Set<String>> tags)
    implements CopiedJournal {
  /** Marks the event that only keeps a number, and that is deleted at once. */
  static final String PLACEHOLDER = "folkmoot-copier";

  /** Starts a journal. One with event adapters runs under another id, without them. */
  static ActorRef withoutAdapters(ActorSystem system, String id) {
    Config own = system.settings().config().getConfig(id);
    String bindings = "event-adapter-bindings";
    if (!own.hasPath(bindings) || own.getObject(bindings).isEmpty())
      return Persistence.get(system).journalFor(id, ConfigFactory.empty());
    String other = id + "-without-adapters";
    return Persistence.get(system).journalFor(other, own.withoutPath(bindings).atPath(other));
  }

  private List<Object> replay(String id, long from, long to, int max) {
    List<Object> replies =
        journal.exchange(
            self -> new JournalProtocol.ReplayMessages(from, to, max, id, self),
            all -> !(all.get(all.size() - 1) instanceof JournalProtocol.ReplayedMessage));
    if (replies.get(replies.size() - 1) instanceof JournalProtocol.ReplayMessagesFailure failure)
      throw new CompletionException(failure.cause());
    return replies;
  }

  @Override
  public long highest(String id) {
    return ((JournalProtocol.RecoverySuccess) replay(id, 1, 0, 0).get(0)).highestSequenceNr();
  }

  @Override
  public List<PersistentRepr> read(String id, long from, int max) {
    List<Object> replies = replay(id, from, Long.MAX_VALUE, max);
    return replies.subList(0, replies.size() - 1).stream()
        .map(reply -> withTags(((JournalProtocol.ReplayedMessage) reply).persistent()))
        .toList();
  }

  private PersistentRepr withTags(PersistentRepr event) {
    Set<String> ofEvent = tags.apply(event.persistenceId(), event.payload());
    return ofEvent.isEmpty() ? event : event.withPayload(new Tagged(event.payload(), ofEvent));
  }

  /** Pekko has no way to ask for the limits of a journal. */
  @Override
  public void requireFits(PersistentRepr event) {}

  @Override
  public void write(String id, long highest, List<PersistentRepr> events) {
    List<PersistentEnvelope> writes =
        events.stream().<PersistentEnvelope>map(AtomicWrite::apply).toList();
    for (Object reply :
        journal.exchange(
            self ->
                new JournalProtocol.WriteMessages(
                    CollectionConverters.asScala(writes).toList(), self, 1),
            all -> all.size() > events.size())) {
      if (reply instanceof JournalProtocol.WriteMessageRejected rejected)
        throw new CompletionException(rejected.cause());
      if (reply instanceof JournalProtocol.WriteMessageFailure failed)
        throw new CompletionException(failed.cause());
    }
  }

  @Override
  public boolean isFolkmoot() {
    return false;
  }

  @Override
  public void raise(String id, long highest, long to) {
    write(
        id,
        highest,
        List.of(
            PersistentRepr.apply(
                PLACEHOLDER, to, id, "", false, ActorRef.noSender(), PLACEHOLDER)));
  }

  @Override
  public void deleteTo(String id, long number) {
    if (journal.ask(self -> new JournalProtocol.DeleteMessagesTo(id, number, self))
        instanceof DeleteMessagesFailure failure) throw new CompletionException(failure.cause());
  }
}
