package folkmoot.node.membership;

import folkmoot.node.journal.Disk;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.LocalNode;
import folkmoot.protocol.membership.NodeRoster;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;

/**
 * Knows the members of the cluster and their disks, and so to which addresses this node says Hello.
 * It never goes back to older knowledge, although a node that replays the log applies old catalogs.
 */
final class AddressBook {
  /** A node counts as silent after so many rounds of Hellos without one from it. */
  static final int SILENT_ROUNDS = 3;

  /** Holds when a node was heard, and which addresses it has named. */
  private record Contact(long round, SortedSet<String> named) {}

  private final BootstrapSettings settings;
  private final Identity identity;
  private final SortedMap<String, Contact> contacts = new TreeMap<>();

  /** All that the contacts name. Collecting it takes the square of their number. */
  private Optional<SortedSet<String>> named = Optional.empty();

  private final Executor writes;

  /** The file has this content, or will have it. A failed write resets it, on another thread. */
  private volatile RosterFile saved;

  private NodeRoster roster;
  private DiskAssignments disks;
  private long round;

  AddressBook(BootstrapSettings settings, Identity identity, Executor writes) {
    this.writes = writes;
    this.settings = settings;
    this.identity = identity;
    this.saved = RosterFile.read(identity.disk());
    this.roster = saved.roster();
    this.disks = saved.disks().areNewerThan(settings.disks()) ? saved.disks() : settings.disks();
  }

  NodeRoster roster() {
    return roster;
  }

  DiskAssignments disks() {
    return disks;
  }

  long round() {
    return round;
  }

  /** Returns false if this is no news. */
  boolean learn(NodeRoster next) {
    if (next.revision() <= roster.revision()) return false;
    roster = next;
    save();
    return true;
  }

  /** Returns false if this is no news. */
  boolean learn(DiskAssignments next) {
    if (!next.areNewerThan(disks)) return false;
    disks = next;
    save();
    return true;
  }

  /** A cluster whose members and disks have never changed needs no file. */
  private void save() {
    boolean isNeeded = roster.isFromCatalog() || disks.of(identity.voter().nodeId()).isPresent();
    if (!isNeeded || identity.founding().isEmpty()) return;
    RosterFile now = new RosterFile(roster, disks);
    if (now.equals(saved)) return;
    saved = now;
    Disk disk = identity.disk();
    writes.execute(() -> {
      if (!now.write(disk)) saved = RosterFile.NONE;
    });
  }

  /** Notes that a node is there. If it belongs to a cluster, its peers are greeted, too. */
  void heard(Hello hello) {
    SortedSet<String> peers = hello.founding().isPresent() ? hello.peers() : new TreeSet<>();
    Contact before = contacts.put(hello.address(), new Contact(round, peers));
    if (before == null || !before.named().equals(peers)) named = Optional.empty();
  }

  void nextRound() {
    round++;
    if (contacts.values().removeIf(contact -> round - contact.round() > SILENT_ROUNDS))
      named = Optional.empty();
    save();
  }

  boolean isSilent(String address) {
    return !contacts.containsKey(address);
  }

  /** Returns the addresses that this node names in its Hello, its own included. */
  SortedSet<String> peers() {
    SortedSet<String> peers = roster.addresses();
    peers.add(settings.address());
    // Other nodes must not take the addresses in JOIN for those of members.
    if (!roster.isFromCatalog() && !settings.joins()) peers.addAll(settings.configured());
    return peers;
  }

  /** Returns the addresses at which this node or one that it hears expects a member. */
  SortedSet<String> expected() {
    SortedSet<String> expected = roster.addresses();
    if (named.isEmpty()) {
      named = Optional.of(new TreeSet<>());
      for (var contact : contacts.entrySet())
        for (String address : contact.getValue().named())
          if (!address.equals(contact.getKey())) named.get().add(address);
    }
    expected.addAll(named.get());
    if (needsConfigured()) expected.addAll(settings.configured());
    expected.remove(settings.address());
    return expected;
  }

  /** If no member answers, all may have moved, and the configuration may say where to. */
  private boolean needsConfigured() {
    SortedSet<String> others = roster.nodeIds();
    others.remove(identity.voter().nodeId());
    return !roster.isFromCatalog()
        || roster.members().containsValue("")
        || contacts.isEmpty() && !others.isEmpty();
  }

  /** Returns this node as the rules take it. The catalog overrules the ids in the configuration. */
  LocalNode localNode() {
    SortedMap<String, String> ids = new TreeMap<>(settings.expectedIds());
    ids.values().removeIf(id -> roster.isFromCatalog() || disks.of(id).isPresent());
    return new LocalNode(
        identity.voter(),
        settings.address(),
        settings.configured(),
        ids,
        identity.founding(),
        settings.joins());
  }
}
