package folkmoot.deploy.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.protocol.checker.Action;
import folkmoot.protocol.checker.Outcome;
import folkmoot.protocol.checker.Served;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What an answer over HTTP means in a history (API.md, "Errors").
 *
 * @param served the level that was really given and by whom, where the answer says so
 */
record Told(Outcome outcome, Served served) {

  /**
   * @param asked kept where the answer does not say better
   */
  static Told by(HttpAnswer answer, Action action, Served asked) {
    Served served = served(answer, asked);
    if (answer.ok()) return new Told(done(answer, action), served);
    if (answer.status() == 404 && isAboutTheKey(answer)) return new Told(absent(action), served);
    String reason = answer.status() + " " + answer.error();
    // A read leaves no trace, so that one without an answer has never happened.
    if (!action.mayWrite()) return new Told(new Outcome.Failed(reason), served);
    return new Told(
        mayBeApplied(answer) ? new Outcome.Unknown(reason) : new Outcome.Failed(reason), served);
  }

  /**
   * Of two keys that are written together: what both of them are, or a mixture that nobody wrote.
   */
  static Told ofPair(
      HttpAnswer answer, Action action, Served asked, Pair pair, boolean isTransaction) {
    if (!answer.ok()) return by(answer, action, asked);
    Served served = served(answer, asked);
    JsonNode json = answer.json();
    if (action.mayWrite()) {
      long version = json.path("versions").path(pair.mainKey()).asLong(served.version());
      return new Told(Outcome.DONE, served.version(version));
    }
    ArrayNode items = JsonNodeFactory.instance.arrayNode();
    json.path("items").forEach(items::add);
    for (JsonNode result : json.path("results"))
      if (result.at("/get/found").asBoolean()) items.add(result.get("get"));
    long version = 0;
    for (JsonNode item : items)
      if (item.path("key").asText().equals(pair.mainKey())) version = item.path("version").asLong();
    return new Told(pair.seen(items, isTransaction), served.version(version));
  }

  /** Of a key that may have several values: a list of them, smallest first. */
  static Told ofSiblings(HttpAnswer answer, Action action, Served asked) {
    if (action.mayWrite() || !answer.ok()) return by(answer, action, asked);
    SortedSet<Long> values = new TreeSet<>();
    JsonNode json = answer.json();
    if (json.has("value")) values.add(json.get("value").asLong());
    json.path("siblings").forEach(value -> values.add(value.asLong()));
    return new Told(Outcome.saw(values.toString().replace(" ", "")), served(answer, asked));
  }

  private static Outcome done(HttpAnswer answer, Action action) {
    if (!(action instanceof Action.Read)) return Outcome.DONE;
    return answer
        .rawField("value")
        .map(Outcome::saw)
        .orElseThrow(() -> new IllegalStateException("a read without value: " + answer.text()));
  }

  private static Outcome absent(Action action) {
    return action instanceof Action.Delete ? Outcome.NO_EFFECT : Outcome.ABSENT;
  }

  /** Not "no such route", which would be a mistake of ours. */
  private static boolean isAboutTheKey(HttpAnswer answer) {
    return answer.json().has("key");
  }

  private static boolean mayBeApplied(HttpAnswer answer) {
    String outcome = answer.json().path("outcome").asText("");
    if (outcome.equals("not_applied")) return false;
    return answer.status() >= 500 || outcome.equals("unknown");
  }

  private static Served served(HttpAnswer answer, Served asked) {
    long version = answer.json().path("version").asLong(0);
    // A scan of several partitions names all that have served it.
    Optional<String> node =
        Optional.ofNullable(answer.headers().get("X-Served-By"))
            .map(all -> asked.node().filter(List.of(all.split(", "))::contains).orElse(all));
    return new Served(asked.level(), version, node.or(asked::node));
  }
}
