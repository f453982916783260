package folkmoot.protocol.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/** Makes tokens and their hashes. Nobody can guess 256 random bits, so a fast hash is enough. */
public final class AccessTokens {
  static final String PREFIX = "fmt_";
  private static final int RANDOM_BYTES = 32;

  private AccessTokens() {}

  /** Returns a new token; {@code random} must be cryptographically strong. */
  public static String create(RandomGenerator random) {
    byte[] secret = new byte[RANDOM_BYTES];
    random.nextBytes(secret);
    return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
  }

  /** Returns what {@code sha256sum} prints for the token. */
  public static String hash(String token) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(token.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException("every JVM has SHA-256", missing);
    }
  }
}
