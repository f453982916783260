package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.NodeRules;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.hold.HoldRule;
import folkmoot.protocol.split.Ancestor;
import folkmoot.protocol.split.AncestorRule;
import folkmoot.protocol.split.Seal;
import folkmoot.protocol.split.SplitRule;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.token.Point;
import folkmoot.protocol.watch.Position;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tokens, ids and keys of clients stay valid through a split, and each rule has a mutant. */
@Tag("slow")
@Tag("long")
class SplitStoriesTest {
  private static final Map<SplitStory, MutationTarget<NodeRules>> TARGETS =
      new ConcurrentHashMap<>();

  /** A story and its mutants share the run by the sound rules. */
  private static MutationTarget<NodeRules> target(SplitStory story) {
    return TARGETS.computeIfAbsent(
        story, first -> new MutationTarget<>(NodeRules.STANDARD, story::violations));
  }

  @ParameterizedTest
  @EnumSource
  void aSplitKeepsItsPromises(SplitStory story) {
    assertThat(target(story).soundRun(1)).isEmpty();
  }

  private static MutantHunt hunt(SplitStory story, String mistake, Object broken) {
    return target(story).hunt("split: " + mistake, broken);
  }

  static Stream<MutantHunt> hunts() {
    return Stream.of(
        hunt(
            SplitStory.RECOVERY_AFTER_A_MISSED_SWITCH,
            "a node deletes a parent before its children have their states",
            new SplitRule() {
              @Override
              public boolean needsParent(boolean lacksState) {
                return false;
              }
            }),
        hunt(
            SplitStory.RECOVERY_AFTER_A_MISSED_SWITCH,
            "a node keeps the state of a parent without its log",
            new SplitRule() {
              @Override
              public boolean needsLogOfParent(boolean isInState) {
                return false;
              }
            }),
        hunt(
            SplitStory.FULL_INBOX,
            "a relay waits for a full inbox during the switch",
            new SplitRule() {
              @Override
              public boolean waitsForInbox(boolean isFull, boolean isSwitching) {
                return isFull;
              }
            }),
        hunt(
            SplitStory.WRITES_AT_ONE_COPY,
            "a leader appends writes until its seal is applied",
            new SplitRule() {
              @Override
              public boolean proposesWrites(SplitStage stage, long sealIndex, long appliedIndex) {
                return stage != SplitStage.SEALED;
              }
            }),
        hunt(
            SplitStory.STAMPED_WRITES,
            "a child takes all entries of its parent for new",
            new SplitRule() {
              @Override
              public boolean inheritsGrowth(Seal seal, long lastIndex) {
                return false;
              }
            }),
        hunt(
            SplitStory.REPEATED_BUNDLE,
            "a bundle that the parent has applied is called not applied",
            new AncestorRule() {
              @Override
              public boolean mayBeInParent(boolean hasMetOtherCalls, boolean wasSplit) {
                return false;
              }
            }),
        hunt(
            SplitStory.REPEATED_APPENDS,
            "appends are counted by the present partitions",
            new AncestorRule() {
              @Override
              public String origin(String group, List<Ancestor> oldestFirst) {
                return group;
              }
            }),
        hunt(
            SplitStory.REPEATED_COMMANDS,
            "commands are counted by the parents, not by the first partitions",
            new AncestorRule() {
              @Override
              public String origin(String group, List<Ancestor> oldestFirst) {
                return oldestFirst.isEmpty()
                    ? group
                    : oldestFirst.get(oldestFirst.size() - 1).group();
              }
            }),
        hunt(
            SplitStory.NEW_HOME,
            "the home is the partition with the lowest number",
            new AncestorRule() {
              @Override
              public int[] rank(int partition, List<Ancestor> oldestFirst) {
                return new int[] {partition};
              }
            }),
        hunt(
            SplitStory.SEPARATED_KEYS,
            "each stored answer ends with holds",
            new AncestorRule() {
              @Override
              public boolean hasHolds(int storedResults, int steps) {
                return true;
              }
            }),
        hunt(
            SplitStory.SEALED_STALE_NODE,
            "a stale node reads from a sealed parent",
            new SplitRule() {
              @Override
              public boolean servesReads(SplitStage stage) {
                return true;
              }
            }),
        hunt(
            SplitStory.UNSEALED_STALE_NODE,
            "a stale node ignores the children in a token",
            new AncestorRule() {
              @Override
              public boolean isNewer(long seenNumber, long knownNumber) {
                return false;
              }
            }),
        hunt(
            SplitStory.LOST_WRITES,
            "a token beyond the seal counts as the seal",
            new AncestorRule() {
              @Override
              public Point inChild(Point seen, Seal seal) {
                return seen.index() <= seal.index() ? seen : new Point(seal.term(), seal.index());
              }
            }),
        hunt(
            SplitStory.ABSENT_WATCHERS,
            "a child claims the history of its parent",
            new AncestorRule() {
              @Override
              public Position historyStart(Position oldest, Optional<Position> lastChange) {
                return oldest;
              }
            }),
        hunt(
            SplitStory.WATCHER_BEYOND_THE_SEAL,
            "a watch id counts beyond the seal",
            new AncestorRule() {
              @Override
              public Position inChild(Position seen, Seal seal) {
                return seen;
              }
            }),
        hunt(
            SplitStory.CONNECTED_WATCHERS,
            "a watch id is compared without the base of versions",
            new AncestorRule() {
              @Override
              public Position inChild(Position seen, Seal seal) {
                return seen.index() <= seal.index() ? seen : Position.behind(seal.index());
              }
            }),
        hunt(
            SplitStory.SEPARATED_STEPS,
            "a compensation looks for the marker at its own first key",
            new AncestorRule() {
              @Override
              public String keyOfMarker(SortedSet<String> ofAction, SortedSet<String> ofAttempt) {
                return ofAttempt.isEmpty() ? ofAction.first() : ofAttempt.first();
              }
            }),
        hunt(
            SplitStory.SEPARATED_STEPS,
            "a step across partitions runs whatever its marker says",
            new HoldRule() {
              @Override
              public boolean checksMarker() {
                return false;
              }
            }),
        hunt(
            SplitStory.OVERTAKEN_STEP,
            "a hold does not lock its marker",
            new HoldRule() {
              @Override
              public Set<String> keys(Transaction share) {
                Set<String> keys = share.keys();
                for (Transaction.Step step : share.then())
                  if (step instanceof Transaction.Step.Marker) keys.remove(step.key());
                return keys;
              }
            }),
        hunt(
            SplitStory.IDS_OF_AN_OPERATOR,
            "the children get an old counter of parked commands",
            new SplitRule() {
              @Override
              public boolean mirrors(byte[] key, byte[] firstUncopiedKey) {
                return SplitRule.super.mirrors(key, firstUncopiedKey)
                    && !new String(key, StandardCharsets.UTF_8)
                        .contains(StreamKeys.version(EntityKeys.PARKED));
              }
            }),
        hunt(
            SplitStory.IDS_OF_AN_OPERATOR,
            "the children get an old counter of calls",
            new SplitRule() {
              @Override
              public boolean mirrors(byte[] key, byte[] firstUncopiedKey) {
                return SplitRule.super.mirrors(key, firstUncopiedKey)
                    && !new String(key, StandardCharsets.UTF_8)
                        .contains(StreamKeys.version(EntityKeys.CALLS));
              }
            }),
        hunt(
            SplitStory.STREAMS,
            "a subscriber may name a partition alone",
            new AncestorRule() {
              @Override
              public boolean refusesSubscription(
                  boolean namesPartition, boolean namesSlices, boolean wasSplit) {
                return false;
              }
            }));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
