package folkmoot.node.s3;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * Reads the variables that the SDK for Java does not know. A wrong value fails each call, with one
 * line.
 */
record S3Variables(UnaryOperator<String> variables) {
  static final String CA_BUNDLE = "AWS_CA_BUNDLE";
  static final String ADDRESSING_STYLE = "AWS_S3_ADDRESSING_STYLE";

  private Optional<String> get(String name) {
    return Optional.ofNullable(variables.apply(name)).filter(value -> !value.isBlank());
  }

  /** Other stores than Amazon's often lack host names for buckets. */
  boolean usesPathStyle() throws IOException {
    String style = get(ADDRESSING_STYLE).orElse("auto");
    if (!List.of("auto", "path", "virtual").contains(style))
      throw new IOException(ADDRESSING_STYLE + " is auto, path or virtual");
    boolean isOtherStore =
        Stream.of("AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_S3", "aws.endpointUrl", "aws.endpointUrlS3")
            .anyMatch(name -> System.getProperty(name, variables.apply(name)) != null);
    return style.equals("auto") ? isOtherStore : style.equals("path");
  }

  /** Returns what replaces the trust store of the JVM. */
  Optional<TrustManager[]> trusted() throws IOException {
    Optional<String> file = get(CA_BUNDLE);
    if (file.isEmpty()) return Optional.empty();
    try (InputStream pem = Files.newInputStream(Path.of(file.get()))) {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (Certificate certificate :
          CertificateFactory.getInstance("X.509").generateCertificates(pem))
        store.setCertificateEntry("certificate-" + store.size(), certificate);
      if (store.size() == 0) throw new CertificateException();
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(store);
      return Optional.of(factory.getTrustManagers());
    } catch (IOException | GeneralSecurityException | InvalidPathException failed) {
      throw new IOException(
          CA_BUNDLE + " must name a readable file with certificates in PEM", failed);
    }
  }
}
