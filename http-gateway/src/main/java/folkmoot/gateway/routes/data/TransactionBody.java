package folkmoot.gateway.routes.data;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Keys;
import folkmoot.gateway.routes.common.ObjectBody;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.WholeNumber;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Comparison.Relation;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads {@code {"compare":[…],"then":[…],"else":[…]}}; values stay the bytes they are. */
public final class TransactionBody {
  private static final List<String> RELATIONS =
      Arrays.stream(Relation.values()).map(Relation::label).toList();

  private final byte[] text;
  private final JsonReader reader;
  private final ObjectBody objects;
  private final GatewaySettings.Limits limits;
  private final List<Comparison> compare = new ArrayList<>();
  private final List<Step> then = new ArrayList<>();
  private final List<Step> otherwise = new ArrayList<>();

  private TransactionBody(byte[] text, GatewaySettings.Limits limits) {
    this.text = text;
    this.reader = new JsonReader(text, limits.maxJsonDepth());
    this.objects = new ObjectBody(reader);
    this.limits = limits;
  }

  /**
   * The transaction that is asked for.
   *
   * @throws BadRequest if {@code text} is no JSON, or not this JSON, or past a limit
   */
  public static Transaction parse(byte[] text, GatewaySettings.Limits limits) throws BadRequest {
    try {
      JsonReader.requireValue(text, limits.maxJsonDepth());
      return new TransactionBody(text, limits).read();
    } catch (InvalidJson invalid) {
      throw BadRequest.invalidJson(invalid);
    }
  }

  /** The text is valid JSON: what fails from here on is its shape. */
  private Transaction read() throws BadRequest, InvalidJson {
    reader.skipSpace();
    objects.fields(List.of("compare", "then", "else"), this::part, shape());
    if (then.isEmpty() && otherwise.isEmpty())
      throw BadRequest.bad("A transaction needs a step", "empty_transaction");
    return new Transaction(compare, then, otherwise, limits.transactions().maxResultBytes());
  }

  private void part(String name) throws BadRequest, InvalidJson {
    switch (name) {
      case "compare" ->
          objects.items(number -> comparison(number, limits.transactions().maxCompares()), shape());
      case "then" -> objects.items(number -> step(number, then), shape());
      default -> objects.items(number -> step(number, otherwise), shape());
    }
  }

  // ---- comparisons

  /** The fields of a comparison or a step, in whatever order they come. */
  private static final class Asked {
    private Optional<String> key = Optional.empty();
    private Relation relation = Relation.EQ;
    private Optional<Long> version = Optional.empty();
    private Optional<byte[]> value = Optional.empty();
    private Optional<Long> ttl = Optional.empty();
    private long by = 1;
  }

  private void comparison(int number, int most) throws BadRequest, InvalidJson {
    if (number >= most)
      throw BadRequest.bad("Too many comparisons: at most " + most, "too_many_compares");
    Asked asked = new Asked();
    objects.fields(
        List.of("key", "op", "version", "value"), name -> field(name, asked), badCompare());
    String key = Keys.require(asked.key.orElseThrow(TransactionBody::badCompare));
    int operands = (asked.version.isPresent() ? 1 : 0) + (asked.value.isPresent() ? 1 : 0);
    if (operands != (asked.relation.needsOperand() ? 1 : 0)) throw badCompare();
    if (asked.relation.needsOrder() && asked.value.isPresent()) requireOrder(asked.value.get());
    compare.add(new Comparison(key, asked.relation, asked.version, asked.value));
  }

  private void field(String name, Asked asked) throws BadRequest, InvalidJson {
    switch (name) {
      case "key" -> asked.key = Optional.of(string(badCompare()));
      case "op" -> asked.relation = relation(string(badCompare()));
      case "version" -> asked.version = Optional.of(version());
      default -> asked.value = Optional.of(value());
    }
  }

  private static Relation relation(String name) throws BadRequest {
    for (Relation relation : Relation.values()) if (relation.label().equals(name)) return relation;
    throw BadRequest.unknown(
        "op \"" + name.toLowerCase(Locale.ROOT) + "\"", "unknown_op", RELATIONS);
  }

  private long version() throws BadRequest, InvalidJson {
    long version = number().orElse(-1);
    if (version < 0) throw BadRequest.bad("A version is a whole number from 0", "invalid_version");
    return version;
  }

  private static void requireOrder(byte[] value) throws BadRequest {
    byte first = value[0];
    boolean ordered = first == '"' || first == '-' || (first >= '0' && first <= '9');
    if (!ordered)
      throw BadRequest.bad("lt, le, gt and ge compare numbers or strings only", "not_comparable");
  }

  // ---- steps

  private void step(int number, List<Step> into) throws BadRequest, InvalidJson {
    int most = limits.transactions().maxSteps();
    if (number >= most) throw BadRequest.bad("Too many steps: at most " + most, "too_many_steps");
    int before = into.size();
    objects.fields(
        List.of("put", "delete", "get", "extend", "increment"),
        kind -> into.add(stepOf(kind)),
        badStep());
    if (into.size() != before + 1) throw badStep();
  }

  private Step stepOf(String kind) throws BadRequest, InvalidJson {
    Asked asked = new Asked();
    List<String> fields =
        switch (kind) {
          case "put" -> List.of("key", "value", "ttl");
          case "extend" -> List.of("key", "ttl");
          case "increment" -> List.of("key", "by");
          default -> List.of("key");
        };
    objects.fields(
        fields,
        name -> {
          switch (name) {
            case "key" -> asked.key = Optional.of(string(badStep()));
            case "ttl" -> asked.ttl = Optional.of(Parameters.ttl(number().orElse(0)));
            case "by" ->
                asked.by =
                    number()
                        .orElseThrow(
                            () ->
                                BadRequest.bad(
                                    "by must be a whole number of 64 bits", "invalid_increment"));
            default -> asked.value = Optional.of(value());
          }
        },
        badStep());
    String key = Keys.require(asked.key.orElseThrow(TransactionBody::badStep));
    return switch (kind) {
      case "put" -> {
        byte[] value = asked.value.orElseThrow(TransactionBody::badStep);
        yield asked.ttl.isPresent()
            ? new Step.PutFor(key, value, asked.ttl.get())
            : new Step.Put(key, value);
      }
      case "extend" -> new Step.Extend(key, asked.ttl.orElseThrow(TransactionBody::badStep));
      case "increment" -> new Step.Increment(key, asked.by);
      case "delete" -> new Step.Delete(key);
      default -> new Step.Get(key);
    };
  }

  // ---- values

  private String string(BadRequest otherwise) throws BadRequest, InvalidJson {
    if (text[reader.offset()] != '"') throw otherwise;
    return reader.string();
  }

  private byte[] value() throws BadRequest, InvalidJson {
    byte[] value = raw();
    if (value.length > limits.maxValueBytes())
      throw BadRequest.tooLarge("Value", limits.maxValueBytes());
    return value;
  }

  private OptionalLong number() throws InvalidJson {
    return WholeNumber.of(new String(raw(), StandardCharsets.UTF_8));
  }

  private byte[] raw() throws InvalidJson {
    int start = reader.offset();
    reader.skipValue();
    return Arrays.copyOfRange(text, start, reader.offset());
  }

  // ---- refusals

  private static BadRequest shape() {
    return BadRequest.bad(
        "A transaction is {\"compare\":[…],\"then\":[…],\"else\":[…]} and nothing else",
        "invalid_transaction");
  }

  private static BadRequest badCompare() {
    return BadRequest.bad(
        "A comparison is {\"key\",\"op\",\"version\" or \"value\"}; exists and absent have neither",
        "invalid_compare");
  }

  private static BadRequest badStep() {
    return BadRequest.bad(
        "A step is {\"put\":{\"key\",\"value\"}} with an optional \"ttl\", {\"delete\":{\"key\"}},"
            + " {\"get\":{\"key\"}}, {\"extend\":{\"key\",\"ttl\"}} or {\"increment\":{\"key\",\"by\"}}",
        "invalid_step");
  }
}
