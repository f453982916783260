package folkmoot.node.crdt;

import folkmoot.protocol.crdt.Copies;
import folkmoot.protocol.merge.Update;
import java.time.Duration;
import java.util.List;

/**
 * An update of one key that waits for its turn at a bucket.
 *
 * @param group of the key
 * @param type of the key, as in the name of the bucket
 * @param copies nodes that are to have it
 * @param timeLeft for the replicator to bring it there
 * @param then is told what became of it
 */
record BucketWrite(
    String group,
    String key,
    String type,
    Action action,
    Copies copies,
    Duration timeLeft,
    Then then) {

  /** Says what is done to the key. */
  sealed interface Action {}

  /** Updates the value of the present generation. */
  record Apply(Update update) implements Action {}

  /** Counts more chunks of a text, unless that was deleted meanwhile. */
  record Count(int chunks, long generation) implements Action {}

  /** Drops what one bucket has of the key from before a generation. */
  record Clear(BucketState bucket, long generation) implements Action {}

  static Duration leastTimeLeft(List<BucketWrite> writes) {
    return writes.stream().map(BucketWrite::timeLeft).min(Duration::compareTo).orElseThrow();
  }

  /** Returns a listener that counts the write as one of several. */
  static Then counted(PendingAcks pendingAcks) {
    return new Then() {
      @Override
      public void done(UpdateResult updateResult) {
        pendingAcks.good();
      }

      @Override
      public void unknown(UpdateResult updateResult, String why) {
        pendingAcks.trouble(why);
      }

      @Override
      public void undone(String why) {
        pendingAcks.trouble(why);
      }
    };
  }

  /** What follows: one of these is called, once. */
  interface Then {
    /** It was made, or refused, and so many nodes have it as were asked for. */
    void done(UpdateResult updateResult);

    /** It was made here, or refused; that others have it, or the disk, is not known. */
    void unknown(UpdateResult updateResult, String why);

    /** Nothing was done. */
    void undone(String why);
  }
}
