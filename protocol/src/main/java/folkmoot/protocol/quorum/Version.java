package folkmoot.protocol.quorum;

import java.util.Arrays;

/**
 * A value that a write gave to a key.
 *
 * @param timeMicros see {@link TimeRule}
 * @param expiresMicros the end of its lifetime, or {@link #NEVER}
 */
public record Version(long timeMicros, byte[] value, long expiresMicros) {
  public static final long NEVER = Long.MAX_VALUE;

  public Version(long timeMicros, byte[] value) {
    this(timeMicros, value, NEVER);
  }

  public boolean isExpiredAt(long wallMicros) {
    return expiresMicros <= wallMicros;
  }

  public boolean hasValueOf(Version other) {
    return Arrays.equals(value, other.value);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Version version
        && timeMicros == version.timeMicros
        && expiresMicros == version.expiresMicros
        && Arrays.equals(value, version.value);
  }

  @Override
  public int hashCode() {
    return 31 * Long.hashCode(timeMicros) + Arrays.hashCode(value);
  }

  @Override
  public String toString() {
    return value.length + " bytes at " + timeMicros;
  }
}
