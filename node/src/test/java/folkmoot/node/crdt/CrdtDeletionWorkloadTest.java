package folkmoot.node.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.Poll;
import folkmoot.node.crdt.Peers.Peer;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.merge.Breadth;
import folkmoot.protocol.merge.Shown;
import folkmoot.protocol.merge.Update;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Adds to sets and deletes them at a majority, while one of three nodes is cut off or dead. {@code
 * -Dfolkmoot.seed} chooses other operations.
 */
@Tag("slow")
@Tag("long")
class CrdtDeletionWorkloadTest {
  private static final Breadth MAJORITY = new Breadth.Majority();
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Random random = new Random(Long.getLong("folkmoot.seed", 1));
  private final List<Key> keys = List.of(new Key("a"), new Key("b"), new Key("c"));
  private int elements;
  private int deletedElements;

  /** Knows which elements a set must have, and which it must not have. */
  private final class Key {
    private final String name;
    private final Set<String> added = new TreeSet<>();
    private final Set<String> deleted = new TreeSet<>();
    private boolean mayBeDeletedLater;

    Key(String name) {
      this.name = name;
    }

    void add(Peer at, Breadth breadth) {
      String element = "e" + ++elements;
      ClientReply reply = at.update(name, "g_set", new Update.Add(element), breadth);
      if (reply instanceof ClientReply.Merged && breadth.equals(MAJORITY)) added.add(element);
    }

    void delete(Peer at) {
      ClientReply reply = at.get(new Operation.DeleteMerged(name, MAJORITY), TIMEOUT);
      if (reply instanceof ClientReply.Written || reply instanceof ClientReply.Absent) {
        deletedElements += added.size();
        deleted.addAll(added);
        added.clear();
      } else if (!reply.nothingApplied()) {
        mayBeDeletedLater = true;
      }
    }

    void read(Peer at) {
      ClientReply reply = at.read(name, MAJORITY);
      if (reply instanceof ClientReply.Merged merged) judge(merged.value());
      else if (reply instanceof ClientReply.Absent) judge(null);
    }

    void judge(Shown shown) {
      List<String> found = shown == null ? List.of() : ((Shown.Values) shown).values();
      assertThat(found).as("deleted elements of " + name).noneMatch(deleted::contains);
      if (!mayBeDeletedLater) assertThat(found).as("elements of " + name).containsAll(added);
    }
  }

  @Test
  void noDeletedElementReturnsAndNoLaterOneIsLost(@TempDir Path folder) throws IOException {
    try (Peers peers = new Peers(folder, 3)) {
      List<Peer> all =
          new ArrayList<>(List.of(peers.start("a"), peers.start("b"), peers.start("c")));
      peers.form(all.toArray(Peer[]::new));
      work(all, 20);
      for (int round = 0; round < 4; round++) {
        Peer away = all.remove(random.nextInt(3));
        if (round % 2 == 0) {
          away.deafTo(all.toArray(Peer[]::new));
          for (Peer peer : all) peer.deafTo(away);
          for (Key key : keys) key.add(away, new Breadth.Local());
          work(all, 15);
          all.add(away);
          for (Peer peer : all) peer.deafTo();
        } else {
          away.kill();
          work(all, 15);
          Peer again = peers.start(away.name);
          again.join(all.get(0));
          all.add(again);
        }
        work(all, 15);
        for (Peer peer : all) peer.awaitMembers(3);
      }
      for (Key key : keys) {
        Poll.until(
            "all nodes show the same",
            () -> all.stream().map(peer -> peer.shown(key.name)).distinct().count() == 1);
        key.judge(all.get(0).shown(key.name));
      }
      assertThat(deletedElements).isPositive();
    }
  }

  private void work(List<Peer> nodes, int operations) {
    for (int done = 0; done < operations; done++) {
      Peer at = nodes.get(random.nextInt(nodes.size()));
      Key key = keys.get(random.nextInt(keys.size()));
      switch (random.nextInt(5)) {
        case 0 -> key.delete(at);
        case 1, 2 -> key.add(at, MAJORITY);
        default -> key.read(at);
      }
    }
  }
}
