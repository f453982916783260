package folkmoot.protocol.health;

/** Makes and recognises the reason for which a node with a hanging disk refuses requests. */
public final class HangingDisk {
  private static final String START = "The disk of this node hangs: ";

  private HangingDisk() {}

  /** Returns the reason, with the {@linkplain DiskCall#inWords name} of the call that hangs. */
  public static String reason(String call) {
    return START + call + " does not return";
  }

  public static boolean isCauseOf(String reason) {
    return reason.startsWith(START);
  }
}
