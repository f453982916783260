package folkmoot.gateway.routes.admin;

import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.ObjectBody;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Reads a request to recover from a lost majority. */
final class RecoveryBody {
  private final SortedSet<String> lost = new TreeSet<>();

  private final byte[] text;
  private final JsonReader reader;
  private boolean hasLost;
  private boolean isPreview;
  private boolean keepsPositions;

  RecoveryBody(byte[] text, int maxDepth) throws BadRequest {
    this.text = text;
    this.reader = new JsonReader(text, maxDepth);
    if (text.length == 0) throw invalid("The body is empty");
    try {
      JsonReader.requireValue(text, maxDepth);
      new ObjectBody(reader)
          .fields(
              List.of("lost", "preview", "keepPositions"),
              this::read,
              fault -> invalid("The body " + fault));
    } catch (InvalidJson malformed) {
      throw BadRequest.invalidJson(malformed);
    }
    if (!hasLost) throw invalid("lost is missing");
  }

  SortedSet<String> lost() {
    return lost;
  }

  boolean isPreview() {
    return isPreview;
  }

  boolean keepsPositions() {
    return keepsPositions;
  }

  private void read(String field) throws BadRequest, InvalidJson {
    if (field.equals("lost")) {
      hasLost = true;
      new ObjectBody(reader)
          .items(
              number -> {
                if (text[reader.offset()] != '"')
                  throw invalid("lost[" + number + "] must be a string");
                lost.add(reader.string());
              },
              invalid("lost must be a list"));
    } else {
      boolean isTrue = text[reader.offset()] == 't';
      if (!isTrue && text[reader.offset()] != 'f') throw invalid(field + " must be true or false");
      if (field.equals("preview")) isPreview = isTrue;
      else keepsPositions = isTrue;
      reader.skipValue();
    }
  }

  private static BadRequest invalid(String fault) {
    return BadRequest.bad(
        fault
            + ". The body must list the lost nodes, as in {\"lost\":[\"node-2\",\"node-3\"],\"preview\":true}",
        "invalid_node");
  }
}
