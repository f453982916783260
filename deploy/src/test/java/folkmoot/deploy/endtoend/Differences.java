package folkmoot.deploy.endtoend;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds where today's JSON does not say what that of a release said. It may have more fields. */
final class Differences {
  private static final int SHOWN_CHARACTERS = 300;

  private final Set<String> varying;
  private final List<String> found = new ArrayList<>();

  private Differences(Set<String> varying) {
    this.varying = varying;
  }

  /**
   * Returns a line for each difference.
   *
   * @param varying the fields that must be there, but may have any value
   */
  static List<String> of(String place, JsonNode old, JsonNode now, Set<String> varying) {
    Differences differences = new Differences(varying);
    differences.compare(place, old, now);
    return differences.found;
  }

  private void compare(String place, JsonNode old, JsonNode now) {
    if (old.isObject() && now.isObject()) {
      for (var field : old.properties()) {
        String name = field.getKey();
        if (!now.has(name) || !varying.contains(name))
          compare(place + "/" + name, field.getValue(), now.path(name));
      }
    } else if (old.isArray() && now.isArray() && old.size() == now.size()) {
      for (int at = 0; at < old.size(); at++) compare(place + "/" + at, old.get(at), now.get(at));
    } else if (!old.equals(now)) {
      found.add(place + " was " + shown(old) + ", and is " + shown(now));
    }
  }

  private static String shown(JsonNode value) {
    String text = value.isMissingNode() ? "missing" : value.toString();
    return text.length() > SHOWN_CHARACTERS ? text.substring(0, SHOWN_CHARACTERS) + "…" : text;
  }
}
