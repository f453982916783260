package folkmoot.deploy.load;

import folkmoot.gateway.json.ByteSearch;
import folkmoot.gateway.json.UnicodeText;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Lines of text, with what is needed to come back to the same place in the same file. */
final class LineReader {
  /** A value of 1 MiB, each byte of it escaped, and its key. */
  static final int LONGEST_LINE = 8 << 20;

  private static final int END = -1;

  private final Blocks in;
  private final Charset charset;
  private final byte[] lineFeed;
  private final byte[] carriageReturn;
  private final int unitBytes;
  private Position position = Position.START;

  /**
   * A reader at the start of a text.
   *
   * @param text it may begin with a byte order mark
   */
  LineReader(InputStream text) throws IOException {
    in = new Blocks(text);
    in.mark(UnicodeText.MARK_BYTES);
    charset = UnicodeText.charset(in.readNBytes(UnicodeText.MARK_BYTES));
    lineFeed = "\n".getBytes(charset);
    carriageReturn = "\r".getBytes(charset);
    unitBytes = lineFeed.length;
    in.reset();
  }

  /**
   * After a line.
   *
   * @param line its number, from 1; 0 before the first
   * @param offset bytes up to here
   */
  record Position(long line, long offset) {
    static final Position START = new Position(0, 0);
  }

  /** Lets lines of UTF-8 be read a block at a time. */
  private static final class Blocks extends BufferedInputStream {
    Blocks(InputStream text) {
      super(text, 1 << 16);
    }

    /**
     * Reads up to the end of a line, keeps no more than a line may have, and returns its length.
     */
    long readLine(ByteArrayOutputStream line) throws IOException {
      long length = 0;
      // Reading a byte fills the buffer.
      while (read() != END) {
        int end = ByteSearch.lineEnd(buf, --pos, count);
        if (length <= LONGEST_LINE) line.write(buf, pos, end - pos);
        length += end - pos;
        pos = end;
        if (end < count) break;
      }
      return length;
    }
  }

  /** Where the next line begins. */
  Position position() {
    return position;
  }

  /** Goes on from a place further down, where an earlier reader of the same text has been. */
  void skipTo(Position next) throws IOException {
    in.skipNBytes(next.offset() - position.offset());
    position = next;
  }

  /**
   * The next line in UTF-8, without its end, or null after the last. A line ends with a line feed,
   * a carriage return, or both.
   *
   * @throws BadLine if it is too long, or not text in the encoding of the file; the next call goes
   *     on after it
   */
  byte[] next() throws BadLine, IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream(256);
    // Each line is decoded alone, so that a bad one spoils no other. In UTF-16 it needs the mark.
    if (unitBytes > 1 && position.offset() > 0) line.writeBytes("\uFEFF".getBytes(charset));
    long length = unitBytes == 1 ? in.readLine(line) : 0;
    byte[] unit = in.readNBytes(unitBytes);
    for (; unit.length > 0 && !isLineEnd(unit); unit = in.readNBytes(unitBytes)) {
      if (length <= LONGEST_LINE) line.writeBytes(unit);
      length += unit.length;
    }
    if (unit.length == 0 && length == 0) return null;
    long end = unit.length;
    if (Arrays.equals(unit, carriageReturn) && isLineFeedNext()) end += in.skip(unitBytes);
    position = new Position(position.line() + 1, position.offset() + length + end);
    if (length > LONGEST_LINE) throw new BadLine("it is longer than 8 MiB");
    try {
      return UnicodeText.of(line.toByteArray()).getBytes(StandardCharsets.UTF_8);
    } catch (CharConversionException notText) {
      throw new BadLine(notText.getMessage());
    }
  }

  private boolean isLineEnd(byte[] unit) {
    return Arrays.equals(unit, lineFeed) || Arrays.equals(unit, carriageReturn);
  }

  private boolean isLineFeedNext() throws IOException {
    in.mark(unitBytes);
    boolean isNext = Arrays.equals(in.readNBytes(unitBytes), lineFeed);
    in.reset();
    return isNext;
  }
}
