package folkmoot.node.crdt;

import folkmoot.crdt.update.ReplicatedType;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.ScanRange;

/** What clients look at. */
final class Reads {
  /** A text with more chunks is large. A chunk has up to 32 KiB. */
  private static final int FEW_CHUNKS = 4;

  /** A read of several nodes fetches all chunks of a text from each of them. */
  private final Turns largeTexts = new Turns(4);

  private final ReplicatorClient replicator;
  private final Buckets buckets;
  private final Documents documents;
  private final ValueReader valueReader;

  Reads(
      ReplicatorClient replicator, Buckets buckets, Documents documents, ValueReader valueReader) {
    this.replicator = replicator;
    this.buckets = buckets;
    this.documents = documents;
    this.valueReader = valueReader;
  }

  /** What a key is, by as many nodes as are asked for. */
  void read(Pending asked, String key) {
    if (asked.copies().isLocal()) {
      replicator.whenTold(() -> buckets.whenKnown(asked.group(), key, () -> show(asked, key)));
      return;
    }
    replicator.count(known -> {
      if (known < asked.copies().nodes()) asked.unavailable(Buckets.tooFew(asked.copies(), known));
      else readWidely(asked, key);
    });
  }

  private void readWidely(Pending asked, String key) {
    buckets.read(
        asked.group(),
        key,
        asked.copies(),
        asked.timeLeft(),
        trouble -> {
          boolean isText = buckets.has(asked.group(), ReplicatedType.TEXT, key);
          if (trouble.isPresent()) asked.unavailable(trouble.get());
          else if (isText) readTextWidely(asked, key);
          else show(asked, key);
        });
  }

  private void readTextWidely(Pending asked, String key) {
    if (documents.chunks(asked.group(), key).size() <= FEW_CHUNKS) {
      fetchText(asked, key, () -> {});
      return;
    }
    largeTexts.take(ended -> {
      if (asked.isLate())
        asked.answer(new ClientReply.Overloaded(asked.id(), "crdt_requests", 1000));
      if (asked.isAnswered()) ended.run();
      else fetchText(asked, key, ended);
    });
  }

  private void fetchText(Pending asked, String key, Runnable ended) {
    documents.whenOpen(
        asked.group(),
        key,
        document ->
            documents.read(
                document,
                asked.copies(),
                asked.timeLeft(),
                trouble -> {
                  if (trouble.isPresent()) asked.unavailable(trouble.get());
                  else show(asked, key);
                  ended.run();
                }));
  }

  private void show(Pending asked, String key) {
    valueReader.all(
        asked.group(),
        key,
        all -> {
          if (all.isEmpty()) {
            asked.answer(new ClientReply.Absent(asked.id(), asked.served()));
            return;
          }
          ClientReply.Merged.Other first = all.get(0);
          asked.answer(
              new ClientReply.Merged(
                  asked.id(),
                  first.type(),
                  first.value(),
                  all.subList(1, all.size()),
                  true,
                  asked.copies().nodes(),
                  asked.served()));
        });
  }

  /** A page of keys, of what this node has now. */
  void scan(Pending asked, ScanRange range) {
    replicator.whenTold(() ->
        buckets.whenAllKnown(
            asked.group(),
            () ->
                Page.read(
                    buckets.latest(asked.group()),
                    range,
                    key ->
                        !buckets.hasDeletions(asked.group())
                            || !buckets.types(asked.group(), key).isEmpty(),
                    (key, then) -> valueReader.all(asked.group(), key, then),
                    page ->
                        asked.answer(
                            new ClientReply.MergedPage(
                                asked.id(), page.keys(), page.more(), asked.served())))));
  }

  /** What this node has of a key, and the hash of its state. */
  void inspect(Pending asked, String key) {
    String group = asked.group();
    replicator.whenTold(() ->
        buckets.whenKnown(
            group,
            key,
            () ->
                Inspection.of(
                    buckets,
                    documents,
                    group,
                    key,
                    found ->
                        asked.answer(
                            new ClientReply.Inspected(
                                asked.id(), found.key(), found.state(), asked.served())))));
  }
}
