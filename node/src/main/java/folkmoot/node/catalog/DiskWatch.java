package folkmoot.node.catalog;

import folkmoot.protocol.DiskUse;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.placement.DiskRepairRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Counts for how long disks have been silent, and volunteers have answered. Its time is the sum of
 * its ticks, so a pause of this node does not count as silence of the others.
 */
final class DiskWatch {
  /**
   * A volunteer offers to take the place of a silent disk.
   *
   * @param waitingTime for which the volunteer lets a disk be silent
   * @param timeLeft until the repair is due; zero or negative if it is
   * @param disk of the volunteer
   * @param neededBytes that the copies on the silent disk took; 0 if this node has never heard it
   */
  record Candidate(
      Voter lost,
      Voter volunteer,
      Duration waitingTime,
      Duration timeLeft,
      DiskUse disk,
      long neededBytes) {

    /** Says why the volunteer cannot take the copies, as a clause that can follow "because". */
    Optional<String> lackOfRoom() {
      if (disk.full()) return Optional.of("the disk of " + volunteer.nodeId() + " is full");
      // Both are rounded down, so equal numbers do not show that the copies fit.
      if (disk.freeBytes() > neededBytes) return Optional.empty();
      return Optional.of(
          volunteer.nodeId()
              + " has room for about "
              + DiskUse.inWords(disk.freeBytes())
              + ", and the lost copies took about "
              + DiskUse.inWords(neededBytes));
    }

    boolean isDue() {
      return timeLeft.compareTo(Duration.ZERO) <= 0;
    }

    boolean isSameNode() {
      return lost.nodeId().equals(volunteer.nodeId());
    }
  }

  private record Volunteer(Keyspaces.Heard heard, Duration since) {}

  private final DiskRepairRule rule;
  private final Voter self;
  private final Duration presence;
  private final SortedMap<Voter, Duration> lastHeard = new TreeMap<>();
  private final SortedMap<Voter, Volunteer> volunteers = new TreeMap<>();
  private final SortedMap<Voter, Long> storedBytes = new TreeMap<>();
  private Duration now = Duration.ZERO;
  private Optional<Duration> leadsSince = Optional.empty();

  DiskWatch(DiskRepairRule rule, Voter self, Duration presence) {
    this.rule = rule;
    this.self = self;
    this.presence = presence;
  }

  Duration now() {
    return now;
  }

  /** Lets time pass, and forgets the silent disks that are no members. */
  void tick(Duration elapsed, Topology topology) {
    now = now.plus(elapsed);
    SortedSet<Voter> members = topology.disksIn(NodeEntry.State.MEMBER);
    volunteers.keySet().removeIf(this::isAbsent);
    lastHeard.keySet().removeIf(disk -> isAbsent(disk) && !members.contains(disk));
    storedBytes.keySet().retainAll(lastHeard.keySet());
    // Another node may have added a member that this one has never heard.
    members.forEach(disk -> lastHeard.putIfAbsent(disk, now));
  }

  private boolean isAbsent(Voter disk) {
    return now.minus(lastHeard.get(disk)).compareTo(presence) > 0;
  }

  void setLeader(boolean leads) {
    leadsSince = leads ? Optional.of(now) : Optional.empty();
  }

  /** Tells whether a disk is that of a member, or has answered lately. */
  boolean remembers(Voter disk) {
    return lastHeard.containsKey(disk);
  }

  void onHello(Voter speaker) {
    lastHeard.put(speaker, now);
    lastHeard
        .subMap(new Voter(speaker.nodeId(), ""), new Voter(speaker.nodeId() + "\0", ""))
        .replaceAll((disk, last) -> rule.endsSilence(speaker, disk) ? now : last);
  }

  void onHeard(Keyspaces.Heard heard) {
    onHello(heard.node());
    storedBytes.put(heard.node(), heard.disk().storedBytes());
    Volunteer known = volunteers.remove(heard.node());
    if (!heard.offer().equals(RepairOffer.NONE))
      volunteers.put(heard.node(), new Volunteer(heard, known == null ? now : known.since()));
  }

  void onSilent(String nodeId) {
    volunteers.keySet().removeIf(disk -> disk.nodeId().equals(nodeId));
  }

  /**
   * Returns the offers for all silent members; none unless this node leads. Those with room come
   * first, and among them the earliest, and then the largest.
   */
  List<Candidate> candidates(Catalog catalog, KnownNodes nodes) {
    List<Candidate> candidates = new ArrayList<>();
    if (leadsSince.isEmpty() || volunteers.isEmpty()) return candidates;
    Topology topology = nodes.topology(catalog);
    for (NodeLocation member : topology.sites()) {
      Voter disk = member.voter();
      if (disk.equals(self) || !lastHeard.containsKey(disk) || !isAbsent(disk)) continue;
      long neededBytes = storedBytes.getOrDefault(disk, 0L);
      for (Volunteer volunteer : volunteers.values()) {
        Voter offered = volunteer.heard().node();
        boolean hasSameId = offered.nodeId().equals(disk.nodeId());
        boolean isShutOut =
            catalog.disks().objectionTo(offered).isPresent() && !volunteer.heard().isNew();
        if (isShutOut || (!hasSameId && topology.nodes().containsKey(offered.nodeId()))) continue;
        volunteer
            .heard()
            .offer()
            .waitFor(hasSameId, isBeside(member, nodes.entry(offered).location(), topology))
            .map(wait ->
                new Candidate(
                    disk,
                    offered,
                    wait,
                    timeLeft(wait, disk, volunteer),
                    volunteer.heard().disk(),
                    neededBytes))
            .ifPresent(candidates::add);
      }
    }
    candidates.sort(
        Comparator.comparing((Candidate each) -> each.lackOfRoom().isPresent())
            .thenComparing(Candidate::timeLeft)
            .thenComparingLong(each -> -each.disk().freeBytes()));
    return candidates;
  }

  /**
   * The catalog has no places until its nodes first change, so that of a founder is unknown if it
   * was silent since this node started. It is then taken to be where all other members are.
   */
  private static boolean isBeside(NodeLocation member, NodeLocation volunteer, Topology topology) {
    return (member.region().isEmpty() ? topology.sites().stream() : Stream.of(member))
        .filter(site -> !site.region().isEmpty())
        .allMatch(site -> site.place().equals(volunteer.place()));
  }

  private Duration timeLeft(Duration wait, Voter lost, Volunteer volunteer) {
    // The node may have run until its next Hello was due.
    Duration sinceHeard = now.minus(lastHeard.get(lost)).minus(presence.dividedBy(2));
    Duration silence = rule.silence(sinceHeard, now.minus(leadsSince.orElseThrow()));
    return Collections.max(
        List.of(wait.minus(silence), rule.probation(wait).minus(now.minus(volunteer.since()))));
  }
}
