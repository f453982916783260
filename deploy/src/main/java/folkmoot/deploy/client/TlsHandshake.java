package folkmoot.deploy.client;

import folkmoot.deploy.cluster.Endpoint;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.net.Socket;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.time.Duration;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Starts TLS on a connection, and checks the certificate and the name of the node. */
final class TlsHandshake {
  private TlsHandshake() {}

  static Socket over(Socket socket, Endpoint endpoint, Duration patience) throws IOException {
    String host = endpoint.host().replaceAll("[\\[\\]]", "");
    SSLSocket tls =
        (SSLSocket)
            CredentialFiles.sockets(endpoint.credentials())
                .createSocket(socket, host, endpoint.port(), true);
    SSLParameters parameters = tls.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    tls.setSSLParameters(parameters);
    tls.setSoTimeout((int) patience.toMillis());
    try {
      tls.startHandshake();
      return tls;
    } catch (SSLException failed) {
      throw new SSLException("TLS has failed: " + reason(failed, endpoint), failed);
    }
  }

  private static String reason(SSLException failure, Endpoint endpoint) {
    String reason = Terminal.plain(String.valueOf(failure.getMessage()));
    if (reason.contains("unrecognized SSL message")) return "the port speaks no TLS; use http://";
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateExpiredException) return "its certificate has expired";
      if (cause instanceof CertificateNotYetValidException)
        return "its certificate is not valid yet";
      if (cause instanceof CertPathBuilderException || cause instanceof CertPathValidatorException)
        reason =
            "its certificate is not from "
                + endpoint
                    .credentials()
                    .authorities()
                    .map(file -> "a CA in " + file)
                    .orElse("a public CA; set MOOT_CA to the cluster's ca.crt");
    }
    return reason;
  }
}
