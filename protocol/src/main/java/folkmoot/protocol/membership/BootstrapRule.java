package folkmoot.protocol.membership;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Decides how a node comes to belong to a cluster. An interface, so that a test can hand in a
 * broken one and see that it is found out.
 */
public interface BootstrapRule {
  /** The rule as it must be. */
  BootstrapRule STRICT = new StrictBootstrapRule();

  /** What a node that just learned {@code greetings} has to do. */
  Decision decide(LocalNode node, KnownPeers knownPeers);

  /**
   * Tells whether a node must give up the cluster that it has founded alone. It does if another
   * cluster has a member with its id and address: then it has lost its disk, and its own cluster
   * would answer for data that it does not have.
   *
   * @param roster the members of its own cluster; one that has added nodes never yields
   */
  default boolean yields(LocalNode node, NodeRoster roster, Hello hello) {
    boolean isAlone =
        !roster.isFromCatalog()
            && node.founding().filter(own -> own.voters().equals(Set.of(node.self()))).isPresent();
    return isAlone && !hello.founding().equals(node.founding()) && node.isMemberFor(hello);
  }

  /** What to do. */
  sealed interface Decision {}

  /**
   * Not yet.
   *
   * @param reason one sentence for a human: who is missing, or who differs and how
   */
  record Wait(String reason) implements Decision {}

  /** All configured nodes are empty and know each other: this is what the cluster begins with. */
  record Found(InitialMembers founding) implements Decision {}

  /**
   * There is a cluster already.
   *
   * @param asVoter true if this node with this disk is one of its founders, else it observes
   */
  record Join(InitialMembers founding, boolean asVoter) implements Decision {
    static Join of(InitialMembers founding, LocalNode node) {
      return new Join(founding, founding.voters().contains(node.self()));
    }
  }

  /**
   * What is wrong with who somebody says to be: the node id of another, or not the configured one.
   *
   * @return one sentence, empty if nothing is wrong
   */
  static Optional<String> objection(LocalNode node, KnownPeers knownPeers, Hello hello) {
    String nodeId = hello.self().nodeId();
    String expected = node.expectedIds().get(hello.address());
    if (expected != null && !expected.equals(nodeId)) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "PEERS says that %s is %s, but it calls itself %s",
              hello.address(),
              expected,
              nodeId));
    }
    String namesake =
        nodeId.equals(node.self().nodeId()) ? node.address() : knownPeers.namesakeOf(hello);
    if (namesake.isEmpty() || namesake.equals(hello.address())) return Optional.empty();
    return Optional.of(
        String.format(
            Locale.ROOT,
            "two nodes call themselves %s: %s and %s",
            nodeId,
            namesake,
            hello.address()));
  }
}
