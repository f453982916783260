package folkmoot.gateway.routes.admin;

import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.ObjectBody;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads on which disk a node is. */
public final class DiskBody {
  private static final String FIELD = "diskId";

  private final byte[] text;
  private final JsonReader reader;
  private Optional<String> diskId = Optional.empty();

  private DiskBody(byte[] text, int maxDepth) {
    this.text = text;
    this.reader = new JsonReader(text, maxDepth);
  }

  /**
   * The id of the disk; empty for whichever it is, if {@code text} does not say.
   *
   * @throws BadRequest if {@code text} is neither empty nor an object with that one field, or with
   *     none
   */
  public static Optional<String> parse(byte[] text, int maxDepth) throws BadRequest {
    if (text.length == 0) return Optional.empty();
    try {
      JsonReader.requireValue(text, maxDepth);
      DiskBody body = new DiskBody(text, maxDepth);

      new ObjectBody(body.reader)
          .fields(
              List.of(FIELD),
              body::take,
              fault -> BadRequest.bad("The body " + fault, "invalid_disk"));
      return body.diskId;
    } catch (InvalidJson invalid) {
      throw BadRequest.invalidJson(invalid);
    }
  }

  static BadRequest wrong(String reason) {
    return BadRequest.bad(String.format(Locale.ROOT, "%s: %s", FIELD, reason), "invalid_disk");
  }

  /** An empty one is a slip, and must not stand for whichever it is. */
  private void take(String field) throws BadRequest, InvalidJson {
    if (text[reader.offset()] != '"') throw wrong("is a string");
    String given = reader.string();
    if (given.isEmpty()) throw wrong("is empty");
    diskId = Optional.of(given);
  }
}
