package folkmoot.gateway.routes.admin;

import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.JsonFields;
import java.util.List;

/** Reads the id of a node that is to be added. */
public final class NodeBody {
  private static final String CODE = "invalid_node";
  private static final String FIELD = "nodeId";
  private static final JsonFields.Check FIELDS = JsonFields.only(List.of(FIELD), JsonFields::text);

  private NodeBody() {}

  public static String parse(byte[] text, int maxDepth) throws BadRequest {
    if (text.length == 0) throw invalid("The body is empty");
    JsonFields fields = JsonFields.of(text, CODE, maxDepth, FIELDS);
    if (!fields.has(FIELD) || fields.text(FIELD).isEmpty())
      throw invalid("nodeId is missing or empty");
    return fields.text(FIELD);
  }

  private static BadRequest invalid(String fault) {
    return BadRequest.bad(
        fault + ". The body must name a node, as in {\"nodeId\":\"node-4\"}", CODE);
  }
}
