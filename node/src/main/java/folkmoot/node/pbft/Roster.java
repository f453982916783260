package folkmoot.node.pbft;

import folkmoot.protocol.pbft.Exchange;
import folkmoot.protocol.pbft.Members;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Knows with whom a replica talks: the members of its epoch, and a joining node. For any thread.
 */
final class Roster {
  private final Members members;
  private volatile Optional<Exchange> exchange;

  Roster(Members members, Optional<Exchange> exchange) {
    this.members = members;
    this.exchange = exchange;
  }

  /** The catalog has another revision of the group, in the same epoch. */
  void become(Optional<Exchange> next) {
    exchange = next;
  }

  Optional<Exchange> exchange() {
    return exchange;
  }

  /** Tells whether the catalog has decided that this epoch ends. */
  boolean isEnding() {
    return exchange.filter(Exchange::isDecided).isPresent();
  }

  boolean isJoining(String nodeId) {
    return exchange.flatMap(Exchange::joining).filter(nodeId::equals).isPresent();
  }

  /** Returns the members, and then the joining node. */
  List<String> all() {
    Optional<String> joining = exchange.flatMap(Exchange::joining);
    if (joining.isEmpty()) return members.nodeIds();
    List<String> all = new ArrayList<>(members.nodeIds());
    all.add(joining.get());
    return all;
  }
}
