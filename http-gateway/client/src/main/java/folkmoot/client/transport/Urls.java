package folkmoot.client.transport;

/** Keeps the passwords of URLs out of messages. */
public final class Urls {
  private Urls() {}

  /** Hides all before the last {@code @}, since a malformed password may have any character. */
  public static String withoutSecret(String text) {
    return text.replaceFirst("(?s)^(https?://)?.*@", "$1***@");
  }
}
