package folkmoot.client;

import com.fasterxml.jackson.core.Version;

/** Refuses a Jackson that is too old at the start, since it would fail only at the first read. */
final class JacksonVersion {
  static final int LEAST_MINOR = 17;

  private JacksonVersion() {}

  static void require(int leastMinor) {
    require(com.fasterxml.jackson.core.json.PackageVersion.VERSION, leastMinor);
    require(com.fasterxml.jackson.databind.cfg.PackageVersion.VERSION, leastMinor);
  }

  static void require(Version found, int leastMinor) {
    if (found.getMinorVersion() < leastMinor)
      throw new IllegalStateException(
          "Folkmoot needs Jackson 2."
              + leastMinor
              + " or later, but the class path has "
              + found.getArtifactId()
              + " "
              + found);
  }
}
