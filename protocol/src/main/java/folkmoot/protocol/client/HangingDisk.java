package folkmoot.protocol.client;

import folkmoot.protocol.Internal;

/** Makes and recognises the reason for which a node with a hanging disk refuses requests. */
@Internal
public final class HangingDisk {
  private static final String START = "The disk of this node hangs: ";

  private HangingDisk() {}

  /** Returns the reason, with the name of the call that hangs. */
  public static String reason(String call) {
    return START + call + " does not return";
  }

  public static boolean isCauseOf(String reason) {
    return reason.startsWith(START);
  }
}
