package folkmoot.node.crdt;

import folkmoot.crdt.MalformedValueException;
import folkmoot.crdt.bucket.Bucket;
import folkmoot.crdt.text.TextDocument;
import folkmoot.protocol.crdt.CrdtMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.cluster.ddata.ReplicatedData;
import org.apache.pekko.cluster.ddata.Replicator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and merges whole entries of this node, in the form in which other nodes get them. */
final class LocalEntries {
  private static final Logger LOG = LoggerFactory.getLogger(LocalEntries.class);

  private final ReplicatorClient replicator;
  private final WriteAhead writeAhead;
  private final CrdtDisk disk;

  LocalEntries(ReplicatorClient replicator, WriteAhead writeAhead, CrdtDisk disk) {
    this.replicator = replicator;
    this.writeAhead = writeAhead;
    this.disk = disk;
  }

  static CrdtMessage.Entry encode(String name, ReplicatedData value) {
    return new CrdtMessage.Entry(
        name,
        value instanceof Bucket bucket
            ? Bucket.CODEC.encode(bucket)
            : TextDocument.CODEC.encode((TextDocument) value));
  }

  /** Gives the sorted names of all durable entries of a group, once the disk has been read. */
  void names(String group, Consumer<List<String>> then) {
    replicator.afterwards(
        () -> then.accept(List.copyOf(disk.names(name -> Entries.groupOf(name).equals(group)))));
  }

  /** Returns at most so many names of the durable entries of a group that come after this one. */
  List<String> namesAfter(String group, String after, int most) {
    return disk.namesAfter(after, name -> Entries.groupOf(name).equals(group), most);
  }

  /** Gives those of these entries that exist. */
  void read(List<String> names, Consumer<List<CrdtMessage.Entry>> then) {
    List<CrdtMessage.Entry> entries = new ArrayList<>();
    for (String name : names) {
      replicator.get(
          new ReplicatorClient.Named<>(name),
          response -> {
            if (response instanceof Replicator.GetSuccess<?> found)
              entries.add(encode(name, found.dataValue()));
          });
    }
    replicator.afterwards(() -> then.accept(entries));
  }

  /** Merges an entry of another node; returns false if it is malformed. */
  boolean merge(CrdtMessage.Entry entry) {
    String name = entry.name();
    boolean isChunk = name.startsWith(ChunkName.beginningOf(Entries.groupOf(name)));
    try {
      replicator.merge(
          name,
          isChunk ? TextDocument.CODEC.decode(entry.value()) : Bucket.CODEC.decode(entry.value()));
      return true;
    } catch (MalformedValueException malformed) {
      LOG.warn("another node sent a malformed entry {}: {}", name, malformed.getMessage());
      return false;
    }
  }

  /** Runs this when all that was read or merged so far is durable; never if the disk refuses. */
  void whenDurable(Runnable then) {
    replicator.afterwards(() ->
        writeAhead.append(
            List.of(),
            isKept -> {
              if (isKept) then.run();
            }));
  }
}
