package folkmoot.node.transport;

import folkmoot.protocol.membership.Speaks;
import java.util.Optional;

/** Tests take from here a {@link Speaks} whose other optional fields are all empty. */
public final class SpeaksSamples {
  private SpeaksSamples() {}

  public static Speaks plain(String diskId, long incarnation, int level, String release) {
    return of(diskId, incarnation, level, release, Optional.empty(), Optional.empty());
  }

  public static Speaks withKey(
      String diskId, long incarnation, int level, String release, String publicKey) {
    return of(diskId, incarnation, level, release, Optional.of(publicKey), Optional.empty());
  }

  static Speaks withStartId(
      String diskId, long incarnation, int level, String release, long startId) {
    return of(diskId, incarnation, level, release, Optional.empty(), Optional.of(startId));
  }

  private static Speaks of(
      String diskId,
      long incarnation,
      int level,
      String release,
      Optional<String> publicKey,
      Optional<Long> startId) {
    return new Speaks(
        diskId,
        incarnation,
        level,
        release,
        publicKey,
        Optional.empty(),
        startId,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}
