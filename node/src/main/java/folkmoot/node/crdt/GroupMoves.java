package folkmoot.node.crdt;

import folkmoot.node.engine.Engine;
import folkmoot.protocol.crdt.CrdtMessage;
import folkmoot.protocol.monitor.EngineReport;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;

/** Keeps a {@link GroupMove} for each moving group, and tells the node of those that are done. */
final class GroupMoves {
  private final CrdtGroups groups;
  private final LocalEntries entries;
  private final ActorRef<FenceWriter.Write> fences;
  private final ActorRef<Engine.Notice> node;
  private final ActorRef<GossipPacer.Pause> pacer;
  private final SortedMap<String, GroupMove> moves = new TreeMap<>();

  GroupMoves(
      CrdtGroups groups,
      LocalEntries entries,
      ActorRef<FenceWriter.Write> fences,
      ActorRef<Engine.Notice> node,
      ActorRef<GossipPacer.Pause> pacer) {
    this.groups = groups;
    this.entries = entries;
    this.fences = fences;
    this.node = node;
    this.pacer = pacer;
  }

  void onGroupsChanged(Collection<Pending> pending) {
    moves.values().removeIf(move -> !move.isCurrent());
    for (String group : groups.ids()) {
      if (groups.rule(group).group().move().isEmpty() || groups.isBehind(group)) continue;
      moves.computeIfAbsent(group, id -> new GroupMove(id, groups, entries, pending));
      fence(group);
    }
    paceGossip();
  }

  void onTick() {
    moves.forEach((group, move) -> {
      fence(group);
      move.onTick();
      if (move.isDone()) node.tell(new Engine.StepDone(group, groups.revision(group), true));
    });
    paceGossip();
  }

  /** Pauses the gossip while a move is bringing this disk what gossip would send it once more. */
  private void paceGossip() {
    boolean isFilling = moves.values().stream().anyMatch(GroupMove::isFillingThisDisk);
    pacer.tell(new GossipPacer.Pause(isFilling));
  }

  private void fence(String group) {
    if (!groups.isFenced(group))
      fences.tell(
          new FenceWriter.Write(group, new Fence(groups.revision(group), groups.isLeaving(group))));
  }

  void onMessage(CrdtMessage message) {
    GroupMove move = moves.get(message.group());
    if (move != null) move.onMessage(message);
  }

  void report(ActorRef<EngineReport> monitor) {
    moves.values().forEach(move -> monitor.tell(move.report()));
  }
}
