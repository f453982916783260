package folkmoot.deploy.cluster;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Names the files with which {@code moot} trusts a node and identifies itself.
 *
 * @param authorities certificates in PEM; without them the authorities of the JDK are trusted
 * @param token a file with an access token
 */
public record Credentials(Optional<Path> authorities, Optional<Path> token) {
  public static final Credentials NONE = new Credentials(Optional.empty(), Optional.empty());
}
