package folkmoot.node.membership;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.node.journal.Disk;
import folkmoot.node.journal.DiskFile;
import folkmoot.protocol.Invariants;
import folkmoot.protocol.membership.InitialMembers;
import folkmoot.protocol.membership.Start;
import folkmoot.protocol.raft.Voter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Who a node is, kept in the small file {@value #FILE} beside its journal: the disk id, drawn once;
 * the incarnation, one more at each start; and the founding, which once set never changes. A change
 * is durable before it is seen. Used by one thread at a time.
 */
public final class Identity {
  /** Name of the file on the {@link Disk} of the journal. */
  public static final String FILE = "identity";

  private static final String UNFINISHED = FILE + SmallFile.UNFINISHED;

  /** This file keeps restarts from counting up to a number that the other nodes accept. */
  private static final String OLD_COPY = "old-copy";

  private final Disk disk;
  private final long startId;
  private IdentityContent content;

  private Identity(Disk disk, IdentityContent content, long startId) {
    this.startId = startId;
    this.disk = disk;
    this.content = content;
  }

  /**
   * Begins an incarnation: when this returns, its number is durable and was never used before.
   *
   * @param disk holds this node's journal and nothing else
   * @param random draws the id of this start, and the disk id if the disk is empty; to be
   *     unpredictable in production
   * @throws IdentityRefused if the file is damaged, belongs to another node, or is missing where
   *     there is a journal: such a disk has given promises as a voter that it cannot name
   */
  public static Identity open(Disk disk, String nodeId, RandomGenerator random) throws IOException {
    List<String> files = disk.list();
    IdentityContent content =
        files.contains(FILE) ? read(disk, nodeId) : drawn(files, nodeId, random);
    if (files.contains(OLD_COPY)) throw new IOException(oldCopy(nodeId));
    Identity identity = new Identity(disk, content, random.nextLong());
    identity.write(content.startedAgain());
    return identity;
  }

  public Voter voter() {
    return new Voter(content.nodeId(), content.diskId());
  }

  Disk disk() {
    return disk;
  }

  public long incarnation() {
    return content.incarnation();
  }

  Start start() {
    return new Start(content.diskId(), content.incarnation(), Optional.of(startId));
  }

  /** Refuses all later starts on this disk, durably, and returns the reason. */
  String markAsOldCopy() throws IOException {
    String reason = oldCopy(content.nodeId());
    SmallFile.replace(disk, OLD_COPY, (reason + "\n").getBytes(UTF_8));
    return reason;
  }

  private static String oldCopy(String nodeId) {
    return "this data folder is an old copy, so it lacks votes and acknowledged writes: start the node"
        + " on its latest folder, or on an empty one and then run `moot node replace "
        + nodeId
        + "`";
  }

  public Optional<InitialMembers> founding() {
    return content.founding();
  }

  /** Belongs to this cluster from now on; durable when this returns. */
  public void belongTo(InitialMembers founding) throws IOException {
    if (content.founding().equals(Optional.of(founding))) return;
    Invariants.check(
        content.founding().isEmpty(),
        "a node of cluster %s stays in it, whoever else is met",
        content.founding().map(InitialMembers::clusterId).orElse("(none)"));
    write(content.belongingTo(founding));
  }

  private static IdentityContent drawn(List<String> files, String nodeId, RandomGenerator random)
      throws IdentityRefused {
    for (String file : files) {
      if (file.equals(UNFINISHED)) continue;
      throw new IdentityRefused(
          String.format(
              Locale.ROOT,
              "missing, but there is %s: this disk has a past that it cannot name",
              file));
    }
    String diskId = String.format(Locale.ROOT, "%016x%016x", random.nextLong(), random.nextLong());
    return new IdentityContent(nodeId, diskId, 0, Optional.empty());
  }

  private static IdentityContent read(Disk disk, String nodeId) throws IOException {
    try (DiskFile file = disk.open(FILE)) {
      if (file.size() > SmallFile.MOST_BYTES) {
        throw new IdentityRefused(
            String.format(Locale.ROOT, "damaged, it has %d bytes", file.size()));
      }
      ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
      file.read(0, bytes);
      IdentityContent content = IdentityCodec.decode(bytes.array());
      if (content.nodeId().equals(nodeId)) return content;
      throw new IdentityRefused(
          String.format(
              Locale.ROOT, "this disk belongs to %s, this node is %s", content.nodeId(), nodeId));
    }
  }

  private void write(IdentityContent changed) throws IOException {
    SmallFile.replace(disk, FILE, IdentityCodec.encode(changed));
    content = changed;
  }
}
