package folkmoot.protocol.raft;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The content of a log entry that changes the voters (Raft §6).
 *
 * <p>Its bytes are those of a {@link ByteWriter}: the revision, then a list of one or two lists of
 * voters, each a node id and a disk id.
 *
 * @param revision of the group in the catalog that asked for the change; 0 for the founders
 */
public record ConfigurationEntry(long revision, Configuration configuration) {
  /** Returns the command of the log entry. */
  public byte[] command() {
    return StoreCommandCodec.encode(new StoreCommand.Configure(encode()));
  }

  byte[] encode() {
    ByteWriter into = new ByteWriter().number(revision);
    into.list(
        configuration.majorities(),
        voters ->
            into.list(
                List.copyOf(voters), voter -> into.text(voter.nodeId()).text(voter.diskId())));
    return into.toBytes();
  }

  public static ConfigurationEntry of(LogEntry entry) {
    return decode(
        ((StoreCommand.Configure) StoreCommandCodec.decode(entry.command())).configuration());
  }

  public static ConfigurationEntry decode(byte[] bytes) {
    return ByteReader.readAll(
        bytes,
        from ->
            new ConfigurationEntry(
                from.number(), new Configuration(from.list(() -> voters(from)))));
  }

  private static SortedSet<Voter> voters(ByteReader from) {
    return new TreeSet<>(from.list(() -> new Voter(from.text(), from.text())));
  }
}
