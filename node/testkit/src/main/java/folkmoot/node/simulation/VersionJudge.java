package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import java.util.HashMap;
import java.util.Map;

/** Judges that no key of a keyspace name has one committed version for two values. */
final class VersionJudge {
  private record Version(String keyspace, String key, long number) {}

  private final ViolationLog log;
  private final Map<Version, String> values = new HashMap<>();

  VersionJudge(ViolationLog log) {
    this.log = log;
  }

  void told(String group, Operation asked, ClientReply reply) {
    if (reply.seen().provisional()) return;
    if (asked instanceof Operation.Put put && reply instanceof ClientReply.Written written)
      note(new Version(Keyspace.nameOf(group), put.key(), written.version()), put.value());
    if (asked instanceof Operation.Read read && reply instanceof ClientReply.Found found)
      note(new Version(Keyspace.nameOf(group), read.key(), found.version()), found.value());
  }

  private void note(Version version, byte[] value) {
    String text = new String(value, UTF_8);
    String first = values.computeIfAbsent(version, unseen -> text);
    log.check(first.equals(text), "versions: %s was %s, and is %s", version, first, text);
  }

  /** Returns the reply with the index for its version, as the judges of one log need it. */
  static ClientReply withoutBase(ClientReply reply, long base) {
    if (reply instanceof ClientReply.Found it)
      return new ClientReply.Found(
          it.requestId(), it.value(), it.version() - base, it.given(), it.served());
    if (reply instanceof ClientReply.Written it)
      return new ClientReply.Written(
          it.requestId(),
          it.version() - base,
          it.copies(),
          it.count(),
          it.at(),
          it.served(),
          it.firstLeader());
    return reply;
  }
}
