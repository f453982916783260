package folkmoot.node.crdt;

import folkmoot.crdt.bucket.Bucket;
import folkmoot.crdt.bucket.BucketName;
import folkmoot.crdt.bucket.BucketRules;
import folkmoot.crdt.text.TextDocument;
import folkmoot.crdt.update.ReplicatedType;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.crdt.Copies;
import folkmoot.protocol.merge.Shown;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.cluster.ddata.AbstractDeltaReplicatedData;
import org.apache.pekko.cluster.ddata.ReplicatedDelta;
import org.apache.pekko.cluster.ddata.Replicator.GetFailure;
import org.apache.pekko.cluster.ddata.Replicator.GetResponse;
import org.apache.pekko.cluster.ddata.Replicator.GetSuccess;

/** The buckets of the groups that this node keeps, each as it was last heard. */
final class Buckets {
  static final String GONE = "The keyspace was dropped";

  private final ReplicatorClient replicator;
  private final QuorumRequests quorums;
  private final BucketRules rules;
  private final CrdtMeters meters;
  private final Heard heard;
  private final Map<BucketName, BucketState> held = new HashMap<>();
  private final Map<String, BucketState> byId = new HashMap<>();
  private final SortedMap<String, Kept> kept = new TreeMap<>();
  private long bytes;
  private int filled;

  /** Is told of every bucket of which something was heard. */
  interface Heard {
    /**
     * @param before what was known of it
     * @param after the same, if it was nothing new
     */
    void of(BucketName name, Bucket before, Bucket after);
  }

  /** What is known of a group as a whole. */
  private static final class Kept {
    /** Types of which there is something. */
    final SortedMap<String, ReplicatedType<?>> used = new TreeMap<>();

    /** Buckets of which nothing was heard yet. */
    int unknown;

    boolean hasDeletions;
  }

  Buckets(
      ReplicatorClient replicator,
      QuorumRequests quorums,
      BucketRules rules,
      CrdtMeters meters,
      Heard heard) {
    this.replicator = replicator;
    this.quorums = quorums;
    this.rules = rules;
    this.meters = meters;
    this.heard = heard;
  }

  // ---- which there are

  /** Begins to listen to all buckets of a group. */
  void open(String group) {
    for (ReplicatedType<?> type : ReplicatedType.ALL) bucket(BucketName.root(group, type.name()));
  }

  private BucketState bucket(BucketName name) {
    BucketState known = held.get(name);
    if (known != null) return known;
    BucketState bucket = new BucketState(name);
    held.put(name, bucket);
    byId.put(name.id(), bucket);
    kept.computeIfAbsent(name.group(), group -> new Kept()).unknown++;
    replicator.subscribe(bucket.key());
    replicator.get(bucket.key(), response -> got(bucket, response));
    return bucket;
  }

  /** True if it was of a bucket. */
  boolean heard(String id, Object value) {
    BucketState bucket = byId.get(id);
    if (bucket == null || !(value instanceof Bucket state)) return false;
    hear(bucket, state);
    return true;
  }

  /** What the replicator has, as it says so: never less than before. */
  void hear(BucketState bucket, Bucket state) {
    learn(bucket, () -> bucket.hear(state));
  }

  /** An update of this node, before the replicator is told. */
  void update(BucketState bucket, Bucket updated) {
    learn(bucket, () -> bucket.update(updated));
  }

  /** False if too few answered in time. What was deleted is nothing. */
  private boolean got(BucketState bucket, GetResponse<?> response) {
    if (response instanceof GetFailure) return false;
    if (response instanceof GetSuccess<?> found) {
      Bucket state = (Bucket) found.dataValue();
      learn(bucket, () -> bucket.merge(state));
    }
    if (bucket.isKnown() || held.get(bucket.name()) != bucket) return true;
    kept.get(bucket.name().group()).unknown--;
    bucket.becomeKnown().forEach(Runnable::run);
    return true;
  }

  private void learn(BucketState bucket, Runnable how) {
    if (held.get(bucket.name()) != bucket) return;
    Bucket before = bucket.latest();
    how.run();
    Bucket after = bucket.latest();
    if (before.bytes() == 0 && after.bytes() > 0) {
      filled++;
      String type = bucket.name().type();
      ReplicatedType<?> used = ReplicatedType.named(type).orElseThrow();
      kept.get(bucket.name().group()).used.put(type, used);
    }
    if (after.hasGenerations()) kept.get(bucket.name().group()).hasDeletions = true;
    bytes += after.bytes() - before.bytes();
    meters.holds(filled, bytes);
    if (after.isSplit() && !before.isSplit()) {
      BucketRules.children(bucket.name()).forEach(this::bucket);
    }
    heard.of(bucket.name(), before, after);
  }

  /** The group is gone: its buckets go from every disk. */
  void drop(String group) {
    kept.remove(group);
    for (BucketName name : new TreeSet<>(held.keySet())) {
      if (!name.group().equals(group)) continue;
      BucketState bucket = held.remove(name);
      byId.remove(bucket.name().id());
      replicator.unsubscribe(bucket.key());
      if (bucket.latest().bytes() > 0) filled--;
      bytes -= bucket.latest().bytes();
      bucket.all().forEach(write -> write.then().undone(GONE));
    }
    meters.holds(filled, bytes);
  }

  // ---- reading

  /** Calls it as soon as all is known here that this node has of the key. */
  void whenKnown(String group, String key, Runnable then) {
    if (kept.containsKey(group) && kept.get(group).unknown == 0) {
      then.run();
      return;
    }
    for (ReplicatedType<?> type : ReplicatedType.ALL) {
      for (BucketName name : path(group, type, key)) {
        BucketState bucket = bucket(name);
        if (bucket.isKnown()) continue;
        bucket.whenKnown(() -> whenKnown(group, key, then));
        return;
      }
    }
    then.run();
  }

  /**
   * Calls it as soon as all is known here that this node has of the group, unless it is dropped.
   */
  void whenAllKnown(String group, Runnable then) {
    Optional<BucketState> unknown =
        kept.containsKey(group) && kept.get(group).unknown == 0
            ? Optional.empty()
            : all(group).stream().filter(bucket -> !bucket.isKnown()).findFirst();
    if (unknown.isPresent()) unknown.get().whenKnown(() -> whenAllKnown(group, then));
    else then.run();
  }

  /** Those of a group that there are, the parents before their children. */
  private List<BucketState> all(String group) {
    List<BucketState> all = new ArrayList<>();
    for (ReplicatedType<?> type : ReplicatedType.ALL) add(BucketName.root(group, type.name()), all);
    return all;
  }

  private void add(BucketName name, List<BucketState> all) {
    BucketState bucket = held.get(name);
    if (bucket == null) return;
    all.add(bucket);
    if (bucket.isSplit()) BucketRules.children(name).forEach(child -> add(child, all));
  }

  /** What is known of every bucket of a group. */
  List<Bucket> latest(String group) {
    return all(group).stream().map(BucketState::latest).toList();
  }

  private List<BucketName> path(String group, ReplicatedType<?> type, String key) {
    BucketName root = BucketName.root(group, type.name());
    return rules.path(root, key, name -> held.containsKey(name) && held.get(name).isSplit());
  }

  private List<Bucket> buckets(List<BucketName> path) {
    List<Bucket> buckets = new ArrayList<>();
    for (BucketName name : path) buckets.add(bucket(name).latest());
    return buckets;
  }

  /** Whether there is anything under this key as one of the type. */
  boolean has(String group, ReplicatedType<?> type, String key) {
    long generation = generation(group, key);
    for (Bucket bucket : buckets(path(group, type, key)))
      if (bucket.has(key, generation)) return true;
    return false;
  }

  /** Tells whether this node knows that keys of the group are deleted now and then. */
  boolean hasDeletions(String group) {
    return kept.containsKey(group) && kept.get(group).hasDeletions;
  }

  /** Returns the highest generation of the key. Only values of that generation count. */
  long generation(String group, String key) {
    if (!hasDeletions(group)) return 0;
    long generation = 0;
    for (BucketState bucket : holders(group, key))
      generation = Math.max(generation, bucket.latest().generation(key));
    return generation;
  }

  /** Returns the buckets of all types that have a value or a marker of the key. */
  List<BucketState> holders(String group, String key) {
    List<BucketState> holders = new ArrayList<>();
    if (!kept.containsKey(group)) return holders;
    for (ReplicatedType<?> type : kept.get(group).used.values())
      for (BucketName name : path(group, type, key))
        if (bucket(name).latest().has(key)) holders.add(bucket(name));
    return holders;
  }

  BucketState root(String group, ReplicatedType<?> type) {
    return bucket(BucketName.root(group, type.name()));
  }

  /** The types of which there is something under this key, by their names. */
  List<String> types(String group, String key) {
    return otherTypes(group, key, "");
  }

  /** The same without one type. In a keyspace that has only this type, no key is looked up. */
  List<String> otherTypes(String group, String key, String without) {
    List<String> types = new ArrayList<>();
    if (!kept.containsKey(group)) return types;
    for (ReplicatedType<?> type : kept.get(group).used.values()) {
      if (!type.name().equals(without) && has(group, type, key)) types.add(type.name());
    }
    return types;
  }

  /**
   * What the key has of these types, in their order.
   *
   * @param text if one of them is a text
   */
  List<ClientReply.Merged.Other> shown(
      String group, String key, List<String> types, Optional<TextDocument> text) {
    List<ClientReply.Merged.Other> all = new ArrayList<>();
    for (String name : types) {
      ReplicatedType<?> type = ReplicatedType.named(name).orElseThrow();
      Shown shown =
          type == ReplicatedType.TEXT
              ? ReplicatedType.TEXT.show(text.orElseThrow())
              : shown(group, key, type);
      all.add(new ClientReply.Merged.Other(name, shown));
    }
    return all;
  }

  private <T extends AbstractDeltaReplicatedData<T, T> & ReplicatedDelta> Shown shown(
      String group, String key, ReplicatedType<T> type) {
    return type.show(value(group, type, type, key).orElse(type.empty()));
  }

  /**
   * What is known of a key.
   *
   * @param keptAs what the buckets of that type hold, see {@link BucketName#held}
   */
  <T extends AbstractDeltaReplicatedData<T, T> & ReplicatedDelta> Optional<T> value(
      String group, ReplicatedType<?> type, ReplicatedType<T> keptAs, String key) {
    return Batch.joined(
        keptAs, key, generation(group, key), buckets(rules.reading().of(path(group, type, key))));
  }

  /**
   * Asks so many nodes for all that they have of the key.
   *
   * @param then is told when it is known here, or why it cannot be
   */
  void read(
      String group, String key, Copies copies, Duration patience, Consumer<Optional<String>> then) {
    readMore(group, key, copies, patience, new TreeMap<>(), then);
  }

  private void readMore(
      String group,
      String key,
      Copies copies,
      Duration patience,
      SortedMap<BucketName, BucketState> asked,
      Consumer<Optional<String>> then) {
    List<BucketState> more = new ArrayList<>();
    for (ReplicatedType<?> type : ReplicatedType.ALL) {
      for (BucketName name : path(group, type, key)) {
        if (asked.putIfAbsent(name, bucket(name)) == null) more.add(bucket(name));
      }
    }
    if (more.isEmpty()) {
      then.accept(Optional.empty());
      return;
    }
    PendingAcks pendingAcks =
        new PendingAcks(
            more.size(),
            trouble -> {
              if (trouble.isPresent()) then.accept(trouble);
              else readMore(group, key, copies, patience, asked, then);
            });
    for (BucketState bucket : more)
      read(
          bucket,
          copies,
          patience,
          isRead -> {
            if (isRead) pendingAcks.good();
            else pendingAcks.trouble(notRead());
          });
  }

  /** Asks so many nodes for one bucket, and tells whether they have answered. */
  void read(BucketState bucket, Copies copies, Duration patience, Consumer<Boolean> then) {
    quorums.get(bucket.key(), copies, patience, response -> then.accept(got(bucket, response)));
  }

  String notRead() {
    meters.timedOut();
    return "Too few nodes answered before the deadline";
  }

  static String tooFew(Copies copies, int known) {
    return String.format(
        Locale.ROOT,
        "%d nodes are asked for, and this one knows %d that are in the cluster",
        copies.nodes(),
        known);
  }

  // ---- for those who write

  /** Where it goes, as far as is known; all above that is known. */
  BucketState leaf(BucketWrite write) {
    ReplicatedType<?> type = ReplicatedType.named(write.type()).orElseThrow();
    List<BucketName> path = path(write.group(), type, write.key());
    return bucket(path.getLast());
  }

  /** Returns false once the group of the bucket was dropped. */
  boolean isHeld(BucketState bucket) {
    return held.get(bucket.name()) == bucket;
  }

  /** Returns the deepest bucket that has the key, or the leaf if the key is new. */
  BucketState holder(BucketWrite write) {
    ReplicatedType<?> type = ReplicatedType.named(write.type()).orElseThrow();
    List<BucketName> path = path(write.group(), type, write.key());
    for (int i = path.size() - 1; i >= 0; i--)
      if (bucket(path.get(i)).latest().has(write.key())) return bucket(path.get(i));
    return leaf(write);
  }

  List<BucketState> above(BucketState bucket) {
    List<BucketState> above = new ArrayList<>();
    for (BucketName name : bucket.name().above()) above.add(bucket(name));
    return above;
  }
}
