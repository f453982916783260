package folkmoot.gateway.routes.admin;

import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.ObjectBody;
import java.util.List;

/** Reads the id of a node that is to be added. */
public final class NodeBody {
  private String nodeId = "";

  private NodeBody() {}

  public static String parse(byte[] text, int maxDepth) throws BadRequest {
    if (text.length == 0) throw invalid("The body is empty");
    NodeBody body = new NodeBody();
    try {
      JsonReader.requireValue(text, maxDepth);
      JsonReader reader = new JsonReader(text, maxDepth);
      new ObjectBody(reader)
          .fields(
              List.of("nodeId"),
              field -> {
                if (text[reader.offset()] != '"') throw invalid("nodeId must be a string");
                body.nodeId = reader.string();
              },
              fault -> invalid("The body " + fault));
    } catch (InvalidJson malformed) {
      throw BadRequest.invalidJson(malformed);
    }
    if (body.nodeId.isEmpty()) throw invalid("nodeId is missing or empty");
    return body.nodeId;
  }

  private static BadRequest invalid(String fault) {
    return BadRequest.bad(
        fault + ". The body must name a node, as in {\"nodeId\":\"node-4\"}", "invalid_node");
  }
}
