package folkmoot.node.engine;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.raft.Voter;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class AwaitedCopiesTest {

  private final Set<String> upToDate = new TreeSet<>();
  private final KeyspaceCache keyspaces =
      new KeyspaceCache(new EngineTypes(List.of(RaftStrategy.values())));
  private final AwaitedCopies awaited = new AwaitedCopies(keyspaces, List.of(new Lagging()));
  private Catalog catalog = Catalog.EMPTY;

  private final class Lagging implements Engine {
    @Override
    public String name() {
      return "lagging";
    }

    @Override
    public List<RaftStrategy> types() {
      return List.of(RaftStrategy.values());
    }

    @Override
    public Behavior<Command> create(EngineContext context) {
      return Behaviors.empty();
    }

    @Override
    public boolean isCatchingUp(String group) {
      return !upToDate.contains(group);
    }
  }

  private void create(String name, int partitions, String nodeId) {
    SortedSet<Voter> members = new TreeSet<>(List.of(new Voter(nodeId, "disk")));
    KeyspaceSettings settings = new KeyspaceSettings("raft", 1, partitions, new TreeSet<>());
    catalog = catalog.with(name, settings, Collections.nCopies(partitions, members));
    keyspaces.become(catalog);
  }

  @Test
  void aNodeWaitsForTheCatalogAndThenForItsOwnCopies() {
    create("a", 5, "here");
    create("b", 1, "elsewhere");
    assertThat(awaited.reason()).isEqualTo("the catalog of keyspaces is catching up");
    awaited.begin("here");
    assertThat(awaited.reason())
        .isEqualTo("copies are catching up: a.1.0, a.1.1, a.1.2 and 2 more");
    upToDate.addAll(List.of("a.1.0", "a.1.1", "a.1.2", "a.1.4"));
    assertThat(awaited.reason()).isEqualTo("copies are catching up: a.1.3");
    upToDate.add("a.1.3");
    assertThat(awaited.reason()).isEmpty();
  }

  @Test
  void neitherADroppedKeyspaceNorALaterOneIsAwaited() {
    create("dropped", 1, "here");
    awaited.begin("here");
    catalog = catalog.without("dropped");
    create("later", 1, "here");
    assertThat(awaited.reason()).isEmpty();
  }
}
