package folkmoot.protocol.crdt;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.wire.WireMessage;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Carries a request or an answer between two copies of a CRDT group. Requests are repeated until
 * they are answered.
 *
 * @param revision the highest one of the group that the sender knows
 */
public record CrdtMessage(String group, Voter sender, long revision, Body body)
    implements WireMessage {
  public static final String CHANNEL = "crdt";

  @Override
  @JsonIgnore
  public String channel() {
    return CHANNEL;
  }

  /** Says what the sender wants or tells. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes({
    @JsonSubTypes.Type(value = Read.class, name = "read"),
    @JsonSubTypes.Type(value = Write.class, name = "write"),
    @JsonSubTypes.Type(value = Reply.class, name = "reply"),
    @JsonSubTypes.Type(value = Fetch.class, name = "fetch"),
    @JsonSubTypes.Type(value = Fetched.class, name = "fetched"),
    @JsonSubTypes.Type(value = Filled.class, name = "filled")
  })
  public sealed interface Body {}

  /** Holds a bucket or a chunk of a text, or a change of one. */
  public record Entry(String name, byte[] value) {
    public Digest digest() {
      return Digest.of(value);
    }
  }

  /** Asks for an entry, unless it has the digest that the sender knows. */
  public record Read(long id, String name, Optional<Digest> known) implements Body {}

  /** Asks to merge an entry, and to answer when that is durable. */
  public record Write(long id, Entry entry) implements Body {}

  /**
   * Answers a {@link Read} or a {@link Write}.
   *
   * @param askedIn the revision of the request
   */
  public record Reply(long id, long askedIn, Optional<Entry> entry) implements Body {}

  /** Asks for the next entries after a name, except those with a digest that the sender knows. */
  public record Fetch(String after, SortedMap<String, Digest> known) implements Body {}

  /**
   * Answers a {@link Fetch}.
   *
   * @param last the name after which the next page begins
   * @param remaining the number of entries after that
   */
  public record Fetched(String after, List<Entry> entries, String last, int remaining)
      implements Body {}

  /** Tells that the disk of the sender has all that this revision asks for. */
  public record Filled() implements Body {}
}
