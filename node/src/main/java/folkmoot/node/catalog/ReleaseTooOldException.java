package folkmoot.node.catalog;

import folkmoot.protocol.Release;
import java.util.Locale;

/** The cluster has used formats that this release does not know, so the node must stop. */
public final class ReleaseTooOldException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  ReleaseTooOldException(int needed) {
    super(
        String.format(
            Locale.ROOT,
            "the cluster uses formats of level %d, but release %s knows only level %d: start this node with the release that `moot status` shows for the others",
            needed,
            Release.CURRENT.name(),
            Release.LEVEL));
  }
}
