package folkmoot.gateway.client;

import folkmoot.gateway.Answer;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.ScanRange.Item;
import folkmoot.protocol.engine.Feature;
import folkmoot.protocol.engine.Reach;
import folkmoot.protocol.engine.ScanQuorum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads one page of one partition of a quorum keyspace. It scans as many replicas as a read at its
 * level asks. A key on which they agree is taken as it is. Any other key, and one with siblings, is
 * read by itself, which also repairs it. All steps run on the thread of the gateway.
 */
public final class QuorumScan {
  /** So many keys are read at a time. The siblings of one key may have 4 MiB. */
  private static final int READS = 4;

  /** Reads the JSON with which the engine answers the read of one key. */
  public interface Reader {
    Item item(String key, byte[] json, ScanRange.Content content);

    String error(byte[] json);
  }

  private final StoreClient store;
  private final Keyspace.Group group;
  private final ScanQuorum quorum;
  private final Reader reader;
  private final RequestOptions options;
  private final Consumer<Answer> caller;
  private final List<Item> found = new ArrayList<>();
  private ScanRange range;
  private Duration atStart;
  private long heldBytes;

  QuorumScan(
      StoreClient store,
      Keyspace.Group group,
      ScanQuorum quorum,
      Reader reader,
      RequestOptions options,
      Consumer<Answer> caller) {
    this.store = store;
    this.group = group;
    this.quorum = quorum;
    this.reader = reader;
    this.options = options.forSeveralSteps();
    this.caller = caller;
  }

  /** An item of the result that has a conflict has the list of its siblings as its value. */
  void start(ScanRange wanted) {
    range = wanted;
    atStart = store.left(options);
    new Round().ask();
  }

  /** During a move, both the old and the new members must be enough. */
  private boolean areEnough(Collection<String> nodes) {
    return Stream.of(group.settledNodes(), group.memberNodes())
        .allMatch(members -> {
          SortedMap<String, String> places = new TreeMap<>();
          for (String member : members) places.put(member, store.keyspaces().placeOf(member));
          SortedSet<String> answering = new TreeSet<>(nodes);
          answering.retainAll(places.keySet());
          String here = store.keyspaces().placeOf(store.self());
          return quorum.isEnough().test(new Reach(places, answering, here));
        });
  }

  private void end(Answer answer) {
    release();
    caller.accept(answer);
  }

  private void release() {
    store.fanOut().release(heldBytes);
    heldBytes = 0;
  }

  private Answer unavailable(String reason) {
    return new Answer.CannotServe(
        reason + ": scan with consistency=eventual to read one replica",
        new ClientReply.Served(store.self(), Role.PEER, Optional.empty()));
  }

  /** Scans the replicas once, and settles the keys that all their pages cover. */
  private final class Round {
    private final Comparator<String> order = PartitionedScan.orderOf(range);
    private final SortedMap<String, ClientReply.Page> pages = new TreeMap<>();
    private final NavigableMap<String, List<Item>> copies = new TreeMap<>(order);
    private Optional<Answer> overload = Optional.empty();
    private int open;
    private boolean isDecided;

    /** Nothing is known of the keys after the last one of a replica that has more. */
    private Optional<String> last = Optional.empty();

    void ask() {
      Operation scan = new Operation.Scan(range, ReadLevel.EVENTUAL);
      if (group.nodes().stream().allMatch(node -> areEnough(List.of(node)))) {
        store.submit(
            group.id(),
            scan,
            options,
            answer -> {
              if (answer.clientReply().orElse(null) instanceof ClientReply.Page page)
                add(page, true);
              else end(answer);
            });
        return;
      }
      // A question to a silent node would take a place of the gateway until the deadline.
      SortedSet<String> heard = group.nodes();
      heard.removeIf(node -> !store.keyspaces().isHeard(node));
      SortedSet<String> asked = areEnough(heard) ? heard : group.nodes();
      open = asked.size();
      for (String node : asked)
        store.submitAt(group.id(), node, scan, store.left(options), this::onScanned);
    }

    private void onScanned(Answer answer) {
      open--;
      if (isDecided) return;
      ClientReply reply = answer.clientReply().orElse(null);
      if (reply instanceof ClientReply.Page page) add(page, false);
      else if (reply instanceof ClientReply.Overloaded || answer instanceof Answer.TooMany)
        overload = Optional.of(answer);
      if (open == 0 && !isDecided)
        end(
            overload.orElse(
                unavailable("Too few replicas answer for the level " + quorum.level())));
    }

    private void add(ClientReply.Page page, boolean isEnough) {
      pages.put(page.served().nodeId(), page);
      long weight = FanOutBudget.weight(page.items());
      boolean hasRoom = store.fanOut().tryHold(weight);
      if (hasRoom) heldBytes += weight;
      isDecided = !hasRoom || isEnough || areEnough(pages.keySet());
      if (!hasRoom) end(FanOutBudget.NO_ROOM);
      else if (isDecided) merge();
    }

    private void merge() {
      for (ClientReply.Page page : pages.values())
        for (Item item : page.items())
          copies.computeIfAbsent(item.key(), first -> new ArrayList<>()).add(item);
      last =
          pages.values().stream()
              .filter(ClientReply.Page::more)
              .map(page -> page.items().getLast().key())
              .min(order);
      last.ifPresent(key -> copies.tailMap(key, false).clear());
      settle();
    }

    /** Goes through the keys until some need a read, and goes on when these are answered. */
    private void settle() {
      SortedMap<String, Optional<Item>> next = new TreeMap<>(order);
      List<String> disputed = new ArrayList<>();
      while (!copies.isEmpty() && disputed.size() < READS) {
        Map.Entry<String, List<Item>> key = copies.pollFirstEntry();
        if (isAgreed(key.getValue()))
          next.put(key.getKey(), Optional.of(key.getValue().getFirst()));
        else disputed.add(key.getKey());
      }
      List<Answer> failures = new ArrayList<>();
      int keys = next.size() + disputed.size();
      if (disputed.isEmpty()) take(next.values());
      for (String key : disputed)
        store.submit(
            group.id(),
            read(key),
            options,
            answer -> {
              next.put(key, itemIn(key, answer, failures::add));
              if (next.size() < keys) return;
              if (failures.isEmpty()) take(next.values());
              else end(failures.getFirst());
            });
    }

    private boolean isAgreed(List<Item> items) {
      return items.size() == pages.size()
          && items.stream().allMatch(items.getFirst()::equals)
          && items.getFirst().conflict().isEmpty();
    }

    private void take(Collection<Optional<Item>> settled) {
      settled.forEach(item -> item.ifPresent(found::add));
      long bytes = 0;
      for (int at = 0; at < found.size(); at++) {
        bytes += found.get(at).key().length() + found.get(at).value().length;
        if (at == range.limit() || (at > 0 && bytes > range.mostBytes())) {
          answer(found.subList(0, at), true);
          return;
        }
      }
      boolean isLate = store.left(options).compareTo(atStart.dividedBy(2)) < 0;
      if (!copies.isEmpty() && (found.isEmpty() || !isLate)) settle();
      else if (!found.isEmpty() || last.isEmpty())
        answer(found, !copies.isEmpty() || last.isPresent());
      else {
        // All keys were deleted, and a page that is not the last one needs a key.
        release();
        range =
            new ScanRange(range.prefix(), last, range.limit(), range.mostBytes(), range.bounds());
        new Round().ask();
      }
    }

    private void answer(List<Item> items, boolean hasMore) {
      ClientReply.Served served =
          pages.getOrDefault(store.self(), pages.firstEntry().getValue()).served();
      end(
          new Answer.Replied(
              new ClientReply.Page(0, items, hasMore, 0, ReadLevel.EVENTUAL, served)));
    }
  }

  private Operation read(String key) {
    SortedMap<String, String> parameters = new TreeMap<>(Map.of("consistency", quorum.level()));
    return new Operation.EngineCall(Feature.READ.label(), key, parameters, new byte[0], false);
  }

  /** Returns no item if the key is deleted, or if its read has failed. */
  private Optional<Item> itemIn(String key, Answer read, Consumer<Answer> onFailure) {
    if (!(read.clientReply().orElse(null) instanceof ClientReply.EngineAnswer told)) {
      onFailure.accept(read);
      return Optional.empty();
    }
    if (told.status() == 200) return Optional.of(reader.item(key, told.json(), range.content()));
    if (told.status() != 404) onFailure.accept(unavailable(reader.error(told.json())));
    return Optional.empty();
  }
}
