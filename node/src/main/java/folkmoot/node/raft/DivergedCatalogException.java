package folkmoot.node.raft;

/** This copy of the catalog has applied changes that a recovery has given up. */
public final class DivergedCatalogException extends RuntimeException {
  private static final long serialVersionUID = 1;

  DivergedCatalogException() {
    super(
        "the cluster has recovered from a lost majority without this disk, whose catalog has changes"
            + " that were lost: put the data folder aside, and start the node with an empty one");
  }
}
