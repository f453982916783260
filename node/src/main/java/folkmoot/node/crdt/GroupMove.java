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
 *   <li>If it stays, it fetches the entries that differ at other nodes, until it is filled.
 * </ol>
 *
 * After a crash it begins again; entries that are equal by then cost only their digests.
 */
final class GroupMove {
  /** So many full buckets are one MiB. */
  private static final int PAGE = 16;

  /** Tells how far the entries of another node have been fetched. */
  private static final class Cursor {
    Optional<Voter> disk = Optional.empty();
    String after = "";
    int remaining;
    boolean isOverdue = true;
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

  void onTick() {
    earlier.removeIf(Pending::isAnswered);
    if (names.isPresent()) proceed();
    else if (earlier.isEmpty() && groups.isFenced(group)) entries.names(group, this::onListed);
  }

  private void onListed(List<String> listed) {
    if (!isCurrent() || names.isPresent()) return;
    names = Optional.of(listed);
    fetched.add(groups.self());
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
      SortedSet<String> sources = groups.rule(group).sources();
      fetched.forEach(disk -> sources.remove(disk.nodeId()));
      for (String source : sources) {
        Cursor cursor = cursors.computeIfAbsent(source, node -> new Cursor());
        if (cursor.isOverdue) fetch(source, cursor.after);
        cursor.isOverdue = true;
      }
    } else if (stays()) {
      entries.whenDurable(
          () -> {
            if (!isCurrent()) return;
            filled.add(groups.self());
            groups
                .rule(group)
                .group()
                .nodes()
                .forEach(node -> send(node, new CrdtMessage.Filled()));
          });
    }
  }

  private void fetch(String source, String after) {
    entries.read(
        firstPage(namesAfter(after)),
        own -> {
          SortedMap<String, Digest> known = new TreeMap<>();
          own.forEach(entry -> known.put(entry.name(), entry.digest()));
          send(source, new CrdtMessage.Fetch(after, known));
        });
  }

  void onMessage(CrdtMessage message) {
    if (message.revision() != revision || names.isEmpty()) return;
    if (message.body() instanceof CrdtMessage.Fetch fetch) onFetch(message.sender(), fetch);
    else if (message.body() instanceof CrdtMessage.Fetched page) onFetched(message.sender(), page);
    else if (message.body() instanceof CrdtMessage.Filled) filled.add(message.sender());
  }

  private void onFetch(Voter member, CrdtMessage.Fetch fetch) {
    List<String> rest = namesAfter(fetch.after());
    List<String> page = firstPage(rest);
    String last = page.isEmpty() ? fetch.after() : page.get(page.size() - 1);
    entries.read(
        page,
        own -> {
          List<CrdtMessage.Entry> different =
              own.stream()
                  .filter(entry -> !entry.digest().equals(fetch.known().get(entry.name())))
                  .toList();
          send(
              member.nodeId(),
              new CrdtMessage.Fetched(fetch.after(), different, last, rest.size() - page.size()));
        });
  }

  private void onFetched(Voter source, CrdtMessage.Fetched page) {
    Cursor cursor = cursors.get(source.nodeId());
    if (cursor == null || !isFetching()) return;
    // Pages of two disks of one node do not add up to all entries of either.
    if (!cursor.disk.equals(Optional.of(source))) cursor.after = "";
    cursor.disk = Optional.of(source);
    if (!page.after().equals(cursor.after) || !page.entries().stream().allMatch(entries::merge))
      return;
    cursor.after = page.last();
    cursor.remaining = page.remaining();
    cursor.isOverdue = false;
    if (page.remaining() > 0) fetch(source.nodeId(), cursor.after);
    else fetched.add(source);
  }

  private List<String> namesAfter(String name) {
    List<String> all = names.orElseThrow();
    int found = Collections.binarySearch(all, name);
    return all.subList(found < 0 ? -found - 1 : found + 1, all.size());
  }

  private static List<String> firstPage(List<String> names) {
    return names.subList(0, Math.min(PAGE, names.size()));
  }

  private void send(String node, CrdtMessage.Body body) {
    if (isCurrent()) groups.send(group, node, body);
  }
}
