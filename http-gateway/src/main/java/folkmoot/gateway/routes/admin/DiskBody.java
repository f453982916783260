package folkmoot.gateway.routes.admin;

import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.JsonFields;
import java.util.List;
import java.util.Optional;

/** Reads on which disk a node is. */
public final class DiskBody {
  private static final String CODE = "invalid_disk";
  private static final String FIELD = "diskId";
  private static final JsonFields.Check FIELDS = JsonFields.only(List.of(FIELD), DiskBody::diskId);

  private DiskBody() {}

  /**
   * The id of the disk; empty for whichever it is, if {@code text} does not say.
   *
   * @throws BadRequest if {@code text} is neither empty nor an object with that one field, or with
   *     none
   */
  public static Optional<String> parse(byte[] text, int maxDepth) throws BadRequest {
    if (text.length == 0) return Optional.empty();
    JsonFields fields = JsonFields.of(text, CODE, maxDepth, FIELDS);
    return fields.has(FIELD) ? Optional.of(diskId(fields, FIELD)) : Optional.empty();
  }

  /** Words a refusal by the catalog. */
  static BadRequest wrong(String reason) {
    return BadRequest.bad(FIELD + ": " + reason, CODE);
  }

  /** An empty one is a slip, and must not stand for whichever it is. */
  private static String diskId(JsonFields fields, String name) throws BadRequest {
    String given = fields.text(name);
    if (given.isEmpty()) throw fields.wrong(name, "is empty: name a disk, or leave the field out");
    return given;
  }
}
