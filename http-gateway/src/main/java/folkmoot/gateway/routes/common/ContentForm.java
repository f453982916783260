package folkmoot.gateway.routes.common;

import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.UnicodeText;
import java.io.CharConversionException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpCharset;

/**
 * How a request says that its body is written.
 *
 * @param compression the value of {@code Content-Encoding}, if it stands for any
 * @param charset of {@code Content-Type}, if it names one
 * @param isMergePatch whether the media type is {@code application/merge-patch+json}
 */
public record ContentForm(
    Optional<String> compression, Optional<String> charset, boolean isMergePatch) {
  static final ContentForm PLAIN = new ContentForm(Optional.empty(), Optional.empty(), false);

  /**
   * @param compression null if there is none
   */
  static ContentForm of(String compression, ContentType type) {
    boolean hasCharset = type instanceof ContentType.WithCharset;
    boolean isMergePatch =
        type.mediaType().isApplication()
            && type.mediaType().subType().equalsIgnoreCase("merge-patch+json");
    if (compression == null && !hasCharset && !isMergePatch) return PLAIN;
    return new ContentForm(
        Optional.ofNullable(compression),
        hasCharset ? type.getCharsetOption().map(HttpCharset::value) : Optional.empty(),
        isMergePatch);
  }

  /**
   * The body as the routes read it: JSON in UTF-8.
   *
   * @throws BadRequest if it is compressed, malformed, or in an encoding that may be mistaken
   */
  public Body plain(Body body) throws BadRequest {
    if (!(body instanceof Body.Whole whole) || whole.bytes().length == 0) return body;
    if (compression.isPresent()) throw BadRequest.compressed(compression.get());
    byte[] text = whole.bytes();
    if (charset.isPresent() && !isUnicode(charset.get()) && !isAscii(text)) {
      String name = BadRequest.brief(charset.get());
      String error = "JSON in the charset \"" + name + "\" is not offered: send it in UTF-8";
      throw new BadRequest(415, error, "unsupported_charset");
    }
    // JSON in UTF-8 begins and ends with ASCII. Its parser checks the rest, and needs no copy.
    if (text[0] > 0 && text[text.length - 1] > 0) return body;
    try {
      return new Body.Whole(UnicodeText.of(text).getBytes(StandardCharsets.UTF_8));
    } catch (CharConversionException notText) {
      String reason = "text in UTF-8, or in UTF-16 with a byte order mark, expected";
      throw BadRequest.invalidJson(new InvalidJson(reason, 0));
    }
  }

  /** Returns a body that is no text, unless it is compressed. */
  public Body binary(Body body) throws BadRequest {
    if (compression.isPresent()) throw BadRequest.compressed(compression.get());
    return body;
  }

  /** A byte order mark tells which one it is. */
  private static boolean isUnicode(String charset) {
    return charset.regionMatches(true, 0, "utf", 0, 3);
  }

  private static boolean isAscii(byte[] text) {
    for (byte b : text) if (b < 0) return false;
    return true;
  }
}
