package folkmoot.node.crdt;

import folkmoot.crdt.GCounter;
import folkmoot.crdt.ReplicaId;
import folkmoot.crdt.text.TextDocument;
import folkmoot.crdt.update.ReplicatedType;
import folkmoot.protocol.crdt.Copies;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.cluster.ddata.Replicator.UpdateResponse;
import org.apache.pekko.cluster.ddata.Replicator.UpdateSuccess;
import org.apache.pekko.cluster.ddata.Replicator.UpdateTimeout;

/**
 * Puts what this node has written of a text in its place. First its chunks are counted, so that
 * after whatever crash all are found that anyone has; then those that have changed are put on the
 * disk, all or none; then they are told to others.
 */
final class ChunkWrites {
  /** The most that a chunk takes. */
  private static final int CHUNK_BYTES = 32 << 10;

  private final QuorumRequests quorums;
  private final WriteAhead writeAhead;
  private final Buckets buckets;
  private final BucketWrites bucketWrites;
  private final CrdtMeters meters;

  ChunkWrites(
      QuorumRequests quorums,
      WriteAhead writeAhead,
      Buckets buckets,
      BucketWrites bucketWrites,
      CrdtMeters meters) {
    this.quorums = quorums;
    this.writeAhead = writeAhead;
    this.buckets = buckets;
    this.bucketWrites = bucketWrites;
    this.meters = meters;
  }

  /**
   * What this node has written of a text.
   *
   * @param like of as many copies, in as much time
   * @param first chunk that has changed
   * @param all of its chunks
   * @param change bytes that have changed in all of them
   */
  record Written(
      Document document,
      Document.Edit like,
      ReplicaId by,
      int first,
      List<TextDocument> all,
      int change) {
    private ChunkName name(int index) {
      return new ChunkName(document.group(), document.name(), document.generation(), by, index);
    }
  }

  /** What follows: one of these is called, once. */
  interface Then {
    /**
     * @param trouble why it is not known whether so many nodes have it
     */
    void made(Optional<String> trouble);

    /** The disk did not take it. */
    void notKept();

    /** Nothing was done. */
    void undone(String why);
  }

  /** How many chunks each author has, as it is known here. */
  SortedMap<ReplicaId, BigInteger> counts(String group, String name) {
    return buckets
        .value(group, ReplicatedType.TEXT, ReplicatedType.G_COUNTER, name)
        .map(GCounter::counts)
        .orElseGet(TreeMap::new);
  }

  void put(Written written, Then then) {
    Document document = written.document();
    int counted =
        counts(document.group(), document.name())
            .getOrDefault(written.by(), BigInteger.ZERO)
            .intValue();
    int more = written.all().size() - counted;
    if (more <= 0) {
      keep(written, then);
      return;
    }
    count(
        written,
        more,
        Copies.LOCAL,
        new BucketWrite.Then() {
          @Override
          public void done(UpdateResult updateResult) {
            if (updateResult instanceof UpdateResult.Cleared) then.undone(Deletions.MEANWHILE);
            else keep(written, then);
          }

          @Override
          public void unknown(UpdateResult updateResult, String why) {
            then.notKept();
          }

          @Override
          public void undone(String why) {
            then.undone(why);
          }
        });
  }

  private void count(Written written, int more, Copies copies, BucketWrite.Then then) {
    Document document = written.document();
    bucketWrites.write(
        new BucketWrite(
            document.group(),
            document.name(),
            ReplicatedType.TEXT.name(),
            new BucketWrite.Count(more, document.generation()),
            copies,
            written.like().timeLeft(),
            then));
  }

  private void keep(Written written, Then then) {
    List<RocksDurableStore.Change> changes = new ArrayList<>();
    for (int i = written.first(); i < written.all().size(); i++) {
      changes.add(new RocksDurableStore.Change(written.name(i).id(), written.all().get(i)));
    }
    writeAhead.append(
        changes,
        isKept -> {
          if (isKept) spread(written, then::made);
          else then.notKept();
        });
  }

  private void spread(Written written, Consumer<Optional<String>> then) {
    Document document = written.document();
    Copies copies = written.like().copies();
    SortedMap<ReplicaId, BigInteger> counts = counts(document.group(), document.name());
    boolean tellsCount = !copies.isLocal() && !document.wasCounted(counts, copies);
    Map<ChunkName, TextDocument> earlier =
        copies.isLocal() ? new LinkedHashMap<>() : earlierChunks(written);
    int changed = written.all().size() - written.first();
    PendingAcks pendingAcks =
        new PendingAcks(
            changed + earlier.size() + (tellsCount ? 1 : 0),
            trouble -> {
              if (tellsCount && trouble.isEmpty()) document.counted(counts, copies);
              then.accept(trouble);
            });
    earlier.forEach((name, chunk) -> spreadEarlier(written, name, chunk, pendingAcks));
    for (int i = written.first(); i < written.all().size(); i++) {
      TextDocument chunk = written.all().get(i);
      quorums.update(
          new ReplicatorClient.Named<TextDocument>(written.name(i).id()),
          TextDocument.EMPTY,
          chunk,
          copies.isLocal() ? Math.min(written.change(), CHUNK_BYTES) : CHUNK_BYTES,
          copies,
          written.like().timeLeft(),

          // Nodes that must confirm get the whole chunk: they may lack its beginning.
          before -> chunk.changedFrom(copies.isLocal() ? before : TextDocument.EMPTY),
          response -> onSpread(pendingAcks, response));
    }
    if (tellsCount) count(written, 0, written.like().copies(), BucketWrite.counted(pendingAcks));
  }

  /** An edit shows only with the text before it, which fewer nodes may have. */
  private Map<ChunkName, TextDocument> earlierChunks(Written written) {
    Document document = written.document();
    Map<ChunkName, TextDocument> earlier = new LinkedHashMap<>();
    for (ReplicaId author : counts(document.group(), document.name()).keySet()) {
      List<TextDocument> chunks =
          author.equals(written.by())
              ? written.all().subList(0, written.first())
              : document.text().parts(author);
      for (int i = 0; i < chunks.size(); i++) {
        ChunkName name =
            new ChunkName(document.group(), document.name(), document.generation(), author, i);
        if (!document.wasSent(name, chunks.get(i), written.like().copies()))
          earlier.put(name, chunks.get(i));
      }
    }
    return earlier;
  }

  private void spreadEarlier(
      Written written, ChunkName name, TextDocument chunk, PendingAcks pendingAcks) {
    Copies copies = written.like().copies();
    quorums.update(
        new ReplicatorClient.Named<TextDocument>(name.id()),
        TextDocument.EMPTY,
        chunk,
        0,
        copies,
        written.like().timeLeft(),
        same -> same,
        response -> {
          if (response instanceof UpdateSuccess) written.document().sent(name, chunk, copies);
          onSpread(pendingAcks, response);
        });
  }

  private void onSpread(PendingAcks pendingAcks, UpdateResponse<?> response) {
    if (response instanceof UpdateTimeout) meters.timedOut();
    if (response instanceof UpdateSuccess) pendingAcks.good();
    else pendingAcks.trouble(BucketWrites.MAY_SPREAD);
  }
}
