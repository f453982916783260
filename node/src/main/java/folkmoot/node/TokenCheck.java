package folkmoot.node;

import folkmoot.protocol.membership.NodeRoster;
import folkmoot.protocol.membership.Speaks;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Ends the start of a node without an access file if all other members have one, since it would
 * serve their data to anybody. It decides once, when it first hears its cluster, so a node that
 * runs never stops while tokens are turned on.
 *
 * <p>A node need not wait for all members: each one with a file names those that have none.
 */
final class TokenCheck {
  static final String REFUSAL =
      "the other members of this cluster ask for tokens, so this node would serve their data to"
          + " anybody: give it their ACCESS_FILE, or set INSECURE=true";

  private final String self;
  private final boolean hasTokens;

  /** Has {@link Speaks#withoutTokens} of each node that was heard. */
  private final SortedMap<String, Optional<List<String>>> heard = new TreeMap<>();

  private NodeRoster roster = NodeRoster.NONE;
  private boolean isDecided;

  /**
   * @param mayLackTokens true if the node goes on in any case
   */
  TokenCheck(String self, boolean hasTokens, boolean mayLackTokens) {
    this.self = self;
    this.hasTokens = hasTokens;
    this.isDecided = hasTokens || mayLackTokens;
  }

  /** Adds what this node knows to its greeting. */
  synchronized Speaks addTo(Speaks own) {
    if (!hasTokens) return own;
    return own.withTokens(
        heard.keySet().stream().filter(id -> roster.has(id) && heard.get(id).isEmpty()).toList());
  }

  synchronized void onMembers(NodeRoster members) {
    roster = members;
  }

  synchronized void onPeerGone(String nodeId) {
    heard.remove(nodeId);
  }

  /**
   * Notes what another node has said, and tells whether this one must end.
   *
   * @param isInCluster false while the other node belongs to no cluster
   */
  synchronized boolean refusesAfter(String nodeId, Speaks speaks, boolean isInCluster) {
    heard.put(nodeId, speaks.withoutTokens());
    // The only member has had nobody to hear, and runs.
    if (roster.has(self) && roster.members().size() == 1) isDecided = true;
    if (isDecided || !isInCluster || roster.members().isEmpty()) return false;
    isDecided = true;
    return heard.values().stream()
        .allMatch(others -> others.isPresent() && others.get().stream().allMatch(self::equals));
  }
}
