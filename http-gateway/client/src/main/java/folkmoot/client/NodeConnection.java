package folkmoot.client;

import folkmoot.client.transport.Request;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * Speaks HTTP/1.1 on one connection, one exchange at a time. Its methods block; any thread may
 * close it.
 */
final class NodeConnection {
  /** The names of the headers are in lower case. */
  record Head(int status, Map<String, String> headers) {}

  private static final int MAX_LINE_BYTES = 16 << 10;
  private static final int MAX_HEADERS = 200;
  private static final int PART_BYTES = 64 << 10;
  private static final long UNTIL_CLOSED = Long.MAX_VALUE;

  private final URI url;
  private final SocketChannel channel;
  private Socket socket;
  private InputStream in;

  /** The bytes of the body, or of its current chunk, that have not been read. */
  private long unread;

  private boolean hasMoreChunks;
  private boolean isKeptAlive;

  NodeConnection(URI url) throws IOException {
    this.url = url;
    this.channel = SocketChannel.open();
  }

  void connect(Optional<SSLContext> tls, Duration timeout) throws IOException {
    int port = url.getPort() >= 0 ? url.getPort() : tls.isPresent() ? 443 : 80;
    // A URL has an IPv6 address in brackets.
    String host = url.getHost().replaceAll("[\\[\\]]", "");
    int millis = (int) timeout.toMillis();
    socket = channel.socket();
    socket.setTcpNoDelay(true);
    socket.connect(new InetSocketAddress(host, port), millis);
    if (tls.isPresent()) {
      SSLSocket secure =
          (SSLSocket) tls.get().getSocketFactory().createSocket(socket, host, port, true);
      SSLParameters parameters = secure.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      secure.setSSLParameters(parameters);
      secure.setSoTimeout(millis);
      secure.startHandshake();
      secure.setSoTimeout(0);
      socket = secure;
    }
    in = new BufferedInputStream(socket.getInputStream(), 16 << 10);
  }

  /**
   * Returns false if the other side has closed the idle connection, or has sent what nobody asked
   * for.
   */
  boolean isUsable() {
    try {
      channel.configureBlocking(false);
      boolean isSilent = channel.read(ByteBuffer.allocate(1)) == 0;
      channel.configureBlocking(true);
      return isSilent;
    } catch (IOException broken) {
      return false;
    }
  }

  /** Returns true if the answer has been read whole, and another request may follow. */
  boolean isReusable() {
    return isKeptAlive && unread == 0 && !hasMoreChunks;
  }

  Head exchange(Request request, String token) throws IOException {
    try {
      socket.getOutputStream().write(bytes(request, token));
    } catch (IOException broken) {
      // A node may refuse a large request before its end, and close the connection.
      Head refusal = readHead();
      isKeptAlive = false;
      return refusal;
    }
    return readHead();
  }

  private byte[] bytes(Request request, String token) {
    byte[] body = request.body().getBytes(StandardCharsets.UTF_8);
    StringBuilder text = new StringBuilder(256);
    text.append(request.method()).append(' ').append(url.getRawPath()).append(request.path());
    text.append(" HTTP/1.1\r\nHost: ").append(url.getHost());
    if (url.getPort() >= 0) text.append(':').append(url.getPort());
    if (!request.method().equals("GET")) text.append("\r\nContent-Length: ").append(body.length);
    if (!token.isEmpty()) text.append("\r\nAuthorization: Bearer ").append(token);
    request
        .headers()
        .forEach((name, value) -> text.append("\r\n").append(name).append(": ").append(value));
    byte[] head = text.append("\r\n\r\n").toString().getBytes(StandardCharsets.US_ASCII);
    return ByteBuffer.allocate(head.length + body.length).put(head).put(body).array();
  }

  private Head readHead() throws IOException {
    String first = readLine();
    if (!first.startsWith("HTTP/1.") || first.length() < 12)
      throw new ProtocolException(url + " does not answer in HTTP/1.1");
    int status = (int) number(first.substring(9, 12), 10);
    Map<String, String> headers = readHeaders();
    if (status < 200) throw new ProtocolException(url + " has answered with the status " + status);
    boolean hasBody = status != 204 && status != 304;
    hasMoreChunks = hasBody && "chunked".equalsIgnoreCase(headers.get("transfer-encoding"));
    String length = headers.get("content-length");
    unread = !hasBody || hasMoreChunks ? 0 : length == null ? UNTIL_CLOSED : number(length, 10);
    isKeptAlive =
        first.startsWith("HTTP/1.1")
            && unread != UNTIL_CLOSED
            && !"close".equalsIgnoreCase(headers.get("connection"));
    return new Head(status, headers);
  }

  private Map<String, String> readHeaders() throws IOException {
    Map<String, String> headers = new HashMap<>();
    int count = 0;
    for (String line = readLine(); !line.isEmpty(); line = readLine()) {
      int colon = line.indexOf(':');
      if (colon < 0 || ++count > MAX_HEADERS)
        throw new ProtocolException(url + " has sent malformed headers");
      headers.putIfAbsent(
          line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 1).strip());
    }
    return headers;
  }

  /** Returns the next part of the body, or nothing at its end. */
  Optional<byte[]> readPart() throws IOException {
    if (unread == 0 && hasMoreChunks) beginChunk();
    if (unread == 0) return Optional.empty();
    byte[] part = new byte[(int) Math.min(unread, PART_BYTES)];
    int size = in.read(part);
    if (size < 0 && unread == UNTIL_CLOSED) return Optional.empty();
    if (size < 0) throw ended();
    if (unread != UNTIL_CLOSED) unread -= size;
    return Optional.of(size == part.length ? part : Arrays.copyOf(part, size));
  }

  private void beginChunk() throws IOException {
    String line = readLine();
    // The chunk before this one ends with an empty line.
    if (line.isEmpty()) line = readLine();
    int extension = line.indexOf(';');
    unread = number((extension < 0 ? line : line.substring(0, extension)).strip(), 16);
    if (unread > 0) return;
    readHeaders();
    hasMoreChunks = false;
  }

  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder(64);
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) throw ended();
      if (line.length() == MAX_LINE_BYTES)
        throw new ProtocolException(url + " has sent a line without an end");
      if (next != '\r') line.append((char) next);
    }
    return line.toString();
  }

  private long number(String digits, int radix) throws ProtocolException {
    if (digits.isEmpty()
        || digits.length() > 15
        || digits.chars().anyMatch(digit -> Character.digit(digit, radix) < 0))
      throw new ProtocolException(url + " has sent a malformed number");
    return Long.parseLong(digits, radix);
  }

  private EOFException ended() {
    return new EOFException(url + " has closed the connection");
  }

  /** Closes the channel below TLS, which never waits for the other side. */
  void close() {
    try {
      channel.close();
    } catch (IOException ignored) {
      // The descriptor is free all the same.
    }
  }
}
