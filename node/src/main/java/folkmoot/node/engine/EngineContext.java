package folkmoot.node.engine;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.node.crypto.Signatures;
import folkmoot.node.journal.Journal;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.Transport;
import folkmoot.node.watch.Watches;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.Voter;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What a node gives to each of its engines. What only one engine needs is given to its constructor.
 *
 * @param self this node and its disk
 * @param incarnation number of this start of the node on this disk, ascending from 1
 * @param directory the keyspaces that this node knows, who keeps them, and the public keys of nodes
 * @param transport carries messages to and from other nodes
 * @param journal keeps the logs of all engines that have one
 * @param watches is told where the changes of groups can be watched
 * @param node is told which groups are closed or have moved
 * @param signatures signs as this node, and verifies what others have signed
 */
public record EngineContext(
    Voter self,
    long incarnation,
    KeyspaceCache directory,
    ActorRef<Transport.Command> transport,
    ActorRef<Journal.Command> journal,
    ActorRef<Watches.Command> watches,
    ActorRef<Engine.Notice> node,
    Clock clock,
    RandomGenerator random,
    Signatures signatures,
    Meters meters) {}
