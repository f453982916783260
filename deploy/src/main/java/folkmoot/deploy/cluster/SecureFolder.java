package folkmoot.deploy.cluster;

import java.nio.file.Path;
import java.util.Optional;

/** Names the files of a local cluster with TLS and tokens. All its nodes share them. */
public record SecureFolder(Path folder) {
  public static SecureFolder in(Path home) {
    return new SecureFolder(home.resolve("secure"));
  }

  public Path authority() {
    return folder.resolve("ca.crt");
  }

  public Path tlsDir() {
    return folder.resolve(Endpoint.LOOPBACK);
  }

  public Path accessFile() {
    return folder.resolve("access");
  }

  public Path adminToken() {
    return folder.resolve("admin.token");
  }

  Endpoint endpoint(int port) {
    return new Endpoint(
        true,
        Endpoint.LOOPBACK,
        port,
        new Credentials(Optional.of(authority()), Optional.of(adminToken())));
  }
}
