package folkmoot.node.crdt;

import folkmoot.protocol.crdt.CrdtMessage;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Does the part of this node in one revision of a moving group.
 *
 * <ol>
 *   <li>It writes a {@link Fence}, and finishes the requests that it took in earlier revisions.
 *   <li>It lists its entries, and lets others fetch them.
 *   <li>If it stays, it fetches the entries that differ at other nodes, until it is filled. It asks
 *       one source at a time, so the later ones send only what the earlier ones lacked.
 * </ol>
 *
 * After a crash it begins again; entries that are equal by then cost only their digests.
 *
 * <p>A new disk pauses its gossip while entries arrive. The move ends when all new disks and a
 * majority of the members have the entries.
 */
final class GroupMove {
  /** A page compares at most so many entries. */
  private static final int PAGE = 16;

  /** A page ends with the entry that reaches this size. */
  private static final int PAGE_BYTES = 512 << 10;

  private static final int LEAST_PATIENCE_TICKS = 3;
  private static final int MOST_PATIENCE_TICKS = 24;

  /** Tells how far the entries of another node have been fetched. */
  private static final class Cursor {
    Optional<Voter> disk = Optional.empty();
    String after = "";
    int remaining;
  }

  private final String group;
  private final long revision;
  private final CrdtGroups groups;
  private final LocalEntries entries;
  private final List<Pending> earlier;
  private final SortedMap<String, Cursor> cursors = new TreeMap<>();
  private final SortedSet<Voter> fetched = new TreeSet<>();
  private final SortedSet<Voter> filled = new TreeSet<>();
  private Optional<List<String>> names = Optional.empty();
  private String source = "";
  private int patienceTicks = LEAST_PATIENCE_TICKS;
  private int ticksUntilRepeat;
  private int ticksWithoutPage;
  private int repeats;

  /**
   * @param pending the requests that are not answered yet
   */
  GroupMove(String group, CrdtGroups groups, LocalEntries entries, Collection<Pending> pending) {
    this.group = group;
    this.revision = groups.revision(group);
    this.groups = groups;
    this.entries = entries;
    this.earlier = new ArrayList<>(pending);
    earlier.removeIf(request -> !request.group().equals(group));
  }

  boolean isCurrent() {
    return groups.has(group) && groups.revision(group) == revision;
  }

  boolean isDone() {
    return groups.rule(group).isMoved(filled);
  }

  EngineReport.Moving report() {
    if (names.isEmpty()) return new EngineReport.Moving(group, "draining", 0);
    if (!isFetching()) return new EngineReport.Moving(group, "waiting_for_members", 0);
    return new EngineReport.Moving(
        group,
        "fetching",
        cursors.values().stream().mapToInt(cursor -> cursor.remaining).max().orElse(0));
  }

  /** Tells whether this disk is new and gets pages, or may expect them soon. */
  boolean isFillingThisDisk() {
    return isFetching()
        && !groups.rule(group).group().settled().contains(groups.self())
        && ticksWithoutPage <= MOST_PATIENCE_TICKS;
  }

  void onTick() {
    ticksWithoutPage++;
    earlier.removeIf(Pending::isAnswered);
    if (names.isPresent()) proceed();
    else if (earlier.isEmpty() && groups.isFenced(group)) entries.names(group, this::onListed);
  }

  private void onListed(List<String> listed) {
    if (!isCurrent() || names.isPresent()) return;
    names = Optional.of(listed);
    fetched.add(groups.self());
    ticksWithoutPage = 0;
    proceed();
  }

  private boolean stays() {
    return groups.rule(group).group().members().contains(groups.self());
  }

  private boolean isFetching() {
    return stays() && !groups.rule(group).isFilledBy(fetched);
  }

  private void proceed() {
    if (isFetching()) {
      if (!openSources().contains(source)) turnToNextSource();
      else if (--ticksUntilRepeat <= 0) repeat();
    } else if (stays()) {
      entries.whenDurable(() -> {
        if (!isCurrent()) return;
        filled.add(groups.self());
        groups.rule(group).group().nodes().forEach(node -> send(node, new CrdtMessage.Filled()));
      });
    }
  }

  private SortedSet<String> openSources() {
    SortedSet<String> sources = groups.rule(group).sources();
    fetched.forEach(disk -> sources.remove(disk.nodeId()));
    return sources;
  }

  /**
   * The answer may only be late, so the pauses grow. A source may be dead, so it is asked twice.
   */
  private void repeat() {
    patienceTicks = Math.min(2 * patienceTicks, MOST_PATIENCE_TICKS);
    if (++repeats % 2 == 0) turnToNextSource();
    else fetch();
  }

  private void turnToNextSource() {
    SortedSet<String> sources = openSources();
    if (sources.isEmpty()) return;
    SortedSet<String> later = sources.tailSet(source + '\0');
    source = later.isEmpty() ? sources.first() : later.first();
    fetch();
  }

  /** Sends the digests of two pages, because this node may have names that the source lacks. */
  private void fetch() {
    ticksUntilRepeat = patienceTicks;
    String asked = source;
    String after = cursors.computeIfAbsent(asked, node -> new Cursor()).after;
    entries.read(
        entries.namesAfter(group, after, 2 * PAGE),
        own -> {
          SortedMap<String, Digest> known = new TreeMap<>();
          own.forEach(entry -> known.put(entry.name(), entry.digest()));
          send(asked, new CrdtMessage.Fetch(after, known));
        });
  }

  void onMessage(CrdtMessage message) {
    if (message.revision() != revision || names.isEmpty()) return;
    switch (message.body()) {
      case CrdtMessage.Fetch fetch -> onFetch(message.sender(), fetch);
      case CrdtMessage.Fetched page -> onFetched(message.sender(), page);
      case CrdtMessage.Filled _ -> filled.add(message.sender());
      case CrdtMessage.Read _, CrdtMessage.Write _, CrdtMessage.Reply _ -> {}
    }
  }

  private void onFetch(Voter member, CrdtMessage.Fetch fetch) {
    List<String> rest = namesAfter(fetch.after());
    List<String> page = rest.subList(0, Math.min(PAGE, rest.size()));
    entries.read(
        page,
        own -> {
          List<CrdtMessage.Entry> different = new ArrayList<>();
          int compared = page.size();
          long bytes = 0;
          for (CrdtMessage.Entry entry : own) {
            if (entry.digest().equals(fetch.known().get(entry.name()))) continue;
            different.add(entry);
            bytes += entry.value().length;
            if (bytes < PAGE_BYTES) continue;
            compared = page.indexOf(entry.name()) + 1;
            break;
          }
          String last = compared == 0 ? fetch.after() : page.get(compared - 1);
          send(
              member.nodeId(),
              new CrdtMessage.Fetched(fetch.after(), different, last, rest.size() - compared));
        });
  }

  private void onFetched(Voter sender, CrdtMessage.Fetched page) {
    Cursor cursor = cursors.get(sender.nodeId());
    if (cursor == null || !isFetching()) return;
    // Pages of two disks of one node do not add up to all entries of either.
    if (!cursor.disk.equals(Optional.of(sender))) cursor.after = "";
    cursor.disk = Optional.of(sender);
    if (!page.after().equals(cursor.after) || !page.entries().stream().allMatch(entries::merge))
      return;
    cursor.after = page.last();
    cursor.remaining = page.remaining();
    if (page.remaining() == 0) fetched.add(sender);
    // A late page shows that its sender lives. It takes over from a source that has sent nothing.
    if (repeats > 0) source = sender.nodeId();
    if (!source.equals(sender.nodeId())) return;
    patienceTicks = Math.min(LEAST_PATIENCE_TICKS + 2 * ticksWithoutPage, MOST_PATIENCE_TICKS);
    ticksWithoutPage = 0;
    repeats = 0;
    if (page.remaining() > 0) fetch();
  }

  private List<String> namesAfter(String name) {
    List<String> all = names.orElseThrow();
    int found = Collections.binarySearch(all, name);
    return all.subList(found < 0 ? -found - 1 : found + 1, all.size());
  }

  private void send(String node, CrdtMessage.Body body) {
    if (isCurrent()) groups.send(group, node, body);
  }
}
