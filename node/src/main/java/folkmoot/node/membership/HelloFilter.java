package folkmoot.node.membership;

import folkmoot.protocol.membership.BootstrapRule;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.InitialMembers;
import folkmoot.protocol.membership.KnownPeers;
import folkmoot.protocol.raft.Voter;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Decides which nodes this one listens to, and warns once of each that is refused. */
final class HelloFilter {
  private static final int MOST_WARNINGS = 256;

  private final ActorContext<Bootstrap.Command> context;
  private final AddressBook book;
  private final Identity identity;
  private final TreeSet<String> warnings = new TreeSet<>();

  HelloFilter(ActorContext<Bootstrap.Command> context, AddressBook book, Identity identity) {
    this.context = context;
    this.book = book;
    this.identity = identity;
  }

  /**
   * Tells whether the speaker belongs to this node's cluster, or to one that this node may join.
   */
  boolean isOfOwnCluster(Hello hello) {
    if (hello.founding().isEmpty()) return false;
    return identity.founding().isPresent()
        ? identity.founding().equals(hello.founding())
        : book.localNode().listensTo(hello);
  }

  /**
   * Says why the speaker's disk is refused, if it is. A member's id on an unknown disk at an
   * unknown address may be a slip, so an operator must confirm it.
   */
  Optional<String> objectionToDisk(Hello hello) {
    Voter node = hello.self();
    if (book.disks().of(node.nodeId()).isPresent()) return book.disks().objectionTo(node);
    boolean isUnconfirmed =
        book.roster().has(node.nodeId())
            && !book.roster().members().containsKey(node)
            && !book.expected().contains(hello.address());
    return isUnconfirmed
        ? Optional.of(
            node.nodeId()
                + " is a member with another disk and address; if that disk is lost, run `moot node replace`")
        : Optional.empty();
  }

  /**
   * True if the node is of this cluster, or may join it. A stranger without a cluster is answered,
   * so that it learns of this one, and no more.
   *
   * @param founding of this cluster
   * @param knownPeers whom this node has heard
   */
  boolean belongsHere(Hello hello, InitialMembers founding, KnownPeers knownPeers) {
    if (hello.founding().isEmpty() && !book.expected().contains(hello.address())) return false;
    if (hello.founding().isPresent() && !hello.founding().get().equals(founding)) {
      warnOnce(
          String.format(
              Locale.ROOT,
              "%s at %s belongs to another cluster, %s; this is %s",
              hello.self().nodeId(),
              hello.address(),
              hello.founding().get().clusterId(),
              founding.clusterId()));
      return false;
    }
    Optional<String> objection = BootstrapRule.objection(book.localNode(), knownPeers, hello);
    objection.ifPresent(this::warnOnce);
    return objection.isEmpty();
  }

  /** Logs a warning, unless it was logged before. */
  void warnOnce(String warning) {
    if (warnings.size() >= MOST_WARNINGS || !warnings.add(warning)) return;
    context.getLog().warn(warning);
  }
}
