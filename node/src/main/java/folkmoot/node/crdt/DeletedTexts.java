package folkmoot.node.crdt;

import folkmoot.crdt.bucket.Bucket;
import folkmoot.crdt.update.ReplicatedType;

/**
 * Frees the chunks of deleted texts. Each node deletes those that it has, also of a late author.
 */
final class DeletedTexts {
  private final ReplicatorClient distributed;
  private final CrdtDisk disk;
  private final Buckets buckets;
  private final Documents documents;
  private boolean mayHaveChunks;

  DeletedTexts(ReplicatorClient distributed, CrdtDisk disk, Buckets buckets, Documents documents) {
    this.distributed = distributed;
    this.disk = disk;
    this.buckets = buckets;
    this.documents = documents;
  }

  @SuppressWarnings("ReferenceEquality") // A bucket that has not changed is the same object.
  void onBucketHeard(String group, Bucket before, Bucket after) {
    if (before == after || !after.hasGenerations()) return;
    mayHaveChunks |=
        after.changedSince(before).keySet().stream()
            .anyMatch(key -> after.generation(key) > before.generation(key) && isText(group, key));
  }

  private boolean isText(String group, String key) {
    return buckets.holders(group, key).stream()
        .anyMatch(holder -> holder.name().type().equals(ReplicatedType.TEXT.name()));
  }

  void onTick() {
    if (!mayHaveChunks) return;
    mayHaveChunks = documents.closeDeleted();
    for (String name : disk.names(id -> true))
      if (ChunkName.isDeleted(name, buckets::generation))
        distributed.delete(new ReplicatorClient.Named<>(name));
  }
}
