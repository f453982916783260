package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.NodeRules;
import folkmoot.node.simulation.RepairStories.Story;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.placement.DiskRepairRule;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Volunteers replace lost disks and nodes under all other faults, and each rule of that is needed.
 */
@Tag("slow")
@Tag("long")
class RepairSimulationTest {
  @Test
  void nothingIsLostAndEveryRepairEnds() {
    Set<String> events = new TreeSet<>();
    // Only about one seed in seven uses a spare.
    for (long seed = 1; seed <= 8 || (seed <= 40 && !events.contains("spare_used")); seed++) {
      Simulation.Report report = GroupsSimulation.run(seed, GroupsSimulation.Plan.withRepairs());
      assertThat(report.violations()).as("seed %d", seed).isEmpty();
      events.addAll(report.faults().keySet());
    }
    assertThat(events).contains("disk_replaced", "spare_used", "disk_returned");
  }

  @ParameterizedTest
  @EnumSource
  void aRepairWaitsExactlyWhenItMust(Story story) {
    assertThat(story.run(2, NodeRules.STANDARD)).isEmpty();
  }

  private static MutantHunt hunt(Story story, String mistake, Object broken) {
    return new MutationTarget<>(NodeRules.STANDARD, story::run).hunt("repair: " + mistake, broken);
  }

  static Stream<MutantHunt> hunts() {
    return Stream.of(
        hunt(
            Story.MINORITY_WITH_THE_CATALOG,
            "a minority acts",
            new DiskRepairRule() {
              @Override
              public boolean hearsMajority(SortedSet<Voter> members, Set<Voter> heard) {
                return true;
              }
            }),
        hunt(
            Story.NEW_LEADER,
            "silence from before the leadership counts",
            new DiskRepairRule() {
              @Override
              public Duration silence(Duration sinceHeard, Duration sinceLeading) {
                return sinceHeard;
              }
            }),
        hunt(
            Story.REMOVED_MEANWHILE,
            "a repair overwrites a later catalog",
            new DiskRepairRule() {
              @Override
              public boolean isStillValid(Catalog checked, Catalog present, String nodeId) {
                return true;
              }
            }),
        hunt(
            Story.BUSY_CATALOG,
            "each change of the catalog outdates a repair",
            new DiskRepairRule() {
              @Override
              public boolean isStillValid(Catalog checked, Catalog present, String nodeId) {
                return checked.equals(present);
              }
            }),
        hunt(
            Story.NEW_DISK,
            "a new disk hides the silence of the old one",
            new DiskRepairRule() {
              @Override
              public boolean endsSilence(Voter speaker, Voter disk) {
                return speaker.nodeId().equals(disk.nodeId());
              }
            }),
        hunt(
            Story.RESTARTING_VOLUNTEER,
            "one Hello of a volunteer is enough",
            new DiskRepairRule() {
              @Override
              public Duration probation(Duration wait) {
                return Duration.ZERO;
              }
            }),
        hunt(
            Story.EMPTY_QUORUM_COPY,
            "no group has to answer a read",
            new DiskRepairRule() {
              @Override
              public boolean mustAnswer(Keyspace.Group group, String nodeId) {
                return false;
              }
            }),
        hunt(
            Story.UNHEARD_BY_THE_LEADER,
            "the silent disk may be part of the majority",
            new DiskRepairRule() {
              @Override
              public SortedSet<String> withoutMajority(
                  Catalog catalog, String nodeId, EngineTypes types, SortedSet<Voter> heard) {
                return new TreeSet<>();
              }
            }),
        hunt(
            Story.NAMED_MEMBERS,
            "a keyspace may lose a copy",
            new DiskRepairRule() {
              @Override
              public SortedSet<String> losingCopies(
                  Catalog before, Catalog after, EngineTypes types) {
                return new TreeSet<>();
              }
            }),
        hunt(
            Story.TWO_DEAD_NODES,
            "repairs overlap",
            new DiskRepairRule() {
              @Override
              public SortedSet<String> awaitedMoves(Catalog catalog, EngineTypes types) {
                return new TreeSet<>();
              }
            }),
        hunt(
            Story.DYING_SPARE,
            "a repair waits for moves that wait for it",
            new DiskRepairRule() {
              @Override
              public boolean waitsForMoves(Duration overdue, Duration waitingTime) {
                return true;
              }
            }),
        hunt(
            Story.ORDINARY_MOVES,
            "a repair waits for ordinary moves",
            new DiskRepairRule() {
              @Override
              public SortedSet<String> awaitedMoves(Catalog catalog, EngineTypes types) {
                return new TreeSet<>(
                    PlacementRule.pending(catalog, types).stream()
                        .map(PlannedMove::group)
                        .toList());
              }
            }),
        hunt(
            Story.ORDINARY_MOVES,
            "ordinary moves take the slots of a repair",
            new CatalogMutantsTest.Broken() {
              @Override
              public boolean repairsHaveOwnSlots() {
                return false;
              }
            }),
        hunt(
            Story.MOVE_ONTO_THE_SILENT_DISK,
            "a disk to which a group moves needs no read",
            new DiskRepairRule() {
              @Override
              public boolean mustAnswer(Keyspace.Group group, String nodeId) {
                return group.settledNodes().contains(nodeId);
              }
            }),
        hunt(
            Story.PBFT_MEMBER,
            "a PBFT member goes on without its votes",
            new DiskRepairRule() {
              @Override
              public boolean needsSpare(EngineType type, KeyspaceSettings settings) {
                return false;
              }
            }),
        hunt(
            Story.COPY_MOVES_ELSEWHERE,
            "a new disk is ready while a group counts the old one",
            new DiskRepairRule() {
              @Override
              public boolean delaysReadiness(
                  PlannedMove move,
                  String nodeId,
                  boolean isNew,
                  boolean hasFormerDisk,
                  Set<String> lostNodes) {
                boolean comesHere = hasFormerDisk && move.add().contains(nodeId);
                return STRICT.delaysReadiness(move, nodeId, isNew, comesHere, lostNodes);
              }
            }),
        hunt(
            Story.NEW_DISK,
            "a new disk is ready when it votes in default",
            new DiskRepairRule() {
              @Override
              public boolean delaysReadiness(
                  PlannedMove move,
                  String nodeId,
                  boolean isNew,
                  boolean hasFormerDisk,
                  Set<String> lostNodes) {
                return Keyspace.nameOf(move.group()).equals(Keyspace.DEFAULT);
              }
            }));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
