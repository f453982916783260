package folkmoot.node.simulation;

import folkmoot.node.journal.JournalRule;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CatalogRule;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The simulation of many groups must find a catalog by a broken rule, as with MutantsTest. What may
 * be forgotten is guarded twice where a node that is behind might forget what it has yet to hear
 * of: it must have caught up, and a number that it has not passed is never dropped to it.
 *
 * <p>Not found by a search of several hundred seeds: what a damaged disk had is settled by a
 * catalog that is behind. It takes a bit that rots in the first words of a group, and a crash
 * before the catalog that names the group is flushed.
 */
@Tag("slow")
@Tag("long")
class CatalogMutantsTest {
  private static final MutationTarget<GroupsSimulation.Plan> SIMULATION =
      new MutationTarget<>(
          GroupsSimulation.Plan.usual(),
          (seed, plan) -> GroupsSimulation.run(seed, plan).violations());
  private static final CatalogRule STRICT = CatalogRule.strict();

  /** The rule as it is, to break one part of. */
  static class Broken implements CatalogRule {
    @Override
    public Catalog with(
        Catalog catalog, String name, KeyspaceSettings settings, List<SortedSet<Voter>> placement) {
      return STRICT.with(catalog, name, settings, placement);
    }

    @Override
    public boolean settles(boolean caughtUp) {
      return STRICT.settles(caughtUp);
    }

    @Override
    public boolean mayForget(boolean caughtUp, long version, long flushed) {
      return STRICT.mayForget(caughtUp, version, flushed);
    }

    @Override
    public boolean isDropped(Catalog known, String group) {
      return STRICT.isDropped(known, group);
    }
  }

  static Stream<MutantHunt> hunts() {
    return Stream.of(
        hunt("the id of a group is used again", new IdsUsedAgain()),
        hunt("what was dropped goes before the disk knows that it was", new ForgetsAtOnce()),
        hunt("what a catalog that is behind does not name is forgotten", new ForgetsTheUnknown()),
        hunt("a keyspace of a former name gives its versions again", new VersionsBeginAgain()),
        hunt("one group lets go of the segments of all", new OneLetsGoForAll()));
  }

  private static MutantHunt hunt(String mistake, Object rule) {
    return SIMULATION.hunt("catalog: " + mistake, rule);
  }

  private static final class IdsUsedAgain extends Broken {
    @Override
    public Catalog with(
        Catalog catalog, String name, KeyspaceSettings settings, List<SortedSet<Voter>> placement) {
      SortedMap<String, Keyspace> next = new TreeMap<>(catalog.keyspaces());
      next.put(name, Keyspace.of(name, 1, settings, placement));
      return new Catalog(
          catalog.created() + 1, catalog.seal(), catalog.disks(), 1, catalog.keys(), next);
    }
  }

  private static final class VersionsBeginAgain extends Broken {
    @Override
    public boolean wasUsed(Catalog catalog, String name) {
      return false;
    }
  }

  private static final class ForgetsAtOnce extends Broken {
    @Override
    public boolean mayForget(boolean caughtUp, long version, long flushed) {
      return STRICT.mayForget(caughtUp, version, version);
    }
  }

  private static final class ForgetsTheUnknown extends Broken {
    @Override
    public boolean mayForget(boolean caughtUp, long version, long flushed) {
      return STRICT.mayForget(true, version, flushed);
    }

    @Override
    public boolean isDropped(Catalog known, String group) {
      return !group.equals(Keyspace.SYSTEM) && known.group(group).isEmpty();
    }
  }

  /** As if there were no other group in the journal than the one that needs least of it. */
  private static final class OneLetsGoForAll implements JournalRule {
    private final JournalRule strict = JournalRule.strict();

    @Override
    public boolean mayLeave(LogEntry entry) {
      return strict.mayLeave(entry);
    }

    @Override
    public boolean marksBeforeCutting() {
      return strict.marksBeforeCutting();
    }

    @Override
    public long firstNeeded(List<Long> needed, long writing) {
      return needed.stream().reduce(1L, Math::max);
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
