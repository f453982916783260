package folkmoot.deploy;

import static folkmoot.node.Poll.PATIENCE;

import folkmoot.node.tls.PemFile;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509KeyManager;

/** Opens TLS connections to this machine, with the files of a test. */
public final class TlsSockets {
  private TlsSockets() {}

  /**
   * @param own a folder with the certificate to show; it is shown whoever has signed it
   */
  public static SSLSocket open(int port, Path authorities, Optional<Path> own)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    for (X509Certificate each : PemFile.read(authorities).certificates())
      store.setCertificateEntry("ca" + store.size(), each);
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    KeyManager[] keys =
        own.isEmpty()
            ? null
            : new KeyManager[] {
              new OneKey(
                  PemFile.read(own.get().resolve("tls.key")).key(),
                  PemFile.read(own.get().resolve("tls.crt")).certificates())
            };
    context.init(keys, trust.getTrustManagers(), null);
    SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port);
    socket.setSoTimeout((int) PATIENCE.toMillis());
    return socket;
  }

  private record OneKey(PrivateKey key, List<X509Certificate> chain) implements X509KeyManager {
    @Override
    public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
      return "own";
    }

    @Override
    public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
      return "own";
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
      return new String[] {"own"};
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
      return new String[] {"own"};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return chain.toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return key;
    }
  }
}
