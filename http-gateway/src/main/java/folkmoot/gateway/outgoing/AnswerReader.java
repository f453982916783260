package folkmoot.gateway.outgoing;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.call.CallResult;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the answer of a participant (RFC 9112). Only the status line must be well-formed. The HTTP
 * clients of Pekko and of the JDK refuse a whole answer for one header that they dislike, and a
 * saga would then compensate a call that has succeeded.
 */
final class AnswerReader {
  private static final int MAX_HEAD_BYTES = 1 << 20;
  private static final int MAX_BODY_BYTES = 64 << 10;

  /** The reader skips the rest of a longer line. */
  private static final int KEPT_BYTES = 1024;

  private static final Pattern STATUS = Pattern.compile("(?s)HTTP/1\\.\\d +([1-9]\\d\\d)(\\s.*)?");
  private static final Set<String> NEEDED =
      Set.of("content-length", "transfer-encoding", "retry-after", "date");

  /**
   * What has arrived.
   *
   * @param headers those that are needed, by their names in lower case
   * @param body its beginning
   */
  record Answer(int status, Map<String, String> headers, String body) {}

  /** The whole text of a body, or a clause that says why it is not kept. */
  record Body(Optional<String> text, String whyNotKept) {
    static Body lost(String why) {
      return new Body(Optional.empty(), why);
    }

    static Body tooLarge(String bytes) {
      return lost("it has " + bytes + " bytes, and the limit is " + CallResult.MAX_ANSWER_BYTES);
    }
  }

  private final Map<String, String> headers = new ConcurrentHashMap<>();
  private final ByteArrayOutputStream body = new ByteArrayOutputStream();
  private volatile int status;
  private volatile int bodyBytes;
  private volatile boolean isWhole;
  private InputStream in = InputStream.nullInputStream();
  private int bytesLeft = MAX_HEAD_BYTES;

  /**
   * Returns the answer as far as it is read, to any thread. It is empty until the status is known.
   */
  Optional<Answer> answer() {
    return status == 0
        ? Optional.empty()
        : Optional.of(new Answer(status, Map.copyOf(headers), body.toString(UTF_8)));
  }

  /**
   * Reads one final answer, and the interim ones before it.
   *
   * @throws IOException if it is cut short, malformed or too long
   */
  void read(InputStream from) throws IOException {
    in = new BufferedInputStream(from);
    while (status == 0) readHead();
    bytesLeft = MAX_BODY_BYTES;
    String length = headers.getOrDefault("content-length", "");
    if (status == 101 || status == 204 || status == 304) readBody(0);
    else if (headers.containsKey("transfer-encoding")) readChunks();
    else if (length.matches("\\d{1,9}")) readBody(Integer.parseInt(length));
    else readToEnd();
    isWhole = true;
  }

  private void readToEnd() throws IOException {
    try {
      readBody(MAX_BODY_BYTES + 1);
    } catch (EOFException end) {
      // Without a length, the connection ends the body.
    }
  }

  /** Returns the body if all of it has come, and it is short UTF-8 text. */
  Body wholeBody() {
    String length = headers.getOrDefault("content-length", "");
    if (bodyBytes > CallResult.MAX_ANSWER_BYTES) {
      boolean isAnnounced = length.matches("\\d{1,18}") && Long.parseLong(length) >= bodyBytes;
      return Body.tooLarge(isAnnounced ? length : (isWhole ? "" : "at least ") + bodyBytes);
    }
    if (!isWhole) return Body.lost("it was cut off");
    String text = body.toString(UTF_8);
    return Arrays.equals(text.getBytes(UTF_8), body.toByteArray())
        ? new Body(Optional.of(text), "")
        : Body.lost("it is no UTF-8 text");
  }

  private void readHead() throws IOException {
    String first = line();
    if (first.isEmpty()) return;
    Matcher statusLine = STATUS.matcher(first);
    if (!statusLine.matches()) throw new ProtocolException("no status line");
    int code = Integer.parseInt(statusLine.group(1));
    if (code >= 200 || code == 101) status = code;
    for (String header = line(); !header.isEmpty(); header = line()) {
      int colon = Math.max(0, header.indexOf(':'));
      String name = header.substring(0, colon).strip().toLowerCase(Locale.ROOT);
      if (status != 0 && NEEDED.contains(name))
        headers.put(name, header.substring(colon + 1).strip());
    }
  }

  private void readChunks() throws IOException {
    while (true) {
      String size = line().split(";", 2)[0].strip();
      if (!size.matches("0*\\p{XDigit}{1,7}")) throw new ProtocolException("no chunk");
      int bytes = Integer.parseInt(size, 16);
      if (bytes == 0) return;
      readBody(bytes);
      line();
    }
  }

  private void readBody(int bytes) throws IOException {
    for (int left = bytes; left > 0; left--) {
      int next = next();
      int before = bodyBytes;
      bodyBytes = before + 1;
      if (before < CallResult.MAX_ANSWER_BYTES) body.write(next);
    }
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = next(); next != '\n'; next = next())
      if (next != '\r' && line.length() < KEPT_BYTES) line.append((char) next);
    return line.toString();
  }

  private int next() throws IOException {
    if (bytesLeft-- == 0) throw new ProtocolException("the answer is too long");
    int next = in.read();
    if (next < 0) throw new EOFException();
    return next;
  }
}
