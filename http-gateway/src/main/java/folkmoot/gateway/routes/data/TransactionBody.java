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
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** Reads {@code {"compare":[…],"then":[…],"else":[…]}}; values stay the bytes they are. */
public final class TransactionBody {
  private static final List<String> RELATIONS =
      Arrays.stream(Relation.values()).map(Relation::label).toList();
  private static final List<String> STEPS = List.of("put", "delete", "get", "extend", "increment");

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
    objects.fields(
        List.of("compare", "then", "else"),
        this::part,
        fault -> badTransaction("A transaction " + fault));
    if (then.isEmpty() && otherwise.isEmpty())
      throw BadRequest.bad("A transaction needs a step", "empty_transaction");
    return new Transaction(compare, then, otherwise, limits.transactions().maxResultBytes());
  }

  private void part(String name) throws BadRequest, InvalidJson {
    objects.items(number -> item(name, number), badTransaction(name + " must be a list"));
  }

  private void item(String part, int number) throws BadRequest, InvalidJson {
    try {
      switch (part) {
        case "compare" -> comparison(number, limits.transactions().maxCompares());
        case "then" -> step(number, then);
        default -> step(number, otherwise);
      }
    } catch (BadRequest refusal) {
      throw refusal.in(part + "[" + number + "]");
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
        List.of("key", "op", "version", "value"),
        name -> field(name, asked),
        fault -> badCompare("A comparison " + fault));
    String key =
        Keys.require(asked.key.orElseThrow(() -> badCompare("A comparison needs the field key")));
    requireOperand(asked);
    if (asked.relation.needsOrder() && asked.value.isPresent()) requireOrder(asked.value.get());
    compare.add(new Comparison(key, asked.relation, asked.version, asked.value));
  }

  private static void requireOperand(Asked asked) throws BadRequest {
    boolean hasOperand = asked.version.isPresent() || asked.value.isPresent();
    if (hasOperand != asked.relation.needsOperand())
      throw badCompare(
          "The op "
              + asked.relation.label()
              + (hasOperand ? " takes neither version nor value" : " needs version or value"));
    if (asked.version.isPresent() && asked.value.isPresent())
      throw badCompare("A comparison has version or value, not both");
  }

  private void field(String name, Asked asked) throws BadRequest, InvalidJson {
    switch (name) {
      case "key" -> asked.key = Optional.of(string(name, TransactionBody::badCompare));
      case "op" -> asked.relation = relation(string(name, TransactionBody::badCompare));
      case "version" -> asked.version = Optional.of(version());
      default -> asked.value = Optional.of(value());
    }
  }

  private static Relation relation(String name) throws BadRequest {
    for (Relation relation : Relation.values()) if (relation.label().equals(name)) return relation;
    throw BadRequest.unknown("op " + BadRequest.quoted(name), "unknown_op", RELATIONS);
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
    objects.fields(STEPS, kind -> into.add(stepOf(kind)), fault -> badStep("A step " + fault));
    int kinds = into.size() - before;
    if (kinds != 1)
      throw badStep(
          "A step has one of " + String.join(", ", STEPS) + ", and this one has " + kinds);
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
            case "key" -> asked.key = Optional.of(string(name, TransactionBody::badStep));
            case "ttl" -> asked.ttl = Optional.of(Parameters.ttl(number().orElse(0)));
            case "by" ->
                asked.by =
                    number()
                        .orElseThrow(() ->
                            BadRequest.bad(
                                "by must be a whole number of 64 bits", "invalid_increment"));
            default -> asked.value = Optional.of(value());
          }
        },
        fault -> badStep(kind + " " + fault));
    String key = Keys.require(asked.key.orElseThrow(() -> missing(kind, "key")));
    return switch (kind) {
      case "put" -> {
        byte[] value = asked.value.orElseThrow(() -> missing(kind, "value"));
        yield asked.ttl.isPresent()
            ? new Step.PutFor(key, value, asked.ttl.get())
            : new Step.Put(key, value);
      }
      case "extend" -> new Step.Extend(key, asked.ttl.orElseThrow(() -> missing(kind, "ttl")));
      case "increment" -> new Step.Increment(key, asked.by);
      case "delete" -> new Step.Delete(key);
      default -> new Step.Get(key);
    };
  }

  // ---- values

  private String string(String name, Function<String, BadRequest> wrong)
      throws BadRequest, InvalidJson {
    if (text[reader.offset()] != '"') throw wrong.apply(name + " must be a string");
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

  private static BadRequest badTransaction(String fault) {
    return BadRequest.bad(fault, "invalid_transaction");
  }

  private static BadRequest badCompare(String fault) {
    return BadRequest.bad(fault, "invalid_compare");
  }

  private static BadRequest badStep(String fault) {
    return BadRequest.bad(fault, "invalid_step");
  }

  private static BadRequest missing(String kind, String field) {
    return badStep(kind + " needs the field " + field);
  }
}
