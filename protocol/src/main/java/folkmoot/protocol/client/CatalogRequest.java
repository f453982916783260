package folkmoot.protocol.client;

import folkmoot.protocol.Internal;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceChange;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.VersionPin;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What a gateway asks of the catalog of its node; answered exactly once, at the latest when {@code
 * timeLeft} is over.
 */
public sealed interface CatalogRequest {
  Duration timeLeft();

  ActorRef<CatalogReply> replyTo();

  /** What there is: one keyspace, or all. What was created before this was asked is seen. */
  record Show(Optional<String> name, Duration timeLeft, ActorRef<CatalogReply> replyTo)
      implements CatalogRequest {}

  /** Create a keyspace; answered when it serves. */
  record Create(
      String name, KeyspaceSettings settings, Duration timeLeft, ActorRef<CatalogReply> replyTo)
      implements CatalogRequest {}

  /** Changes a keyspace. It is answered by {@code Altered} before the copies have moved. */
  record Alter(
      String name, KeyspaceChange change, Duration timeLeft, ActorRef<CatalogReply> replyTo)
      implements CatalogRequest {}

  /** Begins a split, or cancels it with the present number. {@code Altered} answers it at once. */
  record Split(String name, int partitions, Duration timeLeft, ActorRef<CatalogReply> replyTo)
      implements CatalogRequest {}

  /** Records the next step of a split, or the splits of a backup. {@code Advanced} answers it. */
  record AdvanceSplit(
      String name, UnaryOperator<Keyspace> step, Duration timeLeft, ActorRef<CatalogReply> replyTo)
      implements CatalogRequest {}

  /** Sets or removes the pin of a type of entities. {@code Altered} answers it. */
  @Internal
  record Pin(
      String name,
      String type,
      Optional<VersionPin> pin,
      Duration timeLeft,
      ActorRef<CatalogReply> replyTo)
      implements CatalogRequest {}

  /** Drop a keyspace with all that is in it. */
  record Drop(String name, Duration timeLeft, ActorRef<CatalogReply> replyTo)
      implements CatalogRequest {}

  /**
   * Say that a node is on the disk on which it is now, and that all others it had are gone for
   * good.
   *
   * @param diskId of that disk, so that nothing else is said by mistake; empty for whichever it is
   */
  record Replace(
      String nodeId, Optional<String> diskId, Duration timeLeft, ActorRef<CatalogReply> replyTo)
      implements CatalogRequest {}

  /**
   * Record the public keys of nodes that a keyspace needs and that are missing. The node that leads
   * the group {@code system} asks for it, no client does.
   */
  record RecordKeys(Duration timeLeft, ActorRef<CatalogReply> replyTo) implements CatalogRequest {}

  /** Show the nodes and the moves, with all changes that were made before this was asked. */
  record ShowNodes(Duration timeLeft, ActorRef<CatalogReply> replyTo) implements CatalogRequest {}

  /** Make a running node a member. */
  record AddNode(String nodeId, Duration timeLeft, ActorRef<CatalogReply> replyTo)
      implements CatalogRequest {}

  /** Move all copies away from a node, and then remove it. */
  record RemoveNode(String nodeId, Duration timeLeft, ActorRef<CatalogReply> replyTo)
      implements CatalogRequest {}

  /**
   * Record the steps that the engines of this node have finished; without steps, begin the next
   * moves. No client asks for it.
   */
  record Advance(List<Step> steps, Duration timeLeft, ActorRef<CatalogReply> replyTo)
      implements CatalogRequest {}

  /**
   * Exchanges a silent disk for a volunteer. No client asks for it, and {@code Advanced} answers
   * it.
   *
   * @param step returns the catalog as it is if the checks of the repair do not hold for it
   */
  record Repair(UnaryOperator<Catalog> step, Duration timeLeft, ActorRef<CatalogReply> replyTo)
      implements CatalogRequest {}

  /** A moving group has done what this revision asks for. The last step ends the move. */
  record Step(String group, long revision, boolean isLast) {}

  /**
   * Let the groups that have lost their majority go on from their best surviving copies.
   *
   * @param lost the ids of the nodes that will never come back
   * @param preview true to change nothing
   * @param keepsPositions true to give new events the positions of lost ones
   */
  record Recover(
      SortedSet<String> lost,
      boolean preview,
      boolean keepsPositions,
      Duration timeLeft,
      ActorRef<CatalogReply> replyTo)
      implements CatalogRequest {
    public Recover(
        SortedSet<String> lost,
        boolean preview,
        Duration timeLeft,
        ActorRef<CatalogReply> replyTo) {
      this(lost, preview, false, timeLeft, replyTo);
    }
  }

  /** Record that these copies have taken over: the last part of {@link Recover}. */
  record RecordRecovery(
      SortedSet<String> lost,
      List<CatalogReply.Survivor> survivors,
      Duration timeLeft,
      ActorRef<CatalogReply> replyTo)
      implements CatalogRequest {}

  /**
   * Create the keyspace {@code _services}, unless it is there. It is answered by {@code Shown}
   * without keyspaces once this node knows of it.
   */
  record CreateServices(Duration timeLeft, ActorRef<CatalogReply> replyTo)
      implements CatalogRequest {}

  /**
   * Raise the format, if all members allow that. It is answered as {@link CreateServices}, or by
   * {@code NotAllUpdated}.
   */
  record RaiseLevel(int level, Duration timeLeft, ActorRef<CatalogReply> replyTo)
      implements CatalogRequest {}
}
