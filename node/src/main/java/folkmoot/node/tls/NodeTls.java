package folkmoot.node.tls;

import folkmoot.node.settings.TlsSettings;
import folkmoot.node.time.Clock;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.metrics.Meters;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;

/**
 * Makes the TLS engines of both ports from the last files that were usable. It compares the content
 * of the files, because Kubernetes replaces them by a link, without an event for them.
 *
 * <p>Pekko's own provider takes only RSA keys and one CA, and accepts a peer that shares any name
 * with the node, such as {@code localhost}.
 */
public final class NodeTls implements SSLEngineProvider {
  private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);
  private static final Duration WARN_BEFORE = Duration.ofDays(14);
  private static final Duration WARN_INTERVAL = Duration.ofDays(1);

  /** Those of TLS 1.3, and of TLS 1.2 those with forward secrecy and authenticated encryption. */
  private static final Pattern CIPHERS =
      Pattern.compile("TLS_(ECDHE_\\w+_WITH_)?(AES_\\d+_GCM|CHACHA20)_\\w+");

  private final TlsSettings settings;
  private final Clock clock;
  private final Gauge secondsLeft;
  private final Gauge filesUsable;
  private final String[] ciphers;
  private volatile TlsContexts current;
  private String lastFault = "";
  private Instant nextWarning = Instant.MIN;

  /**
   * @throws IOException if the files cannot be used
   */
  public NodeTls(TlsSettings settings, Clock clock, Meters meters) throws IOException {
    this.settings = settings;
    this.clock = clock;
    try {
      use(TlsFiles.read(settings.folder()), settings.peerName());
    } catch (IOException unusable) {
      throw new IOException("TLS_DIR: " + unusable.getMessage(), unusable);
    }
    ciphers =
        Arrays.stream(current.http().getDefaultSSLParameters().getCipherSuites())
            .filter(CIPHERS.asMatchPredicate())
            .toArray(String[]::new);
    MeterFamily family = MeterFamily.of(meters, "folkmoot_tls_");
    secondsLeft =
        family.gauge("expires_seconds", "Seconds until the certificate in use or its CA expires.");
    filesUsable =
        family.gauge(
            "files_usable", "0 while the files in TLS_DIR are refused and older ones are in use.");
    report();
  }

  public Duration reloadInterval() {
    return settings.reloadInterval();
  }

  /** Uses the files for new connections if they have changed and are usable. It blocks. */
  public synchronized void reload() {
    try {
      TlsFiles files = TlsFiles.read(settings.folder());
      // The name stays: with another one, the node would lose its peers at the next connection.
      if (!files.equals(current.files())) use(files, Optional.of(current.trust().name()));
      lastFault = "";
    } catch (IOException | RuntimeException unusable) {
      String fault = String.valueOf(unusable.getMessage());
      if (!fault.equals(lastFault)) LOG.error("the node keeps its former TLS files: {}", fault);
      lastFault = fault;
    }
    report();
  }

  private void use(TlsFiles files, Optional<String> name) throws IOException {
    current = TlsContexts.of(files, name, settings.peerName().isPresent(), clock);
    nextWarning = current.end().minus(WARN_BEFORE);
    LOG.info("TLS uses {}, which is valid until {}", files.chain(), current.end());
  }

  private void report() {
    Instant now = now();
    Instant end = current.end();
    secondsLeft.set(Duration.between(now, end).toSeconds());
    filesUsable.set(lastFault.isEmpty() ? 1 : 0);
    if (now.isBefore(nextWarning)) return;
    nextWarning = now.plus(WARN_INTERVAL);
    if (now.isBefore(end)) {
      LOG.warn(
          "the TLS certificate expires at {}: replace the files in {}", end, settings.folder());
      if (nextWarning.isAfter(end)) nextWarning = end;
    } else {
      LOG.error(
          "the TLS certificate expired at {}, so new connections fail: replace the files in {}",
          end,
          settings.folder());
    }
  }

  private Instant now() {
    return Instant.ofEpochMilli(clock.wallMillis());
  }

  /** Makes an engine for a client of the HTTP port, which shows no certificate. */
  public SSLEngine createHttpEngine() {
    return engine(current.http(), false, "TLSv1.3", "TLSv1.2");
  }

  @Override
  public SSLEngine createServerSSLEngine(String host, int port) {
    SSLEngine engine = engine(current.peers(), false, "TLSv1.3");
    engine.setNeedClientAuth(true);
    return engine;
  }

  /** The engine does not know the address, so it resumes no session and always checks the peer. */
  @Override
  public SSLEngine createClientSSLEngine(String host, int port) {
    return engine(current.peers(), true, "TLSv1.3");
  }

  private SSLEngine engine(SSLContext context, boolean isClient, String... protocols) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(isClient);
    engine.setEnabledProtocols(protocols);
    engine.setEnabledCipherSuites(ciphers);
    return engine;
  }

  @Override
  public Option<Throwable> verifyClientSession(String host, SSLSession session) {
    return Option.empty();
  }

  /** Checks the peer again, because a handshake that resumes a session does not. */
  @Override
  public Option<Throwable> verifyServerSession(String host, SSLSession session) {
    try {
      current
          .trust()
          .checkPeer(
              Arrays.stream(session.getPeerCertificates())
                  .map(X509Certificate.class::cast)
                  .toArray(X509Certificate[]::new));
      return Option.empty();
    } catch (CertificateException | SSLPeerUnverifiedException refused) {
      return Option.apply(refused);
    }
  }
}
