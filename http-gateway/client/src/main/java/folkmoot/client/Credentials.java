package folkmoot.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Reads a token for each request, and a CA for each connection, so that their files can be
 * replaced. While a file cannot be used, its last good content counts.
 */
final class Credentials {
  private Credentials() {}

  static String checkedToken(String text) {
    // Some editors begin a file with a byte order mark.
    String token = text.replace("\uFEFF", "").strip();
    Optional<String> fault = Text.invisibleCharacter(token);
    if (fault.isPresent())
      throw new IllegalArgumentException(
          "a token has only visible ASCII characters, but its " + fault.get());
    return token;
  }

  static Supplier<String> token(Path file) {
    return latest(() -> readToken(file), token -> !token.isEmpty());
  }

  private static String readToken(Path file) {
    try {
      return checkedToken(Files.readString(file));
    } catch (IOException | IllegalArgumentException unusable) {
      throw new IllegalArgumentException(
          file + " is no file with a token in UTF-8: " + unusable, unusable);
    }
  }

  static SSLContext trusting(Path pemFile) {
    Supplier<X509TrustManager> ca = latest(() -> readCa(pemFile), any -> true);
    // The JDK adds the check of the host name to a manager of this type.
    X509TrustManager manager =
        new X509TrustManager() {
          @Override
          public void checkServerTrusted(X509Certificate[] chain, String type)
              throws CertificateException {
            ca.get().checkServerTrusted(chain, type);
          }

          @Override
          public void checkClientTrusted(X509Certificate[] chain, String type)
              throws CertificateException {
            throw new CertificateException("a client accepts no connections");
          }

          @Override
          public X509Certificate[] getAcceptedIssuers() {
            return ca.get().getAcceptedIssuers();
          }
        };
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {manager}, null);
      return context;
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException("This JVM has no TLS", missing);
    }
  }

  private static X509TrustManager readCa(Path pemFile) {
    try {
      // The JDK would skip a certificate behind a byte order mark.
      String text = Files.readString(pemFile).replace("\uFEFF", "");
      InputStream pem = new ByteArrayInputStream(text.getBytes(UTF_8));
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      for (Certificate ca : CertificateFactory.getInstance("X.509").generateCertificates(pem))
        trusted.setCertificateEntry("ca-" + trusted.size(), ca);
      if (trusted.size() == 0) throw new IOException("it has no certificate");
      TrustManagerFactory managers =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      managers.init(trusted);
      return (X509TrustManager) managers.getTrustManagers()[0];
    } catch (IOException | GeneralSecurityException unusable) {
      throw new IllegalArgumentException(
          pemFile + " is no PEM file with a CA in UTF-8: " + unusable, unusable);
    }
  }

  /** Only the first reading, which happens now, may fail. */
  private static <T> Supplier<T> latest(Supplier<T> reading, Predicate<T> isGood) {
    AtomicReference<T> last = new AtomicReference<>(reading.get());
    return () -> {
      try {
        Optional.of(reading.get()).filter(isGood).ifPresent(last::set);
      } catch (IllegalArgumentException beingReplaced) {
        // The next call tries again.
      }
      return last.get();
    };
  }
}
