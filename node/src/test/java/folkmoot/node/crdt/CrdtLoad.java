package folkmoot.node.crdt;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.crdt.Peers.Peer;
import folkmoot.node.engine.Engine;
import folkmoot.node.watch.CrdtFeed;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.merge.Breadth;
import folkmoot.protocol.merge.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Puts load on the CRDT engine of one node, for tests and benchmarks. */
final class CrdtLoad {
  static final int CLIENTS = 64;
  static final int COUNTERS = 1000;

  private static final int UPDATES_AT_ONCE = 5000;
  private static final int PULL_BYTES = 64 << 10;

  private final Peer peer;
  private int actors;

  CrdtLoad(Peer peer) {
    this.peer = peer;
  }

  static String key(int number) {
    return "key-" + number;
  }

  /** Lets each client make so many increments of the counters, one after the other. */
  void incrementByClients(int each) throws InterruptedException {
    CountDownLatch all = new CountDownLatch(CLIENTS);
    AtomicLong next = new AtomicLong();
    for (int i = 0; i < CLIENTS; i++) spawn(client(each, next, all));
    assertThat(all.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  private void spawn(Behavior<?> actor) {
    peer.system.systemActorOf(actor, "load-" + ++actors, Props.empty());
  }

  /** A client is an actor, since the future of an ask would start a thread for each answer. */
  private Behavior<ClientReply> client(int each, AtomicLong next, CountDownLatch all) {
    return Behaviors.setup(context -> {
      int[] left = {each};
      peer.system.tell(increment(next, context.getSelf()));
      return Behaviors.receive(ClientReply.class)
          .onMessage(
              ClientReply.Merged.class,
              merged -> {
                left[0]--;
                if (left[0] > 0) peer.system.tell(increment(next, context.getSelf()));
                else all.countDown();
                return Behaviors.same();
              })
          .build();
    });
  }

  private static Engine.Execute increment(AtomicLong next, ActorRef<ClientReply> replyTo) {
    String key = key((int) (next.getAndIncrement() * 7919 % COUNTERS));
    Operation merge =
        new Operation.Merge(key, "g_counter", new Update.Increment(1), new Breadth.Local());
    return new Engine.Execute(new ClientRequest("a", 1, Peers.GROUP, merge, PATIENCE, replyTo));
  }

  /** Increments each of the first keys once, and requires that all updates succeed. */
  void incrementKeys(int keys) {
    for (int first = 0; first < keys; first += UPDATES_AT_ONCE) {
      List<CompletionStage<ClientReply>> asked = new ArrayList<>();
      for (int i = first; i < Math.min(keys, first + UPDATES_AT_ONCE); i++)
        asked.add(Peers.increment(peer, key(i), 1));
      for (CompletionStage<ClientReply> each : asked)
        assertThat(Peers.wait(each)).isInstanceOf(ClientReply.Merged.class);
    }
  }

  /** Starts watchers of all keys, which pull as fast as they can. */
  void addWatchers(int count) {
    for (int i = 0; i < count; i++) spawn(watcher(1000L + actors));
  }

  private Behavior<CrdtFeed.Answer> watcher(long number) {
    return Behaviors.setup(context -> {
      peer.system.tell(
          new CrdtStore.Watch(
              new CrdtFeed.Begin(number, Peers.GROUP, "", false, PULL_BYTES, context.getSelf())));
      return Behaviors.receive(CrdtFeed.Answer.class)
          .onAnyMessage(any -> {
            peer.system.tell(new CrdtStore.Watch(new CrdtFeed.Pull(number, true)));
            return Behaviors.same();
          })
          .build();
    });
  }

  /** Returns the number of keys that a new watcher gets until it is up to date. */
  int countByWatch() {
    WatchingClient watch = new WatchingClient(peer, "", PULL_BYTES);
    int keys = 0;
    for (boolean present = false; !present; ) {
      CrdtFeed.Pulled pulled = watch.next();
      keys += pulled.keys().size();
      present = pulled.present();
    }
    return keys;
  }

  /** Returns the number of keys in a scan with pages of 100. */
  int countByScan() {
    int keys = 0;
    Optional<String> after = Optional.empty();
    for (boolean more = true; more; ) {
      ScanRange range = new ScanRange("", after, 100, 1 << 20);
      ClientReply.MergedPage page =
          (ClientReply.MergedPage) peer.get(new Operation.ScanMerged(range), PATIENCE);
      keys += page.items().size();
      more = page.more();
      if (more) after = Optional.of(page.items().get(page.items().size() - 1).key());
    }
    return keys;
  }
}
