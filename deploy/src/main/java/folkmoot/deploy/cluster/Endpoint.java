package folkmoot.deploy.cluster;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says where the HTTP API of a node is, and how it is reached. */
public record Endpoint(boolean tls, String host, int port, Credentials credentials) {
  public static final String LOOPBACK = "127.0.0.1";

  /** Returns a port of this machine, without TLS and without a token. */
  public static Endpoint local(int port) {
    return new Endpoint(false, LOOPBACK, port, Credentials.NONE);
  }

  /** Reads {@code http[s]://HOST[:PORT]}; returns nothing for any other text. */
  public static Optional<Endpoint> parse(String url, Credentials credentials) {
    Matcher parts =
        Pattern.compile("http(s?)://([\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?/?")
            .matcher(url);
    if (!parts.matches()) return Optional.empty();
    boolean tls = !parts.group(1).isEmpty();
    int usual = tls ? 443 : 80;
    int port = parts.group(3) == null ? usual : Integer.parseInt(parts.group(3));
    if (port < 1 || port > Ports.LAST) return Optional.empty();
    return Optional.of(new Endpoint(tls, parts.group(2), port, credentials));
  }

  public String url() {
    return (tls ? "https://" : "http://") + host + ":" + port;
  }

  public Endpoint withToken(Path file) {
    return new Endpoint(
        tls, host, port, new Credentials(credentials.authorities(), Optional.of(file)));
  }
}
