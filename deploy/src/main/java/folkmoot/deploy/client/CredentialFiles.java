package folkmoot.deploy.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.deploy.cluster.Credentials;
import folkmoot.deploy.cluster.Endpoint;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.FileProblem;
import folkmoot.gateway.json.UnicodeText;
import folkmoot.protocol.TextRule;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * Reads the files of {@link Credentials} for each connection, so a long command follows their
 * changes.
 */
public final class CredentialFiles {
  private static final TextRule TOKEN = new TextRule("[!-~]", "[!-~]", 4096);

  private static final int MOST_BYTES = 1 << 20;

  /** By the text of the authorities. Connections of one factory resume each other's sessions. */
  private static final Map<String, SSLSocketFactory> FACTORIES = new ConcurrentHashMap<>();

  /** A pipe, such as {@code <(command)} of a shell, can be read only once. */
  private static final Map<Path, String> PIPES = new ConcurrentHashMap<>();

  private CredentialFiles() {}

  /**
   * @throws Failure if a file that the endpoint needs cannot be used
   */
  public static void check(Endpoint endpoint) {
    try {
      authorization(endpoint.credentials());
      if (endpoint.tls()) sockets(endpoint.credentials());
    } catch (IOException unusable) {
      throw Failure.usage(unusable.getMessage());
    }
  }

  /** Returns the header line with the token, or an empty text. */
  static String authorization(Credentials credentials) throws IOException {
    if (credentials.token().isEmpty()) return "";
    Path file = credentials.token().get();
    String token = text("token", file).strip();
    Optional<String> fault = TOKEN.fault(token);
    if (fault.isPresent())
      throw new IOException(
          "the token file "
              + file
              + " must contain one token and nothing else, of at most 4096 characters, but it "
              + fault.get());
    return "Authorization: Bearer " + token + "\r\n";
  }

  static SSLSocketFactory sockets(Credentials credentials) throws IOException {
    if (credentials.authorities().isEmpty())
      return (SSLSocketFactory) SSLSocketFactory.getDefault();
    Path file = credentials.authorities().get();
    String pem = text("CA", file);
    try {
      if (!FACTORIES.containsKey(pem)) FACTORIES.putIfAbsent(pem, trusting(pem));
      return FACTORIES.get(pem);
    } catch (GeneralSecurityException malformed) {
      throw new IOException("the CA file " + file + " must contain certificates in PEM", malformed);
    }
  }

  private static SSLSocketFactory trusting(String pem)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (Certificate authority :
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(pem.getBytes(UTF_8))))
      store.setCertificateEntry("ca-" + store.size(), authority);
    if (store.size() == 0) throw new GeneralSecurityException("no certificate");
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context.getSocketFactory();
  }

  private static String text(String kind, Path file) throws IOException {
    if (PIPES.containsKey(file)) return PIPES.get(file);
    try (InputStream in = Files.newInputStream(file)) {
      String text = UnicodeText.of(in.readNBytes(MOST_BYTES));
      if (!Files.isRegularFile(file)) PIPES.put(file, text);
      return text;
    } catch (IOException failed) {
      String reason = FileProblem.reason(failed);
      throw new IOException("the " + kind + " file " + file + " cannot be read: " + reason, failed);
    }
  }
}
