package folkmoot.deploy.client;

import folkmoot.client.transport.AnswerCheck;
import folkmoot.client.transport.ResponseReader;
import folkmoot.client.transport.TlsHandshake;
import folkmoot.deploy.cluster.Endpoint;
import folkmoot.deploy.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;

/**
 * One HTTP/1.1 connection to a node; requests one after another, never sent twice.
 *
 * <p>Not {@code java.net.http}: that takes half a second of a command's start (0.7 s against 0.2 s
 * measured, with its classes cached). Not {@code HttpURLConnection}: it sends a PUT again by itself
 * when a connection ends without an answer.
 */
public final class HttpConnection implements Closeable {

  private static final int MOMENT_MILLIS = 1;
  private static final int JOINED_BYTES = 64 << 10;

  private final Socket socket;
  private final InputStream in;
  private final ResponseReader reader;
  private final OutputStream out;
  private final String host;
  private final String authorization;
  private boolean reusable = true;
  private boolean isBroken;

  private HttpConnection(Socket socket, Endpoint endpoint, Duration handshake) throws IOException {
    this.socket = socket;
    this.host = endpoint.host() + ":" + endpoint.port();
    this.authorization = CredentialFiles.authorization(endpoint.credentials());
    Socket stream = endpoint.tls() ? secure(socket, endpoint, handshake) : socket;
    this.in = stream.getInputStream();
    this.reader = new ResponseReader(in);
    this.out = stream.getOutputStream();
  }

  private static Socket secure(Socket socket, Endpoint endpoint, Duration patience)
      throws IOException {
    SSLSocketFactory sockets = CredentialFiles.sockets(endpoint.credentials());
    try {
      return TlsHandshake.over(socket, sockets, endpoint.host(), (int) patience.toMillis());
    } catch (SSLException failed) {
      String trusted =
          endpoint
              .credentials()
              .authorities()
              .map(file -> "a CA in " + file)
              .orElse("a public CA; set MOOT_CA to the cluster's ca.crt");
      throw new SSLException(
          "TLS has failed: " + Terminal.plain(TlsHandshake.reason(failed, trusted)), failed);
    }
  }

  /** Connects to a port of this machine, without TLS and without a token. */
  public static HttpConnection open(int port, Duration patience) throws IOException {
    return open(Endpoint.local(port), patience);
  }

  /** Connects; if this throws, no request was sent. */
  public static HttpConnection open(Endpoint endpoint, Duration patience) throws IOException {
    return open(endpoint, patience, patience);
  }

  /** Gives the TLS handshake a time of its own: unlike the connection, it waits for a busy node. */
  public static HttpConnection open(Endpoint endpoint, Duration connect, Duration handshake)
      throws IOException {
    Socket socket = new Socket();
    try {
      socket.setTcpNoDelay(true);
      socket.connect(
          new InetSocketAddress(endpoint.host(), endpoint.port()), (int) connect.toMillis());
      return new HttpConnection(socket, endpoint, handshake);
    } catch (IOException e) {
      socket.close();
      throw e instanceof UnknownHostException ? new IOException("its host is not known", e) : e;
    }
  }

  /** False once this connection cannot carry another request. */
  public boolean reusable() {
    return reusable;
  }

  /**
   * Whether the other side has ended it since the last answer, so that a request would be lost;
   * looks for a moment. False is no promise.
   */
  public boolean ended() {
    try {
      socket.setSoTimeout(MOMENT_MILLIS);
      in.read();
      return true; // the end, or what nobody asked for
    } catch (SocketTimeoutException open) {
      return false;
    } catch (IOException broken) {
      return true;
    }
  }

  /**
   * Sends a request and waits for its answer.
   *
   * @param body empty for none
   * @param patience for each wait on the network
   * @throws IOException if there is no whole answer: the request may have been carried out
   */
  public HttpAnswer exchange(String method, String target, byte[] body, Duration patience)
      throws IOException {
    return exchange(method, target, body, patience, Map.of());
  }

  /**
   * The same with headers of one's own, such as the {@code Idempotency-Key} of a write that is
   * applied once however often it is sent.
   *
   * @param own visible ASCII
   * @throws IOException if there is no whole answer: the request may have been carried out
   */
  public HttpAnswer exchange(
      String method, String target, byte[] body, Duration patience, Map<String, String> own)
      throws IOException {
    ResponseReader.Head head = begin(method, target, body, patience, own);
    // The lines of an export do not show whether some are missing.
    if (head.status() == 200 && reader.endsWithConnection() && AnswerCheck.isExport(target))
      throw new ProtocolException("an answer without length");
    HttpAnswer answer = whole(head).checked(method, target);
    reusable = !isBroken && reader.isReusable();
    return answer;
  }

  /**
   * Reads a stream of lines, until it ends or {@code lines} returns false.
   *
   * @param patience for the head of the answer
   * @param silence for each wait on the stream
   * @return the answer if it is no stream
   */
  public Optional<HttpAnswer> follow(
      String target, Duration patience, Duration silence, Predicate<String> lines)
      throws IOException {
    ResponseReader.Head head = begin("GET", target, new byte[0], patience, Map.of());
    if (head.status() != 200 || !AnswerCheck.isOfNode(head.headers()))
      return Optional.of(whole(head).checked("GET", target));
    socket.setSoTimeout((int) silence.toMillis());
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    for (var part = reader.readPart(); part.isPresent(); part = reader.readPart()) {
      for (byte each : part.get()) {
        if (each != '\n') text.write(each);
        else if (lines.test(text.toString(StandardCharsets.UTF_8))) text.reset();
        else return Optional.empty();
      }
      if (text.size() > ResponseReader.MAX_BODY_BYTES)
        throw new ProtocolException("too long a line");
    }
    return Optional.empty();
  }

  /** Sends a request, and returns the head of its answer. */
  private ResponseReader.Head begin(
      String method, String target, byte[] body, Duration patience, Map<String, String> own)
      throws IOException {
    reusable = false;
    socket.setSoTimeout((int) patience.toMillis());
    try {
      send(method, target, body, own);
    } catch (IOException broken) {
      // A node or a proxy may refuse a large request before its end (RFC 9112 §9.5).
      isBroken = true;
    }
    return reader.readHead(method);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }

  private void send(String method, String target, byte[] body, Map<String, String> own)
      throws IOException {
    String head =
        String.format(
            Locale.ROOT,
            "%s %s HTTP/1.1\r\nHost: %s\r\nUser-Agent: moot\r\nAccept: application/json\r\n",
            method,
            target,
            host);
    head += authorization;
    for (Map.Entry<String, String> header : own.entrySet()) {
      head += header.getKey() + ": " + header.getValue() + "\r\n";
    }
    if (body.length > 0) head += "Content-Type: application/json\r\n";
    if (body.length > 0 || !method.equals("GET")) head += "Content-Length: " + body.length + "\r\n";
    // A small body travels in the packet of its head, and a large one is not copied for that.
    int joined = body.length > JOINED_BYTES ? 0 : body.length;
    ByteArrayOutputStream request = new ByteArrayOutputStream(head.length() + joined + 2);
    request.writeBytes((head + "\r\n").getBytes(StandardCharsets.US_ASCII));
    request.write(body, 0, joined);
    request.writeTo(out);
    if (joined < body.length) out.write(body);
    out.flush();
  }

  private HttpAnswer whole(ResponseReader.Head head) throws IOException {
    SortedMap<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.putAll(head.headers());
    return new HttpAnswer(
        head.status(), Collections.unmodifiableSortedMap(headers), reader.readBody());
  }
}
