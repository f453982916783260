package folkmoot.protocol.raft;

/**
 * Who may vote: a node together with the disk that holds its promises. A node that comes back with
 * another disk is another voter, so that amnesia cannot vote twice.
 */
public record Voter(String nodeId, String diskId) implements Comparable<Voter> {

  @Override
  public int compareTo(Voter other) {
    if (this == other) return 0;
    int byNode = nodeId.compareTo(other.nodeId);
    return byNode != 0 ? byNode : diskId.compareTo(other.diskId);
  }

  @Override
  public String toString() {
    return nodeId + "/" + diskId;
  }

  /**
   * Returns the replica id of a copy that was added to this disk in a revision of its group: {@code
   * node/disk@7}. A copy that comes back to a disk is thus another voter. Founders have revision 0
   * and no suffix.
   */
  public Voter since(long revision) {
    int suffix = diskId.indexOf('@');
    String disk = suffix < 0 ? diskId : diskId.substring(0, suffix);
    return new Voter(nodeId, revision == 0 ? disk : disk + "@" + revision);
  }

  /** Returns the revision in which this copy was added; 0 for a founder. */
  public long addedIn() {
    int suffix = diskId.indexOf('@');
    return suffix < 0 ? 0 : Long.parseLong(diskId.substring(suffix + 1));
  }

  /** Returns the node and disk of this copy, without its revision. */
  public Voter disk() {
    return diskId.indexOf('@') < 0 ? this : since(0);
  }
}
