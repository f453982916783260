package folkmoot.gateway.routes.admin;

import folkmoot.gateway.json.JsonParts;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.JsonFields;
import folkmoot.protocol.faults.ByzantineMode;
import folkmoot.protocol.faults.FaultKind;
import folkmoot.protocol.faults.FaultOrder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** Reads the order of a fault: the form of each field. What it may be is the lab's to say. */
public final class FaultBody {
  private static final String CODE = "invalid_fault";
  private static final JsonFields.Check FIELDS =
      JsonFields.offering(
          List.of(
              "kind",
              "groups",
              "oneWay",
              "durationSeconds",
              "probability",
              "delayMs",
              "jitterMs",
              "mode",
              "bitsPerSecond"));

  /** Of the contract, but not there yet. */
  private static final List<String> LATER = List.of("pause");

  private final JsonFields fields;

  private FaultBody(JsonFields fields) {
    this.fields = fields;
  }

  /**
   * Reads the order from the body of a request.
   *
   * @throws BadRequest if {@code text} is no JSON, or a field is unknown or not of its form
   */
  public static FaultOrder parse(byte[] text, int maxDepth) throws BadRequest {
    return new FaultBody(JsonFields.of(text, CODE, maxDepth, FIELDS)).order();
  }

  /** Words a refusal by the lab. {@code moot} replaces the name before the colon by its option. */
  static BadRequest wrong(String field, String reason) {
    return BadRequest.bad(field + ": " + reason, CODE);
  }

  private FaultOrder order() throws BadRequest {
    return new FaultOrder(
        kind(),
        groups(),
        fields.flag("oneWay"),
        duration(),
        probability(),
        wholeNumber("delayMs"),
        wholeNumber("jitterMs"),
        mode(),
        wholeNumber("bitsPerSecond"));
  }

  private FaultKind kind() throws BadRequest {
    String label = label("kind", FaultKind.labels());
    if (LATER.contains(label))
      throw BadRequest.notOffered(
          String.format(Locale.ROOT, "kind: Fault kind \"%s\"", label), FaultKind.labels());
    return FaultKind.named(label)
        .orElseThrow(() -> BadRequest.unknown("kind", "unknown_kind", FaultKind.labels()));
  }

  private Optional<String> mode() throws BadRequest {
    return fields.has("mode")
        ? Optional.of(label("mode", ByzantineMode.labels()))
        : Optional.empty();
  }

  /** Returns any string. The labels serve only to refuse something else. */
  private String label(String field, List<String> labels) throws BadRequest {
    if (!fields.hasString(field))
      throw fields.wrong(field, "must be one of " + String.join(", ", labels));
    return fields.text(field);
  }

  private List<List<String>> groups() throws BadRequest {
    try {
      return JsonParts.items(fields.raw("groups", "[]")).stream()
          .map(group -> JsonParts.items(group).stream().map(JsonParts::string).toList())
          .toList();
    } catch (IllegalArgumentException otherShape) {
      throw fields.wrong("groups", "must be a list of lists of names of nodes");
    }
  }

  private OptionalLong duration() throws BadRequest {
    if (!fields.has("durationSeconds")) return OptionalLong.empty();
    double seconds = number("durationSeconds");
    // Beyond any bound is beyond it by whatever much.
    return OptionalLong.of(Math.round(Math.clamp(seconds, -1e9, 1e9) * 1000));
  }

  private OptionalDouble probability() throws BadRequest {
    return fields.has("probability")
        ? OptionalDouble.of(number("probability"))
        : OptionalDouble.empty();
  }

  private OptionalLong wholeNumber(String field) throws BadRequest {
    return fields.has(field) ? OptionalLong.of(fields.number(field)) : OptionalLong.empty();
  }

  private double number(String field) throws BadRequest {
    String text = fields.json(field);
    if (text.length() > 32 || !text.matches("-?[0-9].*"))
      throw fields.wrong(field, "must be a number of at most 32 characters");
    return Double.parseDouble(text);
  }
}
