package folkmoot.node;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.metrics.PrometheusMeters;
import folkmoot.node.crdt.CrdtDisk;
import folkmoot.node.crypto.Signatures;
import folkmoot.node.engine.EngineData;
import folkmoot.node.journal.MeteredDisk;
import folkmoot.node.membership.Identity;
import folkmoot.node.plugin.PluginData;
import folkmoot.node.plugin.Plugins;
import folkmoot.node.raft.ReplicaObserver;
import folkmoot.node.settings.NodeSettings;
import folkmoot.node.store.RocksStores;
import folkmoot.node.time.Clock;
import folkmoot.protocol.raft.RaftRules;
import folkmoot.protocol.raft.Voter;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/**
 * What a node is started with.
 *
 * @param disk holds journal and identity
 * @param identity who this disk is, already in its new incarnation
 * @param signatures signs with the key of this disk
 * @param crdt holds CRDT values
 * @param quorum holds the data of quorum keyspaces
 * @param rules by which its replicas decide
 * @param meters where its parts report
 * @param plugins add engines to those that every node has
 */
record NodeDependencies(
    NodeSettings settings,
    GatewaySettings gateway,
    MeteredDisk disk,
    Identity identity,
    Signatures signatures,
    RocksStores stores,
    CrdtDisk crdt,
    EngineData quorum,
    PluginData pluginData,
    Clock clock,
    RandomGenerator random,
    RaftRules rules,
    ReplicaObserver probe,
    PrometheusMeters meters,
    Plugins plugins) {

  Voter self() {
    return identity.voter();
  }

  long incarnation() {
    return identity.incarnation();
  }

  /** The public key of this node, in hexadecimal. */
  String publicKey() {
    return HexFormat.of().formatHex(signatures.publicKey());
  }
}
