package folkmoot.node.entity;

import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.heap.HeapAccount;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Hands the stored commands of one queue to the host, and keeps those of each entity in order: an
 * entity gets further ones only when all earlier ones are done.
 */
final class Deliveries {
  /** A round of replication costs as much as dozens of commands, so a commit should have many. */
  static final int MAX_COMMANDS = 512;

  private static final int MAX_BYTES = 256 << 10;

  private final HeapAccount share;
  private final Consumer<List<Due>> deliver;
  private final boolean isOrdered;

  /** The sizes of all commands that are under way. */
  private final Map<String, Integer> underWay = new HashMap<>();

  private final Map<EntityId, List<Due>> waiting = new LinkedHashMap<>();
  private final Map<EntityId, Integer> atHost = new HashMap<>();
  private final Set<EntityId> held = new HashSet<>();
  private final Set<EntityId> needNewerCode = new HashSet<>();
  private int bytes;

  /**
   * Creates one with nothing under way.
   *
   * @param isOrdered true if a command that is held holds back the later ones of its entity
   */
  Deliveries(HeapAccount share, boolean isOrdered, Consumer<List<Due>> deliver) {
    this.share = share;
    this.isOrdered = isOrdered;
    this.deliver = deliver;
  }

  static String keyOf(Due due) {
    return due.version() + due.key();
  }

  /**
   * Tells whether another command fits into the heap. Each queue may always have a little under
   * way, since the commands of a partition that does not answer keep their room.
   */
  boolean fitsHeap() {
    return bytes < Room.SMALL_BYTES || share.hasRoom();
  }

  /** Returns how many more commands may be under way; 0 if a scan is not worth it yet. */
  int room() {
    int room = MAX_COMMANDS - underWay.size();
    return bytes >= MAX_BYTES || room < MAX_COMMANDS / 4 || !fitsHeap() ? 0 : room;
  }

  /** Counts a command as under way. Returns false if it is so already, or must wait. */
  boolean begin(Due due, int size) {
    if (held.contains(due.message().to()) || underWay.putIfAbsent(keyOf(due), size) != null)
      return false;
    count(size);
    return true;
  }

  void add(Due begun) {
    waiting.computeIfAbsent(begun.message().to(), first -> new ArrayList<>()).add(begun);
  }

  void flush() {
    waiting
        .entrySet()
        .removeIf(each -> {
          if (atHost.putIfAbsent(each.getKey(), each.getValue().size()) != null) return false;
          deliver.accept(each.getValue());
          return true;
        });
  }

  void done(Due due, boolean isHeld) {
    EntityId entity = due.message().to();
    end(due);
    atHost.computeIfPresent(entity, (same, count) -> count == 1 ? null : count - 1);
    if (!isHeld || !isOrdered) return;
    held.add(entity);
    Optional.ofNullable(waiting.remove(entity)).ifPresent(later -> later.forEach(this::end));
  }

  private void end(Due due) {
    count(-underWay.remove(keyOf(due)));
  }

  private void count(int more) {
    bytes += more;
    share.add(more);
  }

  /** Gives back the room of all commands. Nothing may be called afterwards. */
  void close() {
    count(-bytes);
  }

  /** The next scan begins at the first command, so what was held may be tried again. */
  void restart() {
    needNewerCode.retainAll(held);
    held.removeIf(entity -> !atHost.containsKey(entity));
  }

  void noteNeedOfNewerCode(EntityId entity, boolean needs) {
    if (needs && isOrdered) needNewerCode.add(entity);
    else needNewerCode.remove(entity);
  }

  /** The rest of this pass leaves out the entities that needed newer code at their last attempt. */
  void skipThoseThatNeedNewerCode() {
    held.addAll(needNewerCode);
  }
}
