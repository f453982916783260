package folkmoot.protocol.backup;

/**
 * Makes and recognises the reason for which a replica refuses a request that needs damaged data.
 */
public final class DamagedCopy {
  public static final String CODE = "damaged";

  private static final String START = "The copy on this disk is damaged: ";

  public static final String OF_A_READ = reason("the request needs data that cannot be read");

  private DamagedCopy() {}

  public static String reason(String detail) {
    return START + detail;
  }

  public static boolean isCauseOf(String reason) {
    return reason.startsWith(START);
  }
}
