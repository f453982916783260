package folkmoot.node.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the paths from the certificate of a node to its CAs. Java ends a path at the first trusted
 * certificate and ignores its dates. OpenSSL goes on to the root and checks all dates, so this
 * does.
 *
 * @param chain of {@code tls.crt}, which begins with the certificate of the node
 * @param trusted of {@code ca.crt}
 */
record CertificatePaths(List<X509Certificate> chain, List<X509Certificate> trusted, Instant now) {
  /** Returns when the last path expires. Certificates that it does not need do not count. */
  Instant end() {
    X509Certificate own = chain.get(0);
    return end(own, new HashSet<>()).orElse(own.getNotAfter().toInstant());
  }

  /** Returns nothing if no path from here reaches a trusted certificate. */
  private Optional<Instant> end(X509Certificate certificate, Set<X509Certificate> below) {
    Instant own = certificate.getNotAfter().toInstant();
    boolean isTrusted = trusted.contains(certificate);
    Optional<Instant> above = Optional.empty();
    if (!hasSigned(certificate, certificate)) {
      below.add(certificate);
      above =
          Stream.concat(trusted.stream(), isTrusted ? Stream.empty() : chain.stream())
              .filter(issuer ->
                  !below.contains(issuer) && !issuer.getNotBefore().toInstant().isAfter(now))
              .filter(issuer -> hasSigned(issuer, certificate))
              .flatMap(issuer -> end(issuer, below).stream())
              .max(Instant::compareTo);
      below.remove(certificate);
    }
    if (above.isEmpty()) return Optional.of(own).filter(end -> isTrusted);
    return Optional.of(own.isBefore(above.get()) ? own : above.get());
  }

  private static boolean hasSigned(X509Certificate authority, X509Certificate certificate) {
    if (!authority.getSubjectX500Principal().equals(certificate.getIssuerX500Principal()))
      return false;
    try {
      certificate.verify(authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException otherKey) {
      return false;
    }
  }
}
