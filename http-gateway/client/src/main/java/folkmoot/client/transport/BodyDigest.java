package folkmoot.client.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Digests the content of a JSON body, so that a repeated request may have other spaces, other
 * escapes and another order of fields. An object counts as the sum of the digests of its fields, so
 * nothing is sorted or held in the heap.
 *
 * <p>Only a client knows which arrays are sets. It sorts those, and sends the digest of that text
 * as {@link #HEADER}. Nodes store these digests, so their computation must never change.
 */
public final class BodyDigest {
  public static final String HEADER = "X-Body-Digest";

  private static final JsonFactory JSON =
      JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build();

  private BodyDigest() {}

  /** Returns hexadecimal digits, or nothing if the body is not one JSON value. */
  public static Optional<String> of(byte[] body) {
    if (body.length == 0) return Optional.empty();
    try (JsonParser json =
        JSON.createParser(new InputStreamReader(new ByteArrayInputStream(body), UTF_8))) {
      if (json.nextToken() == null) return Optional.empty();
      MessageDigest digest = sha256();
      addValue(json, digest);
      return json.nextToken() == null
          ? Optional.of(HexFormat.of().formatHex(digest.digest(), 0, 16))
          : Optional.empty();
    } catch (IOException noJson) {
      return Optional.empty();
    }
  }

  private static void addValue(JsonParser json, MessageDigest digest) throws IOException {
    addToken(json, digest);
    if (json.currentToken() == JsonToken.START_OBJECT) {
      addFields(json, digest);
    } else if (json.currentToken() == JsonToken.START_ARRAY) {
      while (json.nextToken() != JsonToken.END_ARRAY) addValue(json, digest);
      addToken(json, digest);
    }
  }

  private static void addFields(JsonParser json, MessageDigest digest) throws IOException {
    MessageDigest field = sha256();
    long high = 0;
    long low = 0;
    while (json.nextToken() != JsonToken.END_OBJECT) {
      addToken(json, field);
      json.nextToken();
      addValue(json, field);
      ByteBuffer ofField = ByteBuffer.wrap(field.digest());
      high += ofField.getLong();
      low += ofField.getLong();
    }
    digest.update(ByteBuffer.allocate(2 * Long.BYTES).putLong(high).putLong(low).array());
  }

  /** It takes the characters as they are, since UTF-8 has no half of a surrogate pair. */
  private static void addToken(JsonParser json, MessageDigest digest) throws IOException {
    int length = json.getTextLength();
    ByteBuffer token = ByteBuffer.allocate(1 + Integer.BYTES + 2 * length);
    token.put((byte) (json.currentToken() == JsonToken.VALUE_STRING ? 1 : 0)).putInt(length);
    token.asCharBuffer().put(json.getTextCharacters(), json.getTextOffset(), length);
    digest.update(token.array());
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every Java platform has SHA-256", impossible);
    }
  }
}
