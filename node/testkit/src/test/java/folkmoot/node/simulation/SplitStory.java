package folkmoot.node.simulation;

import folkmoot.node.NodeRules;
import folkmoot.protocol.split.SplitStage;
import java.util.List;
import java.util.function.Consumer;

/** Lists the scripts that take clients and operators across a split, on the real actors. */
enum SplitStory {
  STAMPED_WRITES(3, SplitWriteStories::stampedWrites),
  WRITES_AT_ONE_COPY(3, SplitWriteStories::writesAtOneCopy),
  REPEATED_BUNDLE(3, SplitWriteStories::repeatedBundle),
  REPEATED_APPENDS(3, SplitWriteStories::repeatedAppends),
  NEW_HOME(3, SplitWriteStories::newHome),
  SEPARATED_KEYS(3, SplitWriteStories::separatedKeys),
  REPEATED_RANGE_DELETION(3, SplitWriteStories::repeatedRangeDeletion),
  SEALED_STALE_NODE(3, SplitTokenStories::sealedStaleNode),
  UNSEALED_STALE_NODE(3, SplitTokenStories::unsealedStaleNode),
  LOST_WRITES(3, SplitTokenStories::lostWrites),
  CONNECTED_WATCHERS(4, SplitWatchStories::connectedWatchers),
  NEW_WATCHERS(3, SplitWatchStories::newWatchers),
  ABSENT_WATCHERS(3, SplitWatchStories::absentWatchers),
  WATCHER_BEYOND_THE_SEAL(3, SplitWatchStories::watcherBeyondTheSeal),
  FULL_INBOX(3, SplitEntityStories::fullInbox),
  REPEATED_COMMANDS(3, SplitEntityStories::repeatedCommands),
  IDS_OF_AN_OPERATOR(3, SplitEntityStories::idsOfAnOperator),
  SAGAS(3, SplitServiceStories::sagas),
  SEPARATED_STEPS(3, SplitServiceStories::separatedSteps),
  OVERTAKEN_STEP(3, SplitServiceStories::overtakenStep),
  STREAMS(3, SplitServiceStories::streams),
  LIFETIMES_AND_VERSIONS(3, SplitKeyspaceStories::lifetimesAndVersions),
  SPREADING_CHILDREN(5, SplitKeyspaceStories::spreadingChildren),
  CHILD_OF_A_FORMER_COPY(4, SplitKeyspaceStories::childOfAFormerCopy),
  RECOVERY_WHILE_FILLING(
      3, cluster -> SplitKeyspaceStories.recoveryAt(cluster, SplitStage.FILLING)),
  RECOVERY_WHILE_CLOSED(3, cluster -> SplitKeyspaceStories.recoveryAt(cluster, SplitStage.CLOSED)),
  RECOVERY_WHILE_SEALED(3, cluster -> SplitKeyspaceStories.recoveryAt(cluster, SplitStage.SEALED)),
  RECOVERY_OF_ENTITIES(3, SplitKeyspaceStories::recoveryOfEntities),
  RECOVERY_IN_THE_SWAP(3, SplitKeyspaceStories::recoveryInTheSwap),
  RECOVERY_AFTER_THE_SWAP(3, SplitKeyspaceStories::recoveryAfterTheSwap),
  RECOVERY_WITHOUT_THE_CHILDREN(3, SplitKeyspaceStories::recoveryWithoutTheChildren),
  MISSED_SWITCH(3, MissedSwitchStories::catchingUp),
  MISSED_SWITCH_WITHOUT_ROOM(3, MissedSwitchStories::withoutRoom),
  RECOVERY_AFTER_A_MISSED_SWITCH(3, MissedSwitchStories::onlySurvivor),
  RECOVERY_WITH_ENTRIES_OF_CHILDREN(3, MissedSwitchStories::entriesOfChildren),
  RECOVERY_AFTER_TWO_MISSED_SWITCHES(3, MissedSwitchStories::twoSplits),
  RECOVERY_OF_A_MOVED_PARENT(5, MissedSwitchStories::movedParent),
  RECOVERY_OF_A_DAMAGED_PARENT(3, MissedSwitchStories::damagedParent),
  RECOVERY_FROM_TWO_HEIRS(5, MissedSwitchStories::twoHeirs),
  RECOVERY_OF_AN_OPEN_TRANSACTION(3, MissedSwitchStories::openTransaction),
  RECOVERY_OF_AN_OUTBOX(3, SplitEntityStories::outboxOfAMissedSplit);

  private final int nodes;

  @SuppressWarnings("ImmutableEnumChecker") // It has no state.
  private final Consumer<SplitStoryCluster> script;

  SplitStory(int nodes, Consumer<SplitStoryCluster> script) {
    this.nodes = nodes;
    this.script = script;
  }

  void play(long seed, NodeRules rules) {
    try (SplitStoryCluster cluster = new SplitStoryCluster(seed, nodes, rules)) {
      script.accept(cluster);
    }
  }

  /** Returns the first assertion that fails, if there is one. */
  List<String> violations(long seed, NodeRules rules) {
    try {
      play(seed, rules);
      return List.of();
    } catch (AssertionError violated) {
      return List.of(violated.getMessage().strip().replaceAll("\\s+", " "));
    }
  }
}
