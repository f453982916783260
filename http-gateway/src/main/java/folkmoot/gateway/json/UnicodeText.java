package folkmoot.gateway.json;

import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.Charset;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Decodes what users write: UTF-8, or the UTF-16 that a byte order mark announces. */
public final class UnicodeText {
  /** A byte order mark has at most so many bytes. */
  public static final int MARK_BYTES = 3;

  private static final String NOT_TEXT =
      "it is neither UTF-8 nor UTF-16 with a byte order mark: save it as UTF-8";

  private UnicodeText() {}

  /**
   * Returns the text without its byte order mark.
   *
   * @throws CharConversionException if it is malformed or has a zero, as other wide encodings have
   */
  public static String of(byte[] bytes) throws CharConversionException {
    String text;
    try (Reader reader = new UnicodeReader(new ByteArrayInputStream(bytes))) {
      text = reader.readAllAsString();
    } catch (IOException malformed) {
      throw new CharConversionException(NOT_TEXT);
    }
    if (text.indexOf(0) >= 0) throw new CharConversionException(NOT_TEXT);
    return text;
  }

  /** Returns the charset in which {@link #of} reads a text that begins with these bytes. */
  public static Charset charset(byte[] start) throws IOException {
    try (UnicodeReader reader = new UnicodeReader(new ByteArrayInputStream(start))) {
      reader.read(new char[0]);
      return Charset.forName(reader.getEncoding());
    }
  }
}
