package folkmoot.node.quorum;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.JsonValue;
import folkmoot.protocol.quorum.FieldRule;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.KeyState.Siblings;
import folkmoot.protocol.quorum.QuorumRules;
import folkmoot.protocol.quorum.Writer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Refuses the requests that a replica cannot serve now. */
final class Admission {
  private static final int MOST_SIBLINGS = 16;

  /** Most bytes of siblings: a state must fit a message. */
  private static final int MOST_SIBLING_BYTES = 4 << 20;

  private static final int MOST_FIELD_BYTES = 1 << 20;

  /** For so long writes are refused at once after the disk has refused one. */
  private static final long DISK_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

  private final Partition partition;
  private final Members members;
  private final Answers answers;
  private final QuorumRules rules;
  private final ReplicaClock clock;

  /** By how much the clock of this node is ahead of those of the others, in microseconds. */
  private final SortedMap<String, Long> ahead = new TreeMap<>();

  private OptionalLong refusedNanos = OptionalLong.empty();

  Admission(
      Partition partition,
      Members members,
      Answers answers,
      QuorumRules rules,
      ReplicaClock clock) {
    this.partition = partition;
    this.members = members;
    this.answers = answers;
    this.rules = rules;
    this.clock = clock;
  }

  /** Another member has told what its clock shows. */
  void heard(Writer member, long aheadMicros) {
    ahead.put(member.nodeId(), aheadMicros);
  }

  /** The roster has changed. */
  void forget() {
    ahead.clear();
  }

  void diskRefused(long nowNanos) {
    refusedNanos = OptionalLong.of(nowNanos);
  }

  private boolean isDiskPaused(long nowNanos) {
    return refusedNanos.isPresent() && nowNanos - refusedNanos.getAsLong() < DISK_PAUSE_NANOS;
  }

  /** Tells whether the disk or the clock of this node keeps it from taking any write. */
  boolean refusesWrites(long nowNanos) {
    return isDiskPaused(nowNanos) || clockTrouble().isPresent();
  }

  private Optional<String> clockTrouble() {
    if (clock.isInDoubt())
      return Optional.of(
          "The clock of this node has jumped or is wrong, and the others have not confirmed its time");
    return rules.skew().mayTime(ahead.values())
        ? Optional.empty()
        : Optional.of("The clock of this node is far ahead of the others");
  }

  /** The answer to a request that is refused. */
  Optional<ClientReply> refusal(KeyRequest asked, boolean writes, long nowNanos) {
    List<String> reachable = members.reachable();
    if (!members.areEnough(asked.level(), reachable))
      return Optional.of(answers.tooFew(asked, asked.level().least(members.count()), reachable));
    if (!writes) return Optional.empty();
    if (isDiskPaused(nowNanos))
      return Optional.of(new ClientReply.DiskFull(asked.id(), answers.served()));
    Optional<ClientReply> skewed = clockTrouble().map(error -> answers.skewed(asked, error));
    if (skewed.isPresent()) return skewed;
    return asked.context().isPresent()
            && partition.told(asked.key()).at(answers.wallMicros()) instanceof Siblings siblings
            && isTooMuch(siblings, asked)
        ? Optional.of(
            new ClientReply.Conflict(
                asked.id(),
                "too_many_siblings",
                "The key has too many siblings: read it, and put the resolved value with the"
                    + " context of that answer",
                answers.served()))
        : Optional.empty();
  }

  static void requireObject(KeyRequest asked) throws KeyRequest.Refused {
    if (asked.value().isEmpty()) return;
    int fields =
        JsonValue.canonicalFields(asked.value().get())
            .orElseThrow(() ->
                new KeyRequest.Refused(
                    "invalid_value",
                    "A value of this keyspace must be a JSON object, at most 512 deep"))
            .size();
    if (fields > FieldRule.MAX_FIELDS)
      throw new KeyRequest.Refused(
          "invalid_value",
          "A value of this keyspace has at most "
              + FieldRule.MAX_FIELDS
              + " fields, and this one has "
              + fields);
  }

  /**
   * Refuses a write that lets an object grow too far. One with a context is a merge, and may go
   * further.
   */
  static void requireRoom(KeyRequest asked, Partition.Changed changed) throws KeyRequest.Refused {
    if (!(changed.after().orElseThrow() instanceof KeyState.Fields after)) return;
    SortedMap<String, byte[]> shown = after.shown();
    SortedMap<String, byte[]> before =
        changed.before().map(state -> ((KeyState.Fields) state).shown()).orElseGet(TreeMap::new);
    int most = asked.context().isPresent() ? FieldRule.MAX_MERGED_FIELDS : FieldRule.MAX_FIELDS;
    if (shown.size() > Math.max(most, before.size()))
      throw new KeyRequest.Refused(
          "invalid_value",
          "The object would have more than " + most + " fields: remove some fields first");
    if (bytes(shown) > Math.max(MOST_SIBLING_BYTES, bytes(before)))
      throw new KeyRequest.Refused(
          "invalid_value", "The object would have more than 4 MiB: remove some fields first");
  }

  /** A put without a context replaces one value, but does not decide a conflict. */
  static boolean removesUnreadSiblings(
      KeyRequest asked, Partition.Changed changed, long wallMicros) {
    return asked.value().isPresent()
        && asked.context().isEmpty()
        && changed.before().orElse(null) instanceof Siblings siblings
        && siblings.at(wallMicros).distinct().size() > 1;
  }

  /** Refuses a field that no put could carry: a backup splits an object only between fields. */
  static void requireRestorable(SortedMap<String, byte[]> fields) throws KeyRequest.Refused {
    for (Map.Entry<String, byte[]> field : fields.entrySet())
      if (Rows.bytes("{" + field.getKey() + ":}").length + field.getValue().length
          > MOST_FIELD_BYTES)
        throw new KeyRequest.Refused(
            "invalid_value",
            "A top-level field would have more than 1 MiB: split it into several fields");
  }

  private static long bytes(SortedMap<String, byte[]> fields) {
    return fields.entrySet().stream()
        .mapToLong(field -> field.getKey().length() + field.getValue().length)
        .sum();
  }

  private static boolean isTooMuch(Siblings siblings, KeyRequest asked) {
    Set<ByteBuffer> left = new HashSet<>();
    siblings
        .versions()
        .forEach((dot, version) -> {
          if (!asked.context().orElseThrow().past().covers(dot))
            left.add(ByteBuffer.wrap(version.value()));
        });
    // A value that is there already adds nothing.
    if (asked.value().map(ByteBuffer::wrap).filter(left::contains).isPresent()) return false;
    int bytes = left.stream().mapToInt(ByteBuffer::remaining).sum();
    return left.size() >= MOST_SIBLINGS
        || !left.isEmpty()
            && bytes + asked.value().map(value -> value.length).orElse(0) > MOST_SIBLING_BYTES;
  }
}
