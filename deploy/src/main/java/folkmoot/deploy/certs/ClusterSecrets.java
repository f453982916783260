package folkmoot.deploy.certs;

import folkmoot.deploy.cluster.Endpoint;
import folkmoot.deploy.cluster.SecureFolder;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.FileProblem;
import folkmoot.gateway.json.UnicodeText;
import folkmoot.protocol.access.AccessGrant;
import folkmoot.protocol.access.AccessTokens;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the files that the nodes of a secure cluster need. */
public final class ClusterSecrets {
  public static final int DEFAULT_DAYS = 365;

  /** All nodes have this common name. Their CA tells clusters apart. */
  public static final String NODE_NAME = "folkmoot-node";

  private ClusterSecrets() {}

  /**
   * Issues a certificate from the CA in a folder, which is made if it is not there.
   *
   * @return when it expires
   * @throws Failure if the CA or the folder cannot be used
   */
  public static Instant issue(Path authority, Path folder, List<String> hosts, int days) {
    try {
      return Authority.in(authority)
          .issue(folder, NODE_NAME, hosts, Instant.now().plus(Duration.ofDays(days)));
    } catch (IOException failed) {
      throw FileProblem.of(failed).orElse(Failure.usage(failed.getMessage()));
    }
  }

  /** Renews the certificate of a local cluster. Its CA and its tokens stay, or are made. */
  public static void prepare(SecureFolder secure) {
    issue(secure.folder(), secure.tlsDir(), List.of(Endpoint.LOOPBACK, "localhost"), DEFAULT_DAYS);
    boolean hasAccessFile = Files.exists(secure.accessFile());
    if (hasAccessFile && Files.exists(secure.adminToken())) return;
    try {
      String token = AccessTokens.create(new SecureRandom());
      byte[] before = hasAccessFile ? Files.readAllBytes(secure.accessFile()) : new byte[0];
      Stream<String> others =
          UnicodeText.of(before).lines().filter(line -> !line.matches("moot\\s.*"));
      String own =
          AccessGrant.of("moot", "admin", "*", AccessTokens.hash(token), Optional.empty()).line();
      Files.deleteIfExists(secure.adminToken());
      SecretFiles.writePrivate(
          secure.accessFile(),
          Stream.concat(Stream.of(own), others).collect(Collectors.joining("\n", "", "\n")));
      SecretFiles.writePrivate(secure.adminToken(), token + "\n");
    } catch (CharConversionException notText) {
      throw Failure.usage(secure.accessFile() + ": " + notText.getMessage());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
