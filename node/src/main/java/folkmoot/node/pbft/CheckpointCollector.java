package folkmoot.node.pbft;

import folkmoot.protocol.pbft.Certificate;
import folkmoot.protocol.pbft.Members;
import folkmoot.protocol.pbft.PbftMessage.Checkpoint;
import folkmoot.protocol.pbft.PbftRules;
import folkmoot.protocol.pbft.Signed;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Collects the CHECKPOINT messages of the members until a checkpoint is stable (Castro and Liskov
 * 1999, §4.3).
 */
final class CheckpointCollector {
  /** Most checkpoints of one member that are remembered: more than there are in a window. */
  private static final int REMEMBERED = 8;

  private final Members members;
  private final PbftRules rules;
  private final ActorRef<? super PbftReplica.CheckpointStable> replica;

  /** By member, then by number: its signature and what it has signed. */
  private final SortedMap<String, TreeMap<Long, Signed<Checkpoint>>> received = new TreeMap<>();

  private long stable;

  private CheckpointCollector(
      Members members, PbftRules rules, ActorRef<? super PbftReplica.CheckpointStable> replica) {
    this.members = members;
    this.rules = rules;
    this.replica = replica;
  }

  /**
   * @param replica is told each stable checkpoint with its proof
   */
  static Behavior<Signed<Checkpoint>> create(
      Members members, PbftRules rules, ActorRef<? super PbftReplica.CheckpointStable> replica) {
    return Behaviors.setup(context -> {
      CheckpointCollector collector = new CheckpointCollector(members, rules, replica);
      return Behaviors.receiveMessage(signed -> {
        collector.collect(signed);
        return Behaviors.same();
      });
    });
  }

  private void collect(Signed<Checkpoint> signed) {
    Checkpoint checkpoint = signed.message();
    if (checkpoint.sequence() <= stable) return;
    TreeMap<Long, Signed<Checkpoint>> own =
        received.computeIfAbsent(signed.signer(), first -> new TreeMap<>());
    own.put(checkpoint.sequence(), signed);
    while (own.size() > REMEMBERED) own.pollFirstEntry();
    SortedMap<String, byte[]> signatures = new TreeMap<>();
    received.forEach((member, checkpoints) -> {
      Signed<Checkpoint> same = checkpoints.get(checkpoint.sequence());
      if (same != null && same.message().equals(checkpoint))
        signatures.put(member, same.signature());
    });
    if (!rules.checkpoint().isStable(members, signatures.size())) return;
    stable = checkpoint.sequence();
    received.values().forEach(each -> each.headMap(stable, true).clear());
    replica.tell(new PbftReplica.CheckpointStable(new Certificate<>(checkpoint, signatures)));
  }
}
