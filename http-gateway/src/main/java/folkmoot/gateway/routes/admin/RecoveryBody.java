package folkmoot.gateway.routes.admin;

import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.JsonFields;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Holds a request to recover from a lost majority. */
record RecoveryBody(SortedSet<String> lost, boolean isPreview, boolean keepsPositions) {
  private static final String CODE = "invalid_node";
  private static final List<String> FIELDS = List.of("lost", "preview", "keepPositions");

  static RecoveryBody parse(byte[] text, int maxDepth) throws BadRequest {
    if (text.length == 0) throw invalid("The body is empty");
    TreeSet<String> lost = new TreeSet<>();
    JsonFields.Check form =
        (fields, name) -> {
          if (name.equals("lost")) fields.forEachText(name, lost::add);
          else fields.flag(name);
        };
    JsonFields fields = JsonFields.of(text, CODE, maxDepth, JsonFields.only(FIELDS, form));
    if (!fields.has("lost")) throw invalid("lost is missing");
    return new RecoveryBody(lost, fields.flag("preview"), fields.flag("keepPositions"));
  }

  private static BadRequest invalid(String fault) {
    return BadRequest.bad(
        fault
            + ". The body must list the lost nodes, as in {\"lost\":[\"node-2\",\"node-3\"],\"preview\":true}",
        CODE);
  }
}
