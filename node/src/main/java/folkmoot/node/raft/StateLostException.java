package folkmoot.node.raft;

import java.util.Locale;

/** The state is gone, the log does not go back to its beginning, and no other voter has either. */
public final class StateLostException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /**
   * @param base the entry after which the log begins
   */
  StateLostException(long base) {
    super(
        String.format(
            Locale.ROOT,
            "the state is lost, the log begins after entry %d, and there is no other voter to fetch the"
                + " state from: stop the node, save what is intact with moot backup --data-dir, and"
                + " restore that file or an earlier one",
            base));
  }
}
