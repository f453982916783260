package folkmoot.node.tls;

import folkmoot.node.time.Clock;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts a certificate as that of a node if one of the CAs has signed it and it has the name of
 * the cluster. The name is checked within the handshake, so no byte of another holder reaches
 * remoting.
 */
final class PeerTrust implements X509TrustManager {
  /** The type of a DNS name among the alternative names (RFC 5280 §4.2.1.6). */
  private static final Integer DNS_NAME = 2;

  /** The key exchange, as the JDK names it for TLS 1.3. */
  private static final String ANY_EXCHANGE = "UNKNOWN";

  private static final Logger LOG = LoggerFactory.getLogger(PeerTrust.class);
  private static final Duration WARN_INTERVAL = Duration.ofSeconds(10);

  private final X509TrustManager authorities;
  private final String name;
  private final boolean takesDnsNames;
  private final Clock clock;
  private long nextWarningNanos;

  PeerTrust(List<X509Certificate> authorities, String name, boolean takesDnsNames, Clock clock)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (X509Certificate authority : authorities)
      store.setCertificateEntry("ca-" + store.size(), authority);
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    this.authorities = (X509TrustManager) factory.getTrustManagers()[0];
    this.name = name;
    this.clock = clock;
    this.nextWarningNanos = clock.nanos();
    this.takesDnsNames = takesDnsNames;
  }

  String name() {
    return name;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String exchange)
      throws CertificateException {
    checkPeer(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String exchange)
      throws CertificateException {
    checkPeer(chain);
  }

  /** Requires both uses of a certificate, because every node connects and accepts connections. */
  void check(X509Certificate[] chain) throws CertificateException {
    try {
      authorities.checkServerTrusted(chain, ANY_EXCHANGE);
      authorities.checkClientTrusted(chain, ANY_EXCHANGE);
    } catch (CertificateException refused) {
      if (refused.getCause() instanceof CertPathBuilderException)
        throw new CertificateException("it is not signed by a CA in ca.crt", refused);
      throw refused;
    }
    requireName(chain[0]);
  }

  /** Also logs a refusal, which remoting does not. */
  void checkPeer(X509Certificate[] chain) throws CertificateException {
    try {
      check(chain);
    } catch (CertificateException refused) {
      warn(chain[0], refused);
      throw refused;
    }
  }

  private synchronized void warn(X509Certificate certificate, CertificateException refused) {
    if (clock.nanos() - nextWarningNanos < 0) return;
    nextWarningNanos = clock.nanos() + WARN_INTERVAL.toNanos();
    String line =
        String.format(
            Locale.ROOT,
            "%.100s, valid until %s: %.200s",
            certificate.getSubjectX500Principal(),
            certificate.getNotAfter().toInstant(),
            refused.getMessage());
    LOG.warn("the certificate of a peer is refused: {}", line.replaceAll("[^ -~]", "?"));
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authorities.getAcceptedIssuers();
  }

  private void requireName(X509Certificate certificate) throws CertificateException {
    if (commonName(certificate).equals(Optional.of(name))) return;
    Collection<List<?>> others = certificate.getSubjectAlternativeNames();
    if (takesDnsNames
        && others != null
        && others.stream()
            .anyMatch(other ->
                DNS_NAME.equals(other.get(0)) && name.equalsIgnoreCase((String) other.get(1))))
      return;
    throw new CertificateException(
        "it lacks the "
            + (takesDnsNames ? "name" : "common name")
            + " '"
            + name
            + "', which all nodes must have");
  }

  /** Returns nothing unless there is exactly one. */
  static Optional<String> commonName(X509Certificate certificate) {
    List<ASN1Encodable> names =
        Arrays.stream(
                X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded()).getRDNs())
            .flatMap(part -> Arrays.stream(part.getTypesAndValues()))
            .filter(part -> part.getType().equals(BCStyle.CN))
            .map(part -> part.getValue())
            .toList();
    return names.size() == 1 && names.get(0) instanceof ASN1String text
        ? Optional.of(text.getString())
        : Optional.empty();
  }
}
