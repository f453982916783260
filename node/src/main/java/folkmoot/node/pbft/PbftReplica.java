package folkmoot.node.pbft;

import folkmoot.node.crypto.Signatures;
import folkmoot.node.engine.Engine;
import folkmoot.node.journal.Journal;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.store.DiskBudget;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.pbft.Certificate;
import folkmoot.protocol.pbft.Epoch;
import folkmoot.protocol.pbft.Exchange;
import folkmoot.protocol.pbft.PbftMessage.Checkpoint;
import folkmoot.protocol.pbft.PbftRules;
import folkmoot.protocol.pbft.Signed;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Defines the actor that is a member of a PBFT group (Castro and Liskov 1999, §4). It reads its log
 * and its state ({@link ReplicaOpener}), and then takes part ({@link ActiveReplica}).
 *
 * <table>
 * <caption>Messages</caption>
 * <tr><th>message</th><th>sender</th><th>purpose</th></tr>
 * <tr><td>Received</td><td>MessageVerifier</td><td>an authentic message of another node</td></tr>
 * <tr><td>Reported</td><td>ConsensusInstance</td>
 *     <td>a batch is prepared or committed</td></tr>
 * <tr><td>CheckpointStable</td><td>CheckpointCollector</td><td>a checkpoint is stable</td></tr>
 * <tr><td>JournalSaid, StateSaid</td><td>Journal, StateMachine</td><td>their answers</td></tr>
 * <tr><td>StateFetched, FetchFailed</td><td>StateFetcher</td>
 *     <td>the state of another member is staged, or cannot be had</td></tr>
 * <tr><td>Execute</td><td>PbftGroups</td>
 *     <td>a client wants the state of this very replica</td></tr>
 * <tr><td>Revised</td><td>PbftGroups</td><td>an exchange begins, goes on or is undone</td></tr>
 * <tr><td>PeerDown</td><td>PbftGroups</td><td>the process of a node has ended</td></tr>
 * <tr><td>Resign, Close</td><td>PbftGroups</td><td>graceful stop</td></tr>
 * <tr><td>Tick, Gathered</td><td>itself</td><td>time has passed</td></tr>
 * </table>
 */
final class PbftReplica {
  sealed interface Command {}

  /**
   * An authentic message.
   *
   * @param attachment a batch or a part of a snapshot, or no bytes
   */
  record Received(Signed<?> signed, byte[] attachment) implements Command {}

  record Reported(ConsensusInstance.Report report) implements Command {}

  record CheckpointStable(Certificate<Checkpoint> proof) implements Command {}

  record JournalSaid(Journal.Event event) implements Command {}

  record StateSaid(StateMachine.Event event) implements Command {}

  /** The state after this batch is staged. */
  record StateFetched(long sequence) implements Command {}

  record FetchFailed() implements Command {}

  /** Read the state of this replica, or tell its status. */
  record Execute(ClientRequest request) implements Command {}

  /** The catalog has another revision of the group, in the same epoch. */
  record Revised(Optional<Exchange> exchange) implements Command {}

  record PeerDown(String nodeId) implements Command {}

  /** Leave the work of the primary to another member. */
  record Resign() implements Command {}

  /** Flush and stop. */
  record Close() implements Command {}

  /** The monitor asks for the state of this replica. */
  record Report(ActorRef<EngineReport> replyTo) implements Command {}

  /** Look at what is late. */
  record Tick() implements Command {}

  /** Requests have had time to gather. */
  record Gathered() implements Command {}

  /**
   * The parts of the node that a replica uses.
   *
   * @param storage the name of its log
   * @param node is told when a step of an exchange is done
   * @param stateMachine starts the state machine as a child of the replica
   * @param crypto where signatures are verified: it takes a thread for long
   * @param disk where snapshots are read
   * @param keptBytes most bytes of batches before the stable checkpoint that are kept for others
   * @param spareLogBytes the log may have so much more than twice what the replica keeps
   * @param observer is told each step
   * @param upToDate is run once, see {@link StartLag}
   */
  record Dependencies(
      Epoch epoch,
      Roster roster,
      String storage,
      String self,
      ActorRef<Engine.Notice> node,
      PbftRules rules,
      ActorRef<Transport.Command> transport,
      ActorRef<Journal.Command> journal,
      StateMachineStarter stateMachine,
      Signatures signatures,
      PublicKeys keys,
      MessageSigner.Loopback loopback,
      Adversary adversary,
      Clock clock,
      Props crypto,
      Props disk,
      LongSupplier keptBytes,
      long spareLogBytes,
      ReplicaMemory memory,
      DiskBudget.Room room,
      BooleanSupplier storesWrites,
      LargeAnswers answers,
      PbftObserver observer,
      Runnable upToDate) {}

  /** Starts the state machine of a replica. */
  @FunctionalInterface
  interface StateMachineStarter {
    ActorRef<StateMachine.Command> start(
        ActorContext<Command> replica, ActorRef<StateMachine.Event> replyTo);
  }

  private PbftReplica() {}

  static Behavior<Command> create(Dependencies dependencies) {
    return ReplicaOpener.create(dependencies);
  }
}
