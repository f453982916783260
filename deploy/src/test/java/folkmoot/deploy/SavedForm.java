package folkmoot.deploy;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Lists the forms in which editors and shells save a text. */
public enum SavedForm {
  PLAIN,
  NO_LAST_LINE_END,
  CRLF,
  CR,
  BYTE_ORDER_MARK,
  POWERSHELL,
  UTF_16_BIG_ENDIAN,
  UTF_16_WITHOUT_MARK,
  UTF_32,
  UTF_32_WITHOUT_MARK;

  /** Tells whether each reader must take this form. */
  public boolean isUsual() {
    return this == PLAIN || this == NO_LAST_LINE_END || this == CRLF || this == BYTE_ORDER_MARK;
  }

  /** Tells whether {@code UnicodeText} takes this form. */
  public boolean isUnicodeText() {
    return isUsual() || this == CR || this == POWERSHELL || this == UTF_16_BIG_ENDIAN;
  }

  /** Writes a text whose lines all end with a line feed. */
  public Path write(Path file, String text) throws IOException {
    return Files.write(
        file,
        switch (this) {
          case PLAIN -> text.getBytes(UTF_8);
          case NO_LAST_LINE_END -> text.stripTrailing().getBytes(UTF_8);
          case CRLF -> text.replace("\n", "\r\n").getBytes(UTF_8);
          case CR -> text.replace('\n', '\r').getBytes(UTF_8);
          case BYTE_ORDER_MARK -> ("\ufeff" + text).getBytes(UTF_8);
          case POWERSHELL -> ("\ufeff" + text.replace("\n", "\r\n")).getBytes(UTF_16LE);
          case UTF_16_BIG_ENDIAN -> ("\ufeff" + text).getBytes(UTF_16BE);
          case UTF_16_WITHOUT_MARK -> text.getBytes(UTF_16LE);
          case UTF_32 -> ("\ufeff" + text).getBytes(UTF_32LE);
          case UTF_32_WITHOUT_MARK -> text.getBytes(UTF_32BE);
        });
  }
}
