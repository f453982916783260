package folkmoot.protocol.load;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import java.util.List;

/**
 * Tells what a copy has done with a call about a load.
 *
 * @param pages how many it has, so that an interrupted load can go on behind them
 * @param copy names the copy by its node and its disk
 * @param voters names the voters that it knows, in the same way
 */
public record LoadAnswer(Status status, long pages, String copy, List<String> voters) {
  /** The encoded form has the ordinal. */
  public enum Status {
    DONE(""),
    CHECKING("is checking its files"),
    BUSY("is not ready for this load yet"),
    ENDED("has ended this load"),
    LOST("has lost pages of this load, or found them damaged"),
    DIFFERENT("has other records than the adoption names"),
    MALFORMED("has got a page whose keys are not in ascending order"),
    NO_ROOM("has no room on its disk"),
    TOO_MANY("takes too many loads at a time");

    private final String predicate;

    Status(String predicate) {
      this.predicate = predicate;
    }

    /** Returns a sentence about the copy at a node. */
    public String at(String nodeId) {
      return "The copy at " + nodeId + " " + predicate;
    }
  }

  public LoadAnswer {
    voters = List.copyOf(voters);
  }

  public static LoadAnswer of(Status status, long pages) {
    return new LoadAnswer(status, pages, "", List.of());
  }

  public LoadAnswer from(String self, List<String> known) {
    return new LoadAnswer(status, pages, self, known);
  }

  @SuppressWarnings("EnumOrdinal") // New statuses are added at the end.
  public byte[] encode() {
    ByteWriter into = new ByteWriter().code(status.ordinal()).number(pages).text(copy);
    return into.list(voters, into::text).toBytes();
  }

  public static LoadAnswer decode(byte[] bytes) {
    return ByteReader.readAll(
        bytes,
        from ->
            new LoadAnswer(
                from.oneOf(Status.values()), from.number(), from.text(), from.list(from::text)));
  }
}
