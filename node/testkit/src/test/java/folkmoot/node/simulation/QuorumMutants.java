package folkmoot.node.simulation;

import folkmoot.protocol.quorum.ClaimRule;
import folkmoot.protocol.quorum.CollectRule;
import folkmoot.protocol.quorum.ConflictPolicy;
import folkmoot.protocol.quorum.CountRule;
import folkmoot.protocol.quorum.Dot;
import folkmoot.protocol.quorum.DurabilityRule;
import folkmoot.protocol.quorum.DurabilityRule.Revealed;
import folkmoot.protocol.quorum.HorizonRule;
import folkmoot.protocol.quorum.JumpRule;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.KeyState.Latest;
import folkmoot.protocol.quorum.KeyState.Siblings;
import folkmoot.protocol.quorum.MergeRule;
import folkmoot.protocol.quorum.QuorumRules;
import folkmoot.protocol.quorum.RepairRule;
import folkmoot.protocol.quorum.SeenWrites;
import folkmoot.protocol.quorum.TimeRule;
import folkmoot.protocol.quorum.Version;
import folkmoot.protocol.quorum.VoiceRule;
import folkmoot.protocol.quorum.WriteRule;
import folkmoot.protocol.quorum.Writer;
import folkmoot.protocol.quorum.WriterRule;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The rules of quorum keyspaces, each time with one broken as other stores have broken it.
 *
 * <p>Not here: a replica that hears a lost disk. It takes a message that arrives after all members
 * have forgotten a deletion, and 700 seeds did not bring that about. {@code QuorumStoriesTest}
 * tells such a story. {@code QuorumNodesTest} has a clock that is far ahead.
 */
final class QuorumMutants {
  /**
   * One of them.
   *
   * @param mistake what is done wrong
   */
  record QuorumMutant(String mistake, QuorumRules rules) {
    @Override
    public String toString() {
      return "quorum: " + mistake;
    }
  }

  private static final MergeRule JOIN = MergeRule.join();

  private QuorumMutants() {}

  private static QuorumMutant of(String mistake, Object rule) {
    return new QuorumMutant(mistake, QuorumRules.standard().with(rule));
  }

  static List<QuorumMutant> all() {
    return List.of(
        of("a write replaces nothing unless its client has read all", wholeVectors()),
        of(
            "an empty disk counts writes under the name of the lost one",
            (WriterRule) node -> new Writer(node.nodeId(), 0)),
        of("a write is sent before it is durable", hasty(Revealed.WRITE)),
        of("a copy is reported before it is durable", hasty(Revealed.COPY)),
        of(
            "a merge ignores what was seen",
            (MergeRule) (own, other, seen) -> JOIN.merge(own, other, SeenWrites.NONE)),
        of("a deletion is forgotten when a majority has it", forgetsEarly()),
        of("the latest of the siblings is kept", (MergeRule) QuorumMutants::latestOnly),
        of(
            "a write is timed by the clock alone",
            (TimeRule) (wall, highest, context) -> Math.max(wall, highest + 1)),
        of(
            "a repair overwrites",
            (MergeRule)
                (own, other, seen) ->
                    other instanceof KeyState.Nothing
                        ? JOIN.merge(own, other, seen)
                        : Optional.of(other)),
        of("a read does not wait for its repair", (RepairRule) (level, members) -> false),
        of("an empty replica counts", (VoiceRule) (members, compared, replies) -> true),
        of("a member that answers twice counts twice", countsMessages()),
        of(
            "catch-up claims more than it has brought",
            (ClaimRule) (told, ofSender, isLast) -> told.with(ofSender)),
        of("of equal times the first that comes wins", (MergeRule) QuorumMutants::firstCome),
        of("a merge takes no more than two siblings", (MergeRule) QuorumMutants::atMostTwo));
  }

  /** Only a clock that jumps shows these. */
  static List<QuorumMutant> ofClocks() {
    return List.of(
        of("a clock that has jumped is believed", (JumpRule) ahead -> true),
        of(
            "a write that is far ahead raises the time of its partition",
            (HorizonRule) (clocks, members) -> Long.MAX_VALUE),
        of(
            "a node that starts trusts its own clock",
            (HorizonRule) (clocks, members) -> HorizonRule.byMostClocks().horizon(clocks, 1)));
  }

  private static WriteRule wholeVectors() {
    WriteRule exact = WriteRule.exact();
    return (policy, own, seen, write) -> {
      boolean isAll =
          policy == ConflictPolicy.LWW
              || own.isEmpty()
              || write.context().isEmpty()
              || write.context().get().past().covers(((Siblings) own.get()).past());
      if (isAll) return exact.apply(policy, own, seen, write);
      KeyState after = exact.apply(policy, own, seen, write);
      SortedMap<Dot, Version> versions = new TreeMap<>(((Siblings) own.get()).versions());
      versions.putAll(((Siblings) after).versions());
      return new Siblings(versions, ((Siblings) after).past());
    };
  }

  private static DurabilityRule hasty(Revealed what) {
    return revealed -> revealed != what;
  }

  private static CollectRule forgetsEarly() {
    return (deleted, reports) -> {
      long have =
          reports.latest().values().stream()
              .filter(report ->
                  deleted instanceof Latest latest
                      ? report.seen().has(latest.dot())
                      : report.seen().prefix().covers(((Siblings) deleted).past()))
              .count();
      return have > reports.roster().members().size() / 2;
    };
  }

  private static Optional<KeyState> latestOnly(
      Optional<KeyState> own, KeyState other, SeenWrites seen) {
    return JOIN.merge(own, other, seen)
        .map(state -> state instanceof Siblings siblings ? latestOnly(siblings) : state);
  }

  private static KeyState latestOnly(Siblings siblings) {
    SortedMap<Dot, Version> left = new TreeMap<>();
    siblings.versions().entrySet().stream()
        .max(Comparator.comparingLong(each -> each.getValue().timeMicros()))
        .ifPresent(latest -> left.put(latest.getKey(), latest.getValue()));
    return new Siblings(left, siblings.past());
  }

  private static CountRule countsMessages() {
    CountRule members = CountRule.members();
    return (level, answers, placement) ->
        members.isEnough(level, answers, placement)
            || answers.size() >= level.least(placement.datacenters().size());
  }

  private static Optional<KeyState> atMostTwo(
      Optional<KeyState> own, KeyState other, SeenWrites seen) {
    Optional<KeyState> merged = JOIN.merge(own, other, seen);
    boolean isTooMany =
        merged.isPresent()
            && merged.get() instanceof Siblings siblings
            && siblings.versions().size() > 2;
    return isTooMany ? own : merged;
  }

  private static Optional<KeyState> firstCome(
      Optional<KeyState> own, KeyState other, SeenWrites seen) {
    boolean isTie =
        own.isPresent()
            && own.get() instanceof Latest mine
            && other instanceof Latest theirs
            && mine.timeMicros() == theirs.timeMicros();
    return isTie ? own : JOIN.merge(own, other, seen);
  }
}
