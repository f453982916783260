package folkmoot.node.catalog;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Sends a majority read to each of some groups, reports once whether all have answered, and stops.
 */
final class MajorityCheck {
  /** The gateway answers each read once, at the latest at its deadline. */
  record Answered(String group, Answer answer) {}

  private static final int READS_AT_A_TIME = 16;

  private final ActorRef<Answered> self;
  private final StoreClient store;
  private final Iterator<Map.Entry<String, Operation>> unsent;
  private final Consumer<String> onSuccess;
  private final Consumer<Optional<String>> then;

  private MajorityCheck(
      ActorRef<Answered> self,
      StoreClient store,
      SortedMap<String, Operation> reads,
      Consumer<String> onSuccess,
      Consumer<Optional<String>> then) {
    this.self = self;
    this.store = store;
    this.unsent = reads.entrySet().iterator();
    this.onSuccess = onSuccess;
    this.then = then;
  }

  /** Creates the check for at least one read, by the ids of their groups. */
  static Behavior<Answered> create(
      StoreClient store, SortedMap<String, Operation> reads, ActorRef<Keyspaces.Command> parent) {
    return create(store, reads, group -> {}, silent -> parent.tell(new Keyspaces.Checked(silent)));
  }

  /** Does the same, and also tells of each group that has answered. */
  static Behavior<Answered> create(
      StoreClient store,
      SortedMap<String, Operation> reads,
      Consumer<String> onSuccess,
      Consumer<Optional<String>> then) {
    return Behaviors.setup(context ->
        new MajorityCheck(context.getSelf(), store, reads, onSuccess, then).start(reads.size()));
  }

  private Behavior<Answered> start(int reads) {
    for (int sent = 0; sent < READS_AT_A_TIME; sent++) sendNext();
    return awaiting(reads);
  }

  private Behavior<Answered> awaiting(int answers) {
    if (answers == 0) return end(Optional.empty());
    return Behaviors.receiveMessage(answered -> onAnswer(answered, answers - 1));
  }

  private Behavior<Answered> onAnswer(Answered answered, int left) {
    if (!hasSucceeded(answered.answer())) return end(Optional.of(answered.group()));
    onSuccess.accept(answered.group());
    sendNext();
    return awaiting(left);
  }

  private void sendNext() {
    if (!unsent.hasNext()) return;
    Map.Entry<String, Operation> read = unsent.next();
    store.submit(
        read.getKey(),
        read.getValue(),
        RequestOptions.of(BackgroundRequests.PATIENCE),
        answer -> self.tell(new Answered(read.getKey(), answer)));
  }

  /** A quorum keyspace answers with a status of HTTP, also if too few of its copies do. */
  private static boolean hasSucceeded(Answer answer) {
    if (answer instanceof Answer.Replied replied
        && replied.reply() instanceof ClientReply.EngineAnswer quorum)
      return quorum.status() < 400 || quorum.status() == 404;
    return CatalogRequestHandler.serves(answer);
  }

  private Behavior<Answered> end(Optional<String> silentGroup) {
    then.accept(silentGroup);
    return Behaviors.stopped();
  }
}
