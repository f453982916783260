package folkmoot.node.transport;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.membership.NodeHeartbeat;
import java.util.Optional;

/** Encodes the most frequent message of an idle node. Absent fields at its end are left out. */
final class HeartbeatCodec {
  static final byte KIND = 47;

  private HeartbeatCodec() {}

  static byte[] encode(byte version, NodeHeartbeat beat) {
    ByteWriter into =
        new ByteWriter().code(version).code(KIND).bits(beat.number()).bits(beat.echoed());
    beat.replicas()
        .ifPresent(replicas -> {
          into.bits(replicas.version()).bits(replicas.known()).flag(replicas.mayPause());
          replicas.ids().ifPresent(ids -> into.list(ids, into::bits));
        });
    return into.toBytes();
  }

  static NodeHeartbeat decode(ByteReader from) {
    from.fixed(2);
    return new NodeHeartbeat(
        from.bits(), from.bits(), from.hasMore() ? Optional.of(replicas(from)) : Optional.empty());
  }

  private static NodeHeartbeat.Replicas replicas(ByteReader from) {
    return new NodeHeartbeat.Replicas(
        from.bits(),
        from.bits(),
        from.flag(),
        from.hasMore() ? Optional.of(from.list(from::bits)) : Optional.empty());
  }
}
