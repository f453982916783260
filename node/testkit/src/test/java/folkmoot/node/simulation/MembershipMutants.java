package folkmoot.node.simulation;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.placement.RemovalRule;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.ConfigurationEntry;
import folkmoot.protocol.raft.ConfigurationRule;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.ParticipationRule;
import folkmoot.protocol.raft.ReconfigureRule;
import folkmoot.protocol.raft.ThrottleRule;
import folkmoot.protocol.raft.Voter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Mistakes in membership changes. Most of them were once made by a well-known implementation. */
final class MembershipMutants {
  private MembershipMutants() {}

  static Map<String, Object> all() {
    Map<String, Object> all = new LinkedHashMap<>();
    configurations(all);
    steps(all);
    participation(all);
    placement(all);
    return all;
  }

  private static void configurations(Map<String, Object> all) {
    all.put(
        "a truncated configuration still counts",
        new ConfigurationRule() {
          @Override
          public boolean isTruncated(long index, long truncateFrom) {
            return false;
          }
        });
    all.put(
        "after a restart only the state says who votes",
        new ConfigurationRule() {
          @Override
          public List<LogEntry> atStart(List<LogEntry> inLog, long appliedIndex) {
            return inLog.stream().filter(entry -> entry.index() <= appliedIndex).toList();
          }
        });
    all.put(
        "a new copy begins with the members of the catalog",
        new ConfigurationRule() {
          @Override
          public Configuration initial(SortedSet<Voter> founders, SortedSet<Voter> wanted) {
            return Configuration.of(wanted);
          }
        });
    all.put(
        "the configuration outlives a snapshot",
        new ConfigurationRule() {
          @Override
          public ConfigurationEntry installed(
              ConfigurationEntry ofSnapshot, ConfigurationEntry before) {
            return before;
          }
        });
    all.put(
        "copies are counted by the catalog",
        new ConfigurationRule() {
          @Override
          public Configuration counted(Configuration ofLog, SortedSet<Voter> wanted) {
            return Configuration.of(wanted);
          }
        });
  }

  private static void steps(Map<String, Object> all) {
    all.put(
        "a new leader changes the configuration at once",
        new ReconfigureRule() {
          @Override
          public boolean mayChange(boolean isLatestCommitted, boolean isOwnTermCommitted) {
            return isLatestCommitted;
          }
        });
    all.put(
        "a joint configuration is left before it is committed",
        new ReconfigureRule() {
          @Override
          public boolean mayChange(boolean isLatestCommitted, boolean isOwnTermCommitted) {
            return isOwnTermCommitted;
          }
        });
    all.put(
        "a learner is promoted at once",
        new ReconfigureRule() {
          @Override
          public boolean isCaughtUp(long durable, long recentCommit, boolean answers) {
            return true;
          }
        });
    all.put(
        "two voters are exchanged at once",
        new ReconfigureRule() {
          @Override
          public int stepSize(boolean isExchange, int smaller) {
            return 2;
          }
        });
    all.put(
        "a leader obeys an old catalog",
        new ReconfigureRule() {
          @Override
          public boolean obeys(long catalogRevision, long logRevision) {
            return true;
          }
        });
    all.put(
        "a snapshot is fetched at a constant rate",
        new ThrottleRule() {
          @Override
          public boolean isLifted(long heldBytes, long limit) {
            return false;
          }
        });
  }

  private static void participation(Map<String, Object> all) {
    all.put(
        "a replica votes by its own configuration",
        new ParticipationRule() {
          @Override
          public boolean answersCandidate(Configuration own, Voter self, Voter candidate) {
            return own.isVoter(self) && own.isVoter(candidate);
          }
        });
    all.put(
        "a replica that is being removed does not stand",
        new ParticipationRule() {
          @Override
          public boolean stands(boolean isInLatest, boolean isInCommitted) {
            return isInLatest;
          }
        });
    all.put(
        "a leader gives up when it has appended its removal",
        new ParticipationRule() {
          @Override
          public boolean leads(boolean isInLatest, boolean isInCommitted) {
            return isInLatest;
          }
        });
    all.put(
        "a new voter starts no election timer",
        new ParticipationRule() {
          @Override
          public boolean startsTimer(boolean stands, boolean isRunning) {
            return false;
          }
        });
    all.put(
        "a moving group rests",
        new ParticipationRule() {
          @Override
          public boolean mayRest(boolean isMoving) {
            return true;
          }
        });
    all.put(
        "an empty copy answers reads",
        new ParticipationRule() {
          @Override
          public boolean serves(boolean isFounder, boolean hasCaughtUp) {
            return true;
          }
        });
  }

  private static void placement(Map<String, Object> all) {
    all.put(
        "a copy comes back under its old replica id",
        new CatalogMutantsTest.Broken() {
          @Override
          public Voter newReplica(Voter disk, long revision) {
            return disk;
          }
        });
    all.put(
        "a copy is deleted when the catalog wants others",
        new CatalogMutantsTest.Broken() {
          @Override
          public boolean keeps(Keyspace.Group group, String nodeId) {
            return group.members().stream().anyMatch(copy -> copy.nodeId().equals(nodeId));
          }
        });
    all.put(
        "a removal may cost the majority",
        new RemovalRule() {
          @Override
          public SortedSet<String> withoutMajority(
              Catalog catalog, String nodeId, EngineTypes types, SortedSet<Voter> heard) {
            return new TreeSet<>();
          }
        });
  }
}
