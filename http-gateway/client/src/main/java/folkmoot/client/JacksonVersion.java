package folkmoot.client;

import com.fasterxml.jackson.core.Version;

/** Refuses a Jackson that is too old at the start, since it would fail only at the first read. */
final class JacksonVersion {
  private static final int LEAST_MINOR = 17;

  private JacksonVersion() {}

  static void require() {
    require(com.fasterxml.jackson.core.json.PackageVersion.VERSION);
    require(com.fasterxml.jackson.databind.cfg.PackageVersion.VERSION);
  }

  static void require(Version found) {
    if (found.getMinorVersion() < LEAST_MINOR)
      throw new IllegalStateException(
          "Folkmoot needs Jackson 2."
              + LEAST_MINOR
              + " or later, but the class path has "
              + found.getArtifactId()
              + " "
              + found);
  }
}
