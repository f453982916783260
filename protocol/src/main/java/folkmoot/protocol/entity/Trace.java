package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.Format;

/**
 * Names the sampled span that has caused a message or a call. Storing it needs {@link
 * Format#TRACES}. No decision, digest or random number depends on it.
 *
 * @param context its W3C Trace Context
 * @param isLink true if the work begins a new trace, which only links to that span
 */
public record Trace(String context, boolean isLink) {
  /** Comes before the code of an {@link Attachment}, and differs from all of them. */
  static final int CODE = 7;

  public Trace(String context) {
    this(context, false);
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
