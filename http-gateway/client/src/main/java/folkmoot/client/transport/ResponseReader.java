package folkmoot.client.transport;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the responses of one HTTP/1.1 connection (RFC 9112), for the typed client and for {@code
 * moot}. A response whose end is in doubt is an error. Its methods block.
 */
public final class ResponseReader {
  /** The names of the headers are in lower case. Of a repeated header, the first value counts. */
  public record Head(int status, Map<String, String> headers) {}

  /** No answer of a node comes near it. */
  public static final int MAX_BODY_BYTES = 64 << 20;

  private static final int MAX_LINE_BYTES = 16 << 10;
  private static final int MAX_HEADER_LINES = 200;
  private static final int MAX_INTERIM_RESPONSES = 100;
  private static final int PART_BYTES = 64 << 10;
  private static final long UNTIL_CLOSED = Long.MAX_VALUE;

  /** These decide where a response ends, so all their values count. */
  private static final List<String> FRAMING =
      List.of("content-length", "transfer-encoding", "connection");

  private final InputStream in;
  private final byte[] buffer = new byte[16 << 10];
  private int position;
  private int limit;

  /** The bytes of the body, or of its current chunk, that have not been read. */
  private long unread;

  private boolean hasMoreChunks;
  private boolean isInChunk;
  private boolean isKeptAlive;

  public ResponseReader(InputStream in) {
    this.in = in;
  }

  /** Tells whether the response has been read whole, and the next bytes will be another one. */
  public boolean isReusable() {
    return isKeptAlive && unread == 0 && !hasMoreChunks && position == limit;
  }

  /** Tells whether the body has no length, so that a broken connection looks like its end. */
  public boolean endsWithConnection() {
    return unread == UNTIL_CLOSED;
  }

  /** Reads up to the body of the final response to a request with this method (RFC 9110 §15.2). */
  public Head readHead(String method) throws IOException {
    isKeptAlive = false;
    for (int interim = 0; interim <= MAX_INTERIM_RESPONSES; interim++) {
      String first = readLine();
      int status = status(first);
      Map<String, String> headers = readHeaders();
      if (status >= 200) {
        beginBody(headers, !method.equals("HEAD") && status != 204 && status != 304);
        isKeptAlive &= !first.startsWith("HTTP/1.0");
        return new Head(status, headers);
      }
    }
    throw new ProtocolException("only interim answers have come");
  }

  private static int status(String line) throws ProtocolException {
    if (!line.startsWith("HTTP/1.")
        || line.length() < 12
        || line.charAt(8) != ' '
        || (line.length() > 12 && line.charAt(12) != ' '))
      throw new ProtocolException("not an HTTP status line");
    int status = (int) number(line.substring(9, 12), 10);
    // No request asks for another protocol.
    if (status < 100 || status == 101)
      throw new ProtocolException("the answer has the status " + status);
    return status;
  }

  private Map<String, String> readHeaders() throws IOException {
    Map<String, String> headers = new HashMap<>();
    int count = 0;
    String next = readLine();
    while (!next.isEmpty()) {
      String field = next;
      for (next = readLine(); ; next = readLine()) {
        if (++count > MAX_HEADER_LINES)
          throw new ProtocolException("the answer has too many headers");
        // A line that begins with white space continues the one before it (§5.2).
        if (!next.startsWith(" ") && !next.startsWith("\t")) break;
        field = field + ' ' + next.strip();
      }
      int colon = field.indexOf(':');
      if (colon < 1 || field.charAt(0) <= ' ')
        throw new ProtocolException("the answer has a malformed header");
      String name = field.substring(0, colon).strip().toLowerCase(Locale.ROOT);
      String value = field.substring(colon + 1).strip();
      String earlier = headers.putIfAbsent(name, value);
      if (earlier != null && FRAMING.contains(name)) headers.put(name, earlier + ',' + value);
    }
    return headers;
  }

  /** Finds the length of the body (§6.3), and whether the connection outlasts it (§9.3). */
  private void beginBody(Map<String, String> headers, boolean hasBody) throws ProtocolException {
    String codings = headers.get("transfer-encoding");
    String length = headers.get("content-length");
    String connection = headers.get("connection");
    hasMoreChunks = hasBody && codings != null;
    isInChunk = false;
    if (hasMoreChunks && !elements(codings).equals(List.of("chunked")))
      throw new ProtocolException("the answer has a transfer coding other than chunked");
    unread = !hasBody || hasMoreChunks ? 0 : length == null ? UNTIL_CLOSED : length(length);
    isKeptAlive =
        (codings == null || length == null)
            && (connection == null || !elements(connection).contains("close"));
  }

  private static long length(String header) throws ProtocolException {
    if (header.indexOf(',') < 0) return number(header, 10);
    List<String> lengths = elements(header).stream().distinct().toList();
    if (lengths.size() != 1) throw new ProtocolException("the answer has different lengths");
    return number(lengths.get(0), 10);
  }

  private static List<String> elements(String list) {
    List<String> elements = new ArrayList<>();
    for (String each : list.toLowerCase(Locale.ROOT).split(",", -1))
      if (!each.isBlank()) elements.add(each.strip());
    return elements;
  }

  /** Returns the rest of the body. */
  public byte[] readBody() throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    for (var part = readPart(); part.isPresent(); part = readPart()) {
      if (body.size() == 0 && unread == 0 && !hasMoreChunks) return part.get();
      if (body.size() + part.get().length > MAX_BODY_BYTES)
        throw new ProtocolException("the answer is too large");
      body.writeBytes(part.get());
    }
    return body.toByteArray();
  }

  /** Returns the next part of the body, or nothing at its end. */
  public Optional<byte[]> readPart() throws IOException {
    if (unread == 0 && hasMoreChunks) beginChunk();
    if (unread == 0) return Optional.empty();
    byte[] part;
    if (position < limit) {
      part =
          Arrays.copyOfRange(buffer, position, position + (int) Math.min(unread, limit - position));
      position += part.length;
    } else {
      part = new byte[(int) Math.min(unread, PART_BYTES)];
      int size = in.read(part);
      if (size < 0 && endsWithConnection()) return Optional.empty();
      if (size < 0) throw new EOFException("the answer was cut off");
      if (size < part.length) part = Arrays.copyOf(part, size);
    }
    if (!endsWithConnection()) unread -= part.length;
    return Optional.of(part);
  }

  /** Ignores extensions and trailers (§7.1). */
  private void beginChunk() throws IOException {
    if (isInChunk && !readLine().isEmpty())
      throw new ProtocolException("a chunk of the answer is longer than it says");
    isInChunk = true;
    String line = readLine();
    int extension = line.indexOf(';');
    unread = number((extension < 0 ? line : line.substring(0, extension)).strip(), 16);
    if (unread > 0) return;
    readHeaders();
    hasMoreChunks = false;
  }

  /** A line may end with a bare LF. A bare CR and a NUL become spaces (§2.2, RFC 9110 §5.5). */
  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder(64);
    int last = -1;
    for (int next = readByte(); next != '\n'; next = readByte()) {
      if (line.length() == MAX_LINE_BYTES)
        throw new ProtocolException("a line of the answer is too long");
      line.append(next == '\r' || next == 0 ? ' ' : (char) next);
      last = next;
    }
    return line.substring(0, line.length() - (last == '\r' ? 1 : 0));
  }

  private int readByte() throws IOException {
    if (position == limit) {
      int size = in.read(buffer);
      if (size < 0) throw new EOFException("the connection was closed");
      position = 0;
      limit = size;
    }
    return buffer[position++] & 0xff;
  }

  private static long number(String digits, int radix) throws ProtocolException {
    if (digits.isEmpty()) throw new ProtocolException("the answer lacks a number");
    long number = 0;
    for (int at = 0; at < digits.length(); at++) {
      int digit = Character.digit(digits.charAt(at), radix);
      if (digit < 0 || number >= 1L << 56)
        throw new ProtocolException("the answer has a malformed number");
      number = number * radix + digit;
    }
    return number;
  }
}
