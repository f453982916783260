package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.client.Operation;
import java.util.Optional;

/**
 * Names the span that has caused a message, a call or a saga. No digest or random number depends on
 * it.
 *
 * @param context its W3C Trace Context and Baggage
 * @param isLink true if the work begins a new trace, which only links to that span
 */
public record Trace(String context, boolean isLink) {
  /** Comes before the code of an {@link Attachment}, and differs from all of them. */
  static final int CODE = 7;

  private static final int VERSION_AND_ID_CHARS = 35;
  private static final String PLAIN_UNSAMPLED = "00-.{32}-.{16}-.[02468ace]";

  public Trace(String context) {
    this(context, false);
  }

  /** Returns that of the command at this position of a request. */
  static Optional<Trace> of(Operation.Ask ask, int position) {
    return ask.traces().map(all -> all.get(position)).map(Trace::new);
  }

  /** Tells whether both may be of one call. A node draws the ids of unsampled calls in a bundle. */
  public boolean mayBeOfSameCall(Trace other) {
    return context.regionMatches(0, other.context, 0, VERSION_AND_ID_CHARS)
        || (context.matches(PLAIN_UNSAMPLED) && other.context.matches(PLAIN_UNSAMPLED));
  }

  Trace asLink() {
    return new Trace(context, true);
  }

  ByteWriter write(ByteWriter into) {
    return into.text(context).flag(isLink);
  }

  static Trace read(ByteReader from) {
    return new Trace(from.text(), from.flag());
  }
}
