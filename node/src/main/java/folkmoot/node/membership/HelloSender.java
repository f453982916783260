package folkmoot.node.membership;

import folkmoot.node.transport.Transport;
import folkmoot.protocol.Release;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.KnownPeers;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.membership.Successions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Says Hello to other nodes: who this node is, whom it has heard, and what it knows of the cluster.
 * {@link Bootstrap} decides when.
 */
final class HelloSender {
  private final BootstrapSettings settings;
  private final Identity identity;
  private final AddressBook book;
  private final ActorRef<Transport.Command> transport;

  /** The round of the last Hello to each address. */
  private final SortedMap<String, Long> greeted = new TreeMap<>();

  private long formationEpoch;

  HelloSender(
      BootstrapSettings settings,
      Identity identity,
      AddressBook book,
      ActorRef<Transport.Command> transport) {
    this.settings = settings;
    this.identity = identity;
    this.book = book;
    this.transport = transport;
  }

  /**
   * Every Hello says from now on that this node is in the Pekko Cluster of this epoch.
   *
   * @return false if it said so before
   */
  boolean setFormation(long epoch) {
    if (epoch == formationEpoch) return false;
    formationEpoch = epoch;
    return true;
  }

  /**
   * @param heard whom this node has heard
   * @param unasked true for news, which nobody need answer
   */
  void sendToAll(KnownPeers heard, boolean unasked) {
    Hello hello = hello(heard, unasked);
    addresses(heard).forEach(address -> send(address, hello));
  }

  /**
   * Sends the regular Hello. Of the peers that heartbeats have confirmed, it goes to those whose
   * turn it is.
   */
  void sendRound(KnownPeers heard, HelloTurns turns, List<Hello> confirmed) {
    Hello hello = hello(heard, false);
    Set<String> leftOut = turns.nextRound(confirmed, List.of(hello, speaks()));
    for (String address : addresses(heard)) {
      if (leftOut.contains(address)) greeted.put(address, book.round());
      else send(address, hello);
    }
  }

  private SortedSet<String> addresses(KnownPeers heard) {
    SortedSet<String> addresses = book.expected();
    if (identity.founding().isPresent()) addresses.addAll(heard.latest().keySet());
    return addresses;
  }

  /** Asks the addresses that this node has just learned. */
  void sendToNew(KnownPeers heard) {
    for (String address : book.expected())
      if (!greeted.containsKey(address)) send(address, hello(heard, false));
  }

  /** Asks for the Hello of an address. */
  void ask(String address, KnownPeers heard) {
    send(address, hello(heard, false));
  }

  /** Answers a Hello, unless it is an answer itself. */
  void answer(Hello asked, KnownPeers heard) {
    if (!asked.answer()) send(asked.address(), hello(heard, true));
  }

  /** Closes the links to addresses that are neither greeted nor answered any more. */
  void closeIdleLinks() {
    for (String address : List.copyOf(greeted.keySet())) {
      if (book.round() - greeted.get(address) <= AddressBook.SILENT_ROUNDS) continue;
      greeted.remove(address);
      transport.tell(new Transport.Close(address));
    }
  }

  /** The level and the key go first: the receiver of a Hello knows them already. */
  private void send(String address, Hello hello) {
    transport.tell(new Transport.SendTo(address, speaks()));
    transport.tell(new Transport.SendTo(address, hello));
    greeted.put(address, book.round());
  }

  private Speaks speaks() {
    return settings
        .hold()
        .apply(
            new Speaks(
                identity.voter().diskId(),
                identity.incarnation(),
                Release.CURRENT.level(),
                Release.CURRENT.name(),
                settings.publicKey(),
                settings.httpPort(),
                identity.start().id(),
                Optional.empty(),
                Optional.of(settings.plugins()),
                Optional.of(settings.entities().get()),
                Optional.empty(),
                Optional.of(settings.entityDetails().get()),
                Optional.empty(),
                Optional.of(settings.repair()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()));
  }

  private Hello hello(KnownPeers heard, boolean answer) {
    return new Hello(
        identity.voter(),
        identity.incarnation(),
        settings.address(),
        book.peers(),
        book.roster().isFromCatalog()
            ? new TreeSet<>(book.roster().members().keySet())
            : book.localNode().known(heard),
        identity.founding(),
        formationEpoch,
        answer,
        settings.region(),
        settings.datacenter(),
        settings.mergingSince(),
        Successions.of(book.disks()));
  }
}
