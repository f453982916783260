package folkmoot.protocol.store;

import folkmoot.protocol.Internal;
import folkmoot.protocol.data.Precondition;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.VersionRule;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.load.LoadStep;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.once.Turn;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.token.SessionToken;
import folkmoot.protocol.watch.HistoryBounds;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the state machine of a keyspace applies; the bytes are {@link StoreCommandCodec}'s. */
public sealed interface StoreCommand {
  /** A change of keys, which may stand in a {@link Once}. */
  sealed interface Change extends StoreCommand {}

  /** A change of one key, which may stand under a condition. */
  sealed interface Single extends Change {
    String key();
  }

  /** Sets one key; value is JSON in UTF-8. */
  record Put(String key, byte[] value) implements Single {}

  /** Sets one key for so long, in log time; value is JSON in UTF-8. */
  record PutFor(String key, byte[] value, long ttlMillis) implements Single {
    public PutFor {
      if (ttlMillis < 1)
        throw new IllegalArgumentException(
            String.format(Locale.ROOT, "a key for %d ms", ttlMillis));
    }
  }

  /** Removes one key. */
  record Delete(String key) implements Single {}

  /** Sets several keys at once. */
  record PutAll(SortedMap<String, byte[]> updates) implements Change {
    public PutAll {
      updates = Collections.unmodifiableSortedMap(new TreeMap<>(updates));
    }
  }

  /**
   * Sets several keys at once, and empties the history instead of adding to it. A store may write
   * them as a sorted file.
   */
  record Load(PutAll keys) implements Change {}

  /**
   * A change that is made only if its key is so when it comes to be applied. A key that is to be
   * removed and is not there is just that, whatever the condition (RFC 9110 §13.2.1).
   */
  record When(Precondition condition, Single change) implements Change {}

  /**
   * Independent changes in one entry. One that is refused spoils no other. The outcome has a step
   * for each, see {@link folkmoot.protocol.once.BundleOutcomes}. It needs format level 14.
   */
  record Bundle(List<Change> changes) implements Change {
    public static final int MAX_CHANGES = 256;

    public Bundle {
      if (changes.isEmpty() || changes.size() > MAX_CHANGES)
        throw new IllegalArgumentException("a bundle has " + changes.size() + " changes");
      for (Change change : changes)
        if (!(change instanceof Single
            || change instanceof When
            || change instanceof Increment
            || change instanceof Transact))
          throw new IllegalArgumentException("a bundle has a " + change.getClass().getSimpleName());
      changes = List.copyOf(changes);
    }
  }

  /** Adds to one key, whose value is a whole number. */
  record Increment(String key, long by) implements Change {}

  /** Changes nothing. Each copy opens a snapshot here, so that their states can be compared. */
  record Checkpoint(long id) implements Change {}

  /** Takes a step of a transaction or a cut across partitions. */
  record Holding(HoldCommand command) implements Change {}

  /** Takes a step of a load beside the log. It needs format level 18. */
  @Internal
  record Loading(LoadStep step) implements Change {}

  /** Makes the next event get a position above this one, and far above that of the last event. */
  @Internal
  record SkipPositions(long above) implements Change {
    public SkipPositions {
      if (above < 1 || above > VersionRule.MAX_BASE)
        throw new IllegalArgumentException("no position to skip to: " + above);
    }
  }

  /** Raises the base of all versions to this one at least, see {@link VersionRule}. */
  record Rebase(long base) implements Change {
    public Rebase {
      if (base < 1 || base > VersionRule.MAX_BASE)
        throw new IllegalArgumentException("no base of versions: " + base);
    }
  }

  /**
   * A change by somebody who had seen this of other groups: whoever sees the change, or anything
   * after it, depends on that, too. All of it was committed.
   */
  record After(SessionToken seen, Change change) implements Change {
    public After {
      if (seen.isEmpty() || change instanceof After)
        throw new IllegalArgumentException(
            String.format(Locale.ROOT, "a change after %s: %s", seen, change));
    }
  }

  /** Several steps, all or none. */
  record Transact(Transaction transaction) implements Change {}

  /**
   * A change that is applied at most once, however often it stands in the log.
   *
   * @param turn by which its repetitions by a gateway are known
   * @param keyed by which its repetitions by a client are known
   */
  record Once(Optional<Turn> turn, Optional<Keyed> keyed, Change change) implements StoreCommand {
    public Once {
      if (turn.isEmpty() && keyed.isEmpty())
        throw new IllegalArgumentException("nothing tells its repetitions");
    }
  }

  /**
   * Opens a session, whose name is the index of this entry (thesis §6.3, RegisterClient): no two
   * have the same, and none is opened by a write that comes late.
   *
   * @param keeping how long after its latest write, and how many: of more, the one whose latest
   *     write is the oldest is forgotten
   * @param owner the only client whose writes it takes, or empty if it takes those of all. An owner
   *     has at most {@link #MOST_OF_AN_OWNER} sessions, whatever {@code keeping} says, and they are
   *     not counted with those that have none
   */
  record OpenSession(Keeping keeping, Optional<String> owner) implements StoreCommand {
    /** How many sessions an owner has at a time. */
    public static final int MOST_OF_AN_OWNER = 4;

    public OpenSession {
      if (owner.filter(String::isEmpty).isPresent())
        throw new IllegalArgumentException("the owner of a session has no name");
    }

    /** A session that takes the writes of all. */
    public OpenSession(Keeping keeping) {
      this(keeping, Optional.empty());
    }
  }

  /**
   * Ends a batch of commands that were ordered together: those of all entries since the end of the
   * batch before. All of them are applied at once, with this one.
   *
   * <p>The state keeps the sequence of its last batch, and a hash over its history. That is the
   * SHA-256 of the hash before the batch (32 bytes, all 0 at the beginning), the sequence (8 bytes,
   * big-endian), the digest, and what each entry of the batch came to. So replicas with the same
   * hash have applied the same batches and given the same answers.
   *
   * @param sequence one more than that of the batch before; the first is 1
   * @param digest the SHA-256 of the batch
   */
  record EndBatch(long sequence, byte[] digest) implements StoreCommand {
    /** How many bytes a digest has. */
    public static final int DIGEST_BYTES = 32;

    public EndBatch {
      if (sequence < 1 || digest.length != DIGEST_BYTES)
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT, "batch %d with a digest of %d bytes", sequence, digest.length));
    }
  }

  /**
   * From now on so much is remembered of what has changed, for those who watch; what is too much
   * goes at once.
   */
  record KeepHistory(HistoryBounds bounds) implements StoreCommand {}

  /**
   * Keeps the voters of the group in its state, so that every snapshot has them. The state does not
   * interpret the bytes.
   */
  record Configure(byte[] configuration) implements StoreCommand {}

  /** Takes the partition to a stage of a split. Only its leader proposes it. */
  @Internal
  record Split(SplitCommand command) implements StoreCommand {}

  /**
   * Forms the Pekko Cluster anew: only the founder, in exactly this incarnation, joins itself;
   * everyone else joins the founder.
   *
   * @param epoch ascending from 1
   * @param downed members that are to be downed in it; a later command of the same epoch and
   *     founder has others
   */
  record FormCluster(
      long epoch, String founderNode, long founderIncarnation, SortedSet<ClusterMember> downed)
      implements StoreCommand {
    public FormCluster {
      downed = Collections.unmodifiableSortedSet(new TreeSet<>(downed));
    }

    /** Nobody is downed yet. */
    public FormCluster(long epoch, String founderNode, long founderIncarnation) {
      this(epoch, founderNode, founderIncarnation, new TreeSet<>());
    }

    /** The same formation, whoever was downed in it. */
    public boolean isOf(FormCluster other) {
      return epoch == other.epoch
          && founderNode.equals(other.founderNode)
          && founderIncarnation == other.founderIncarnation;
    }
  }

  /**
   * An actor system that is or was a member of the Pekko Cluster.
   *
   * @param address {@code host:remotePort}
   * @param uid tells it from the others that were at this address
   */
  record ClusterMember(String address, long uid) implements Comparable<ClusterMember> {
    @Override
    public int compareTo(ClusterMember other) {
      int byAddress = address.compareTo(other.address);
      return byAddress != 0 ? byAddress : Long.compare(uid, other.uid);
    }
  }
}
