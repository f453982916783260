package folkmoot.node.tls;

import folkmoot.node.time.Clock;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * Holds what a node makes of files that it has checked. Each port has a context of its own, so that
 * they share no sessions.
 *
 * @param end see {@link CertificatePaths#end}
 */
record TlsContexts(
    TlsFiles files, SSLContext http, SSLContext peers, PeerTrust trust, Instant end) {
  /** The key store is only in memory. */
  private static final char[] NO_PASSWORD = {};

  /**
   * Checks the files as a peer would.
   *
   * @param name that all nodes have; without it, the common name in these files
   * @throws IOException with one line that names the file and its fault
   */
  static TlsContexts of(TlsFiles files, Optional<String> name, boolean takesDnsNames, Clock clock)
      throws IOException {
    Instant now = Instant.ofEpochMilli(clock.wallMillis());
    X509Certificate[] chain = files.chain().certificates().toArray(X509Certificate[]::new);
    PrivateKey key = files.key().key();
    List<X509Certificate> authorities = files.authorities().certificates();
    Instant start = chain[0].getNotBefore().toInstant();
    Instant end = new CertificatePaths(List.of(chain), authorities, now).end();
    if (now.isBefore(start)) throw new IOException(files.chain() + " is not valid before " + start);
    if (now.isAfter(end))
      throw new IOException(
          files.chain()
              + (end.equals(chain[0].getNotAfter().toInstant()) ? "" : " has a CA that")
              + " expired at "
              + end);
    String shared =
        name.or(() -> PeerTrust.commonName(chain[0]))
            .orElseThrow(() ->
                new IOException(
                    files.chain()
                        + " has no common name: give all nodes the same one, or set TLS_PEER_NAME"));
    try {
      if (!KeyPairs.match(key, chain[0]))
        throw new IOException(
            files.key() + " is not the key of the first certificate in " + files.chain());
      PeerTrust trust = new PeerTrust(authorities, shared, takesDnsNames, clock);
      trust.check(chain);
      KeyManager[] keys = keys(key, chain);
      return new TlsContexts(files, context(keys, trust), context(keys, trust), trust, end);
    } catch (GeneralSecurityException refused) {
      throw new IOException(
          files.chain() + " cannot be that of a node: " + refused.getMessage(), refused);
    }
  }

  private static KeyManager[] keys(PrivateKey key, X509Certificate[] chain)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setKeyEntry("node", key, NO_PASSWORD, chain);
    KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
    factory.init(store, NO_PASSWORD);
    return factory.getKeyManagers();
  }

  private static SSLContext context(KeyManager[] keys, PeerTrust trust)
      throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys, new TrustManager[] {trust}, null);
    // The default of 20 480 sessions would take a large part of the heap.
    context.getServerSessionContext().setSessionCacheSize(1024);
    return context;
  }
}
