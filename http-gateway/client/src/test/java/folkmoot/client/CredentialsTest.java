package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("long")
class CredentialsTest {
  private static final String PASSWORD = "secret";

  @TempDir private Path folder;

  @Test
  void aReplacedCaIsUsedAndTheHostNameIsStillChecked() throws Exception {
    KeyStore ofServer = selfSigned("server");
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(ofServer, PASSWORD.toCharArray());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.start();
    try {
      Path ca =
          Files.writeString(folder.resolve("ca"), pem(selfSigned("other").getCertificate("mykey")));
      SSLContext client = Credentials.trusting(ca);
      int port = server.getAddress().getPort();
      assertThatThrownBy(() -> connect(client, "127.0.0.1", port))
          .isInstanceOf(SSLHandshakeException.class);
      Files.writeString(ca, pem(ofServer.getCertificate("mykey")));
      connect(client, "127.0.0.1", port);
      assertThatThrownBy(() -> connect(client, "localhost", port))
          .hasMessageContaining("localhost");
    } finally {
      server.stop(0);
    }
  }

  private static void connect(SSLContext tls, String host, int port) throws IOException {
    NodeConnection connection = new NodeConnection(URI.create("https://" + host + ":" + port));
    try {
      connection.connect(Optional.of(tls), Duration.ofMinutes(3));
    } finally {
      connection.close();
    }
  }

  private static String pem(Certificate certificate) throws CertificateException {
    String encoded = Base64.getMimeEncoder().encodeToString(certificate.getEncoded());
    return "-----BEGIN CERTIFICATE-----\n" + encoded + "\n-----END CERTIFICATE-----\n";
  }

  private KeyStore selfSigned(String name) throws Exception {
    Path file = folder.resolve(name);
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(
        List.of(
            "-genkeypair", "-keyalg", "EC", "-dname", "CN=" + name, "-ext", "san=ip:127.0.0.1"));
    command.addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
  }
}
