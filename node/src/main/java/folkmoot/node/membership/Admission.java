package folkmoot.node.membership;

/** Tells an operator how to admit a node that waits. */
public final class Admission {
  private Admission() {}

  public static String howToAdd(String nodeId) {
    return "to add it, send POST /v1/cluster/nodes with {\"nodeId\":\""
        + nodeId
        + "\"} to a member (moot node add "
        + nodeId
        + ")";
  }

  public static String howToReplace(String nodeId) {
    return "if its former disk is lost, send PUT /v1/cluster/nodes/"
        + nodeId
        + "/disk to a member (moot node replace "
        + nodeId
        + ")";
  }
}
