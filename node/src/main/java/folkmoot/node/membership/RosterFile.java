package folkmoot.node.membership;

import folkmoot.node.journal.Disk;
import folkmoot.node.journal.SyncRefusedException;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.membership.NodeRoster;
import folkmoot.protocol.raft.Voter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the latest members and disk assignments that a node has learned. After a crash its catalog
 * may be older, and only a leader can bring it up to date: this file says where to find one.
 *
 * <p>The format is big-endian: a version byte; revision 8, number of members 4, node id, disk id
 * and address of each; number of decisions 8, number of assignments 4, node id and disk id of each;
 * CRC32C of everything before it 4. Texts are as in {@link IdentityCodec}.
 *
 * <p>Other nodes know all of this, too. So a node goes on if it cannot read or write the file,
 * unless the sync of its folder is refused.
 */
record RosterFile(NodeRoster roster, DiskAssignments disks) {
  static final String NAME = "roster";
  static final RosterFile NONE = new RosterFile(NodeRoster.NONE, DiskAssignments.NONE);

  private static final byte VERSION = 1;
  private static final Logger LOG = LoggerFactory.getLogger(RosterFile.class);

  static RosterFile read(Disk disk) {
    try {
      return disk.list().contains(NAME) ? decode(SmallFile.read(disk, NAME)) : NONE;
    } catch (IOException unreadable) {
      LOG.warn("the file {} is ignored: {}", NAME, unreadable.toString());
      return NONE;
    }
  }

  /** Returns false if the disk did not take it. */
  boolean write(Disk disk) {
    try {
      SmallFile.replace(disk, NAME, encode());
      return true;
    } catch (SyncRefusedException refused) {
      throw new UncheckedIOException(refused);
    } catch (IOException failed) {
      LOG.debug("the file {} was not written", NAME, failed);
      return false;
    }
  }

  private byte[] encode() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream into = new DataOutputStream(bytes);
    into.writeByte(VERSION);
    into.writeLong(roster.revision());
    into.writeInt(roster.members().size());
    for (Map.Entry<Voter, String> member : roster.members().entrySet()) {
      into.writeUTF(member.getKey().nodeId());
      into.writeUTF(member.getKey().diskId());
      into.writeUTF(member.getValue());
    }
    into.writeLong(disks.decisions());
    into.writeInt(disks.byNode().size());
    for (Map.Entry<String, String> assignment : disks.byNode().entrySet()) {
      into.writeUTF(assignment.getKey());
      into.writeUTF(assignment.getValue());
    }
    into.writeInt(IdentityCodec.checksum(bytes.toByteArray(), bytes.size()));
    return bytes.toByteArray();
  }

  private static RosterFile decode(byte[] bytes) throws IOException {
    int length = bytes.length - Integer.BYTES;
    if (length < 1
        || ByteBuffer.wrap(bytes).getInt(length) != IdentityCodec.checksum(bytes, length))
      throw new IOException("its checksum does not match its content");
    DataInputStream from = new DataInputStream(new ByteArrayInputStream(bytes));
    if (from.readByte() != VERSION) throw new IOException("it has an unknown version");
    long revision = from.readLong();
    SortedMap<Voter, String> members = new TreeMap<>();
    for (int left = from.readInt(); left > 0; left--)
      members.put(new Voter(from.readUTF(), from.readUTF()), from.readUTF());
    long decisions = from.readLong();
    SortedMap<String, String> byNode = new TreeMap<>();
    for (int left = from.readInt(); left > 0; left--) byNode.put(from.readUTF(), from.readUTF());
    return new RosterFile(
        new NodeRoster(revision, members), new DiskAssignments(decisions, byNode));
  }
}
