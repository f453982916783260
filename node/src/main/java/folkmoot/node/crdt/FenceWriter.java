package folkmoot.node.crdt;

import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.rocksdb.RocksDBException;

/** Writes {@link Fence}s, so that the store does not wait for the disk. */
final class FenceWriter {
  /** The sender repeats this until {@link CrdtDisk#fence} shows it. */
  record Write(String group, Fence fence) {}

  private FenceWriter() {}

  static Behavior<Write> create(CrdtDisk disk) {
    return Behaviors.receive((context, write) -> {
      try {
        disk.raise(write.group(), write.fence());
      } catch (RocksDBException refused) {
        context.getLog().warn("{} cannot move: {}", write.group(), disk.trouble());
      }
      return Behaviors.same();
    });
  }
}
