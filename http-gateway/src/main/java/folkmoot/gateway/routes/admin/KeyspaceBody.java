package folkmoot.gateway.routes.admin;

import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.JsonFields;
import folkmoot.gateway.routes.common.WholeNumber;
import folkmoot.protocol.catalog.KeyspaceChange;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.KeyspaceRule;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.Partitioning;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.quorum.QuorumStrategy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Reads what a keyspace is to be: the form of each field. What it may be is the catalog's to say.
 */
public final class KeyspaceBody {
  private static final String CODE = "invalid_keyspace";
  private static final List<String> FIELDS =
      List.of("name", "strategy", "replicas", "partitions", "members", "w");

  private static final List<String> CHANGEABLE =
      List.of("replicas", "members", "w", "r", "partitions");

  private static final List<String> PERMANENT =
      List.of(
          "name", "strategy", Partitioning.OPTION, KeyspaceContent.OPTION, QuorumStrategy.POLICY);

  private static final Map<String, String> DEFAULTS =
      Map.of(
          Partitioning.OPTION, Partitioning.KEY.label(),
          KeyspaceContent.OPTION, KeyspaceContent.KEYS.label());

  /** More than any cluster has. */
  private static final int MOST_COUNT = 999_999;

  private final EngineTypes types;
  private final SortedMap<String, String> given = new TreeMap<>();
  private final SortedSet<String> members = new TreeSet<>();

  private KeyspaceBody(EngineTypes types) {
    this.types = types;
  }

  /** A keyspace to be made. */
  record Wanted(String name, KeyspaceSettings settings) {}

  /**
   * Reads the body of a request to create a keyspace.
   *
   * @throws BadRequest if {@code text} is no JSON, or a field is unknown or not of its form
   */
  public static Wanted parse(byte[] text, int maxDepth, EngineTypes types) throws BadRequest {
    return of(text, maxDepth, types).wanted();
  }

  /** Reads the body of a PATCH. */
  Function<ActorRef<CatalogReply>, CatalogRequest> asChange(String name, Duration timeout)
      throws BadRequest {
    if (!given.containsKey("partitions")) {
      KeyspaceChange change = change();
      return to -> new CatalogRequest.Alter(name, change, timeout, to);
    }
    if (given.size() > 1)
      throw wrong("partitions", "cannot change together with other settings: send it alone");
    if (!given.get("partitions").matches("[1-9][0-9]{0,5}"))
      throw wrong(
          "partitions",
          "is a multiple of the present number, up to " + KeyspaceRule.MAX_PARTITIONS);
    int partitions = count("partitions", 0);
    return to -> new CatalogRequest.Split(name, partitions, timeout, to);
  }

  static KeyspaceBody of(byte[] text, int maxDepth, EngineTypes types) throws BadRequest {
    KeyspaceBody body = new KeyspaceBody(types);
    JsonFields.of(text, CODE, maxDepth, body::take);
    return body;
  }

  static BadRequest wrong(String field, String reason) {
    return BadRequest.bad(field + ": " + reason, CODE);
  }

  /** Takes a field of any name, since it depends on the strategy which ones are known. */
  private void take(JsonFields fields, String name) throws BadRequest {
    if (name.equals("members")) fields.forEachText(name, this::addMember);
    boolean isText =
        name.equals("name")
            || name.equals("strategy")
            || (fields.hasString(name) && (name.equals("w") || isOption(name)));
    given.put(name, isText ? fields.text(name) : fields.json(name));
  }

  private void addMember(String nodeId) throws BadRequest {
    if (!members.add(nodeId)) throw wrong("members", '"' + nodeId + "\" comes twice");
  }

  private boolean isOption(String name) {
    return types.names().stream()
        .anyMatch(strategy -> types.find(strategy).orElseThrow().options().contains(name));
  }

  private Wanted wanted() throws BadRequest {
    // The strategy goes first: without its plug-in, its options are unknown too.
    EngineType type = type();
    requireKnown(Stream.concat(FIELDS.stream(), type.options().stream()).toList());
    if (!given.containsKey("name")) throw wrong("name", "is missing");
    KeyspaceSettings settings =
        new KeyspaceSettings(
            type.strategy(),
            count("replicas", KeyspaceSettings.USUAL),
            count("partitions", 1),
            members,
            concern(type),
            options(type));
    return new Wanted(given.get("name"), settings);
  }

  private KeyspaceChange change() throws BadRequest {
    for (String field : PERMANENT)
      if (given.containsKey(field))
        throw wrong(
            field,
            "cannot change: create another keyspace, and fill it with `moot restore` or `moot load`");
    requireKnown(CHANGEABLE);
    if (given.isEmpty())
      throw BadRequest.bad(
          "A change has one or more of these fields: " + String.join(", ", CHANGEABLE), CODE);
    SortedMap<String, String> options = new TreeMap<>(given);
    options.keySet().removeAll(FIELDS);
    return new KeyspaceChange(
        given.containsKey("replicas") ? Optional.of(count("replicas", 0)) : Optional.empty(),
        given.containsKey("members") ? Optional.of(members) : Optional.empty(),
        concern(),
        options);
  }

  private void requireKnown(List<String> offered) throws BadRequest {
    for (String name : given.keySet())
      if (!FIELDS.contains(name) && !isOption(name))
        throw BadRequest.unknown("field " + BadRequest.quoted(name), CODE, offered);
  }

  private EngineType type() throws BadRequest {
    String strategy = given.getOrDefault("strategy", types.names().get(0));
    return types
        .find(strategy)
        .orElseThrow(() -> BadRequest.unknown("strategy", "unknown_strategy", types.names()));
  }

  /** The settings that only this strategy has; one of another strategy is refused. */
  private SortedMap<String, String> options(EngineType type) throws BadRequest {
    SortedMap<String, String> options = new TreeMap<>(given);
    options.keySet().removeAll(FIELDS);
    // Generated clients send the defaults of the schema with each strategy.
    DEFAULTS.forEach((name, value) -> {
      if (!type.options().contains(name)) options.remove(name, value);
    });
    for (String name : options.keySet()) {
      if (!type.options().contains(name))
        throw wrong(name, "is not a setting of the strategy \"" + type.strategy() + "\"");
    }
    return options;
  }

  private Optional<String> concern(EngineType type) throws BadRequest {
    try {
      return concern().map(type::concern);
    } catch (IllegalArgumentException malformed) {
      throw wrong("w", malformed.getMessage());
    }
  }

  private Optional<String> concern() {
    return Optional.ofNullable(given.get("w")).map(KeyspaceBody::plainNumber);
  }

  /** Writes a whole number such as 2.0 as 2. Any other text stays, for the strategy to judge. */
  private static String plainNumber(String text) {
    try {
      OptionalLong number = text.isEmpty() ? OptionalLong.empty() : WholeNumber.of(text);
      return number.isPresent() ? Long.toString(number.getAsLong()) : text;
    } catch (NumberFormatException | IndexOutOfBoundsException noNumber) {
      // The text may come from a string such as "1x", which only begins like a number.
      return text;
    }
  }

  private int count(String field, int absent) throws BadRequest {
    String number = given.get(field);
    if (number == null) return absent;
    long count = WholeNumber.of(number).orElse(0);
    if (count < 1 || count > MOST_COUNT)
      throw wrong(field, "is a whole number from 1 to " + MOST_COUNT);
    return (int) count;
  }
}
