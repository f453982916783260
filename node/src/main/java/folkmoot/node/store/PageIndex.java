package folkmoot.node.store;

import folkmoot.protocol.VarInt;
import folkmoot.protocol.store.HistoryPage;
import folkmoot.protocol.watch.Position;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Knows where the full pages of a history are. A group has thousands, and a node hundreds of
 * groups, so all but the oldest and the newest are packed into blocks of a few bytes per page.
 */
final class PageIndex {
  record Page(Position first, HistoryPage.Extent extent) {}

  private static final int BLOCK_PAGES = 64;
  private static final int MOST_PAGE_BYTES = 2 * 9 + 4 * 5;

  private final Deque<Page> oldest = new ArrayDeque<>();
  private final TreeMap<Position, byte[]> blocks = new TreeMap<>();
  private final Deque<Page> newest = new ArrayDeque<>();

  int size() {
    return oldest.size() + blocks.size() * BLOCK_PAGES + newest.size();
  }

  /** Adds a page after all others. */
  void add(Page page) {
    newest.add(page);
    if (newest.size() < BLOCK_PAGES) return;
    blocks.put(newest.getFirst().first(), pack(newest));
    newest.clear();
  }

  Page removeOldest() {
    if (oldest.isEmpty() && !blocks.isEmpty())
      oldest.addAll(unpack(blocks.pollFirstEntry().getValue()));
    return (oldest.isEmpty() ? newest : oldest).removeFirst();
  }

  /** Returns the last page that begins at or before a position. */
  Optional<Page> floor(Position position) {
    return floor(newest, position)
        .or(() ->
            Optional.ofNullable(blocks.floorEntry(position))
                .flatMap(block -> floor(unpack(block.getValue()), position)))
        .or(() -> floor(oldest, position));
  }

  private static Optional<Page> floor(Collection<Page> pages, Position position) {
    return pages.stream()
        .takeWhile(page -> !position.isBefore(page.first()))
        .reduce((earlier, later) -> later);
  }

  private static byte[] pack(Collection<Page> pages) {
    ByteBuffer into = ByteBuffer.allocate(BLOCK_PAGES * MOST_PAGE_BYTES);
    long index = 0;
    for (Page page : pages) {
      for (Position position : List.of(page.first(), page.extent().last())) {
        VarInt.put(into, position.index() - index);
        VarInt.put(into, position.count());
        index = position.index();
      }
      VarInt.put(into, page.extent().events());
      VarInt.put(into, page.extent().bytes());
    }
    return Arrays.copyOf(into.array(), into.position());
  }

  private static List<Page> unpack(byte[] block) {
    ByteBuffer from = ByteBuffer.wrap(block);
    List<Page> pages = new ArrayList<>(BLOCK_PAGES);
    long index = 0;
    while (from.hasRemaining()) {
      Position first = new Position(index + VarInt.get(from), VarInt.getInt(from));
      Position last = new Position(first.index() + VarInt.get(from), VarInt.getInt(from));
      pages.add(
          new Page(first, new HistoryPage.Extent(VarInt.getInt(from), VarInt.getInt(from), last)));
      index = last.index();
    }
    return pages;
  }
}
