package folkmoot.workflow.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Has the first 128 bits of a SHA-256 of some texts. Stored runs depend on it. */
public record Hash(long high, long low) {
  public static Hash of(String... parts) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (String part : parts) digest.update((part.length() + ":" + part).getBytes(UTF_8));
      ByteBuffer bits = ByteBuffer.wrap(digest.digest());
      return new Hash(bits.getLong(), bits.getLong());
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("each Java has SHA-256", impossible);
    }
  }

  /** Returns the name under which the activity of a step with this key can be cancelled. */
  public String shortName() {
    return HexFormat.of().toHexDigits(high);
  }

  @Override
  public String toString() {
    return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
  }
}
