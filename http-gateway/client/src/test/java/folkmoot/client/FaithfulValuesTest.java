package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.TypeJson;
import folkmoot.entity.json.UnfaithfulValue;
import folkmoot.entity.json.ValueJson;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A value comes back as it went in, or is refused with the path of the field. */
class FaithfulValuesTest {
  private static final Values KEYS = new Values(ValueJson.MAPPER);
  private static final BigDecimal LONG_FRACTION = new BigDecimal("1.123456789012345678");

  record Sku(String text) {}

  record Code(@JsonValue String text) {}

  record Stock(Map<Sku, Integer> counts, Map<Code, Integer> codes) {}

  record Any(Object value) {}

  record Tree(JsonNode value) {}

  record Tags(Set<String> tags) {}

  record Sorted(SortedMap<String, Integer> ranks) {}

  record Bag(Collection<String> items) {}

  record Times(Instant at, Duration span, LocalDate day, ZonedDateTime zoned, OffsetDateTime off) {}

  record Counted(@JsonFormat(shape = JsonFormat.Shape.STRING) long count, int added, String name) {}

  record Step(int number, List<String> notes) {
    public boolean isLast() {
      return number == 3;
    }

    public List<String> getAllNotes() {
      return List.copyOf(notes);
    }
  }

  @SuppressWarnings("UnusedVariable") // Only the comparison reads them.
  public static class Hidden {
    private long balance;
    private transient int calls = 1;
    @JsonIgnore private int cached;

    Hidden with(long amount) {
      balance += amount;
      cached += calls++;
      return this;
    }
  }

  public static class Wallet extends Hidden {
    public String owner = "ann";
  }

  public static class Twice {
    private final List<String> items = new ArrayList<>();

    public List<String> getItems() {
      return items;
    }

    public List<String> getAll() {
      return items;
    }
  }

  public static class Animal {
    public String name = "a";
  }

  public static class Dog extends Animal {}

  record Zoo(List<Animal> animals, HashSet<Animal> unordered) {}

  public static class Cart {
    public String owner = "ann";
    @JsonIgnore private final List<String> backing = new ArrayList<>();

    public List<String> getLines() {
      return backing;
    }
  }

  record Part(String text) {
    @Override
    public String toString() {
      return "P-" + text;
    }
  }

  record Parts(Map<Part, Integer> counts) {}

  sealed interface Id {
    @JsonValue
    String text();

    static Id valueOf(String text) {
      return new Serial(text);
    }
  }

  record Serial(String text) implements Id {}

  sealed interface Payment {}

  record Card(String number) implements Payment {}

  record Bill(Id id, @JsonDeserialize(contentAs = Card.class) List<Payment> payments) {}

  record Jobs(Queue<Integer> waiting) {}

  record Mixed(Stock stock, Tags tags, Optional<Step> step, Any any, List<Mixed> more) {}

  record Ids(
      @JsonFormat(shape = JsonFormat.Shape.STRING) long count,
      @JsonSerialize(using = ToStringSerializer.class) BigDecimal price,
      @JsonSerialize(contentUsing = ToStringSerializer.class) List<Long> others,
      @JsonFormat(shape = JsonFormat.Shape.STRING) double ratio,
      int plain) {}

  @JsonDeserialize(builder = Built.Builder.class)
  public static final class Built {
    private final int count;

    private Built(int count) {
      this.count = count;
    }

    public int getCount() {
      return count;
    }

    public boolean isEmpty() {
      return count == 0;
    }

    public static final class Builder {
      private int count;

      public Builder withCount(int count) {
        this.count = count;
        return this;
      }

      public Built build() {
        return new Built(count);
      }
    }
  }

  record Ranks(Map<String, Integer> ranks, List<String> page) {}

  static final class Page extends ArrayList<String> {
    private static final long serialVersionUID = 1;
    int total = 7;
  }

  record Chain(Chain next) {}

  record Row(long number) {}

  record Guid(UUID id) {}

  record Rank(@JsonValue int number) {}

  record Keys(Map<Row, Integer> rows, Map<Guid, Integer> ids, Map<Rank, Integer> ranks) {}

  public static final class PlainDigits extends JsonSerializer<BigDecimal> {
    @Override
    public void serialize(BigDecimal value, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      json.writeString(value.toPlainString());
    }
  }

  @JsonFormat(shape = JsonFormat.Shape.NUMBER)
  enum Size {
    SMALL,
    LARGE
  }

  record Coded(
      @JsonSerialize(using = PlainDigits.class) BigDecimal price,
      @JsonFormat(shape = JsonFormat.Shape.NUMBER) boolean paid,
      @JsonFormat(shape = JsonFormat.Shape.NUMBER) DayOfWeek day,
      Size size) {}

  public static class Prefixed {
    private boolean isOpen = true;
    private int mCount = 3;

    public boolean isOpen() {
      return isOpen;
    }

    public void setOpen(boolean open) {
      isOpen = open;
    }

    public int getCount() {
      return mCount;
    }

    public void setCount(int count) {
      mCount = count;
    }

    public boolean isEmpty() {
      return mCount == 0;
    }
  }

  record Scalars(Date date, double ratio, boolean paid, DayOfWeek day, Coded coded, Times times) {}

  private static <T> T throughAnEntity(T value) throws IOException {
    byte[] json = TypeJson.DEFAULT.stored().writeValueAsBytes(value);
    TypeJson.DEFAULT.requireFaithful(value, json, value.getClass());
    return TypeJson.DEFAULT.stored().readerFor(value.getClass()).readValue(json);
  }

  private static Object throughAKey(Object value) {
    return KEYS.read(KEYS.write(value), value.getClass());
  }

  static Stream<Object> sound() {
    Twice twice = new Twice();
    twice.getItems().add("a");
    Cart cart = new Cart();
    cart.getLines().add("tea");
    Map<Sku, Integer> lastUsed = new LinkedHashMap<>(4, 1, true);
    lastUsed.putAll(Map.of(new Sku("a"), 1, new Sku("b"), 2));
    return Stream.of(
        new Stock(
            Map.of(new Sku("a"), 1, new Sku("Sku[text=b]"), 2),
            Map.of(new Code("Code[text=c]"), 3)),
        new Ids(Long.MAX_VALUE, new BigDecimal("1.50"), List.of(1L, 2L), Double.NaN, 1),
        new Built(3),
        new Keys(
            Map.of(new Row(-5), 1), Map.of(new Guid(new UUID(1, 2)), 1), Map.of(new Rank(7), 1)),
        new Coded(new BigDecimal("1.50"), true, DayOfWeek.FRIDAY, Size.LARGE),
        new Prefixed(),
        new Tree(JsonNodeFactory.instance.objectNode().put("a", new BigDecimal("1.50"))),
        twice,
        cart,
        new Stock(lastUsed, Map.of()),
        new Parts(Map.of(new Part("a"), 1, new Part("P-b"), 2)),
        new Bill(new Serial("7"), List.of(new Card("1"))),
        new Any(LONG_FRACTION),
        new Any(List.of(1.5, -0.0, 1e300, 7, Map.of("a", LONG_FRACTION))),
        new Tree(JsonNodeFactory.instance.objectNode().put("a", LONG_FRACTION).put("b", 1.5)),
        new Tags(new LinkedHashSet<>(List.of("z", "a", "m"))),
        new Sorted(new TreeMap<>(Map.of("a", 1, "b", 2))),
        new Step(3, List.of("x")),
        new Times(
            Instant.parse("2026-01-02T03:04:05.123456789Z"),
            Duration.ofMillis(1500),
            LocalDate.of(2026, 1, 2),
            ZonedDateTime.parse("2026-01-02T03:04+01:00[Europe/Oslo]"),
            OffsetDateTime.parse("2026-01-02T03:04-05:00")));
  }

  @ParameterizedTest
  @MethodSource("sound")
  void aValueComesBackAsItWentIn(Object value) throws IOException {
    for (Object back : List.of(throughAnEntity(value), throughAKey(value))) {
      if (value instanceof Record) assertThat(back).isEqualTo(value);
      assertThat(KEYS.write(back)).isEqualTo(KEYS.write(value));
    }
  }

  static Stream<Arguments> unsound() {
    SortedMap<String, Integer> reversed = new TreeMap<>(Comparator.reverseOrder());
    return Stream.of(
        Arguments.of(new Wallet().with(5), "Wallet.balance is not written"),
        Arguments.of(new Sorted(reversed), "Sorted.ranks comes back without its comparator"),
        Arguments.of(new Ranks(reversed, null), "Ranks.ranks comes back without its comparator"),
        Arguments.of(new Ranks(null, new Page()), "Ranks.page comes back without its field total"),
        Arguments.of(new Zoo(List.of(new Animal(), new Dog()), null), "Zoo.animals[1] is a "),
        Arguments.of(new Jobs(new PriorityQueue<>(List.of(1, 5, 2))), "Jobs.waiting is a "),
        Arguments.of(
            new Tree(JsonNodeFactory.instance.numberNode(Double.NaN)),
            "Tree.value is a com.fasterxml.jackson.databind.node.DoubleNode and comes back as a "),
        Arguments.of(new Bag(Set.of("a")), "Bag.items is a "),
        Arguments.of(
            new Any(Map.of("n", 5L)), "Any.value[n] is a java.lang.Long and comes back as"),
        Arguments.of(new Any(Map.of(1, "a")), "Any.value has a key that is a java.lang.Integer"),
        Arguments.of(new Patch(Optional.empty()), "Patch.name is Optional.empty and comes back"),
        Arguments.of(new Extra(Optional.empty()), "Extra.data is Optional.empty and comes back"),
        Arguments.of(new Any(new Sku("a")), "Any.value is a "));
  }

  record Patch(Optional<Optional<String>> name) {}

  record Extra(Optional<JsonNode> data) {}

  @Test
  void keysOfAMapThatAreWrittenAlikeAreRefused() {
    assertThatThrownBy(() -> KEYS.write(List.of(Map.of(1, "number", "1", "text"))))
        .hasMessageContaining("two keys that JSON writes as the same text");
    assertThat(KEYS.write(new TreeMap<>(Map.of(1, "a", 2, "b"))))
        .isEqualTo("{\"1\":\"a\",\"2\":\"b\"}");
  }

  @ParameterizedTest
  @MethodSource("unsound")
  void whatWouldChangeIsRefusedWithItsPath(Object value, String message) {
    assertThatThrownBy(() -> throughAnEntity(value))
        .isInstanceOf(UnfaithfulValue.class)
        .hasMessageStartingWith(message);
  }

  @Test
  void aTreeKeepsAllDigitsAlsoWithTheMapperOfAUser() {
    String json = "{\"price\":-21554937980386479.62,\"share\":0.5}";
    JsonNode tree = new Values(new ObjectMapper()).read(json, JsonNode.class);
    assertThat(tree).hasToString(json);
    assertThat(tree.get("share")).isEqualTo(DoubleNode.valueOf(0.5));
  }

  @Test
  void whatIsNoPartOfTheValueIsNoReasonToRefuse() throws IOException {
    assertThat(((Wallet) throughAnEntity(new Wallet().with(0))).owner).isEqualTo("ann");
    assertThat(throughAnEntity(new Tree(null)).value().isNull()).isTrue();
    assertThat(throughAnEntity(new Tree(JsonNodeFactory.instance.numberNode(5L))).value().asLong())
        .isEqualTo(5);
    HashSet<Animal> withoutEquals = new HashSet<>();
    for (int number = 0; number < 20; number++) {
      Animal animal = new Animal();
      animal.name += number;
      withoutEquals.add(animal);
    }
    assertThat(throughAnEntity(new Zoo(List.of(), withoutEquals)).unordered()).hasSize(20);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"plain\":\"1\"}", "{\"count\":\"1.5\"}", "{\"count\":\"1 2\"}"})
  void otherStringsAreNoNumbers(String json) {
    assertThatThrownBy(() -> TypeJson.DEFAULT.stored().readValue(json, Ids.class))
        .isInstanceOf(JsonMappingException.class);
  }

  @Test
  void aModuleMayWriteAllNumbersOfAClassAsStrings() throws IOException {
    TypeJson mappers =
        TypeJson.of(
            EntityType.of("t", Any.class, Any.class, Any.class, new Any(null), (c, s, m) -> null)
                .modules(
                    new SimpleModule()
                        .addSerializer(Integer.class, ToStringSerializer.instance)
                        .addSerializer(int.class, ToStringSerializer.instance)));
    Step step = new Step(2, List.of());
    byte[] json = mappers.stored().writeValueAsBytes(step);

    assertThat(json).asString(StandardCharsets.UTF_8).contains("\"2\"");
    mappers.requireFaithful(step, json, Step.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"at\":1798437600000}",
        "{\"at\":\"1798437600000\"}",
        "{\"zoned\":1798437600000.5}",
        "{\"off\":-1798437600000}"
      })
  void aClientsNumberBeyondTheYear9999IsRefusedWithItsUnit(String json) throws IOException {
    assertThatThrownBy(() -> TypeJson.DEFAULT.readerOfClients().readValue(json, Times.class))
        .hasMessageContainingAll("9999", "seconds");
    assertThat(TypeJson.DEFAULT.stored().readValue(json, Times.class)).isNotNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"date\":1798437600000000} | counts milliseconds",
        "{\"date\":\"2026-02-30T00:00:00Z\"} | 2026-02-30",
        "{\"ratio\":1e999} | 1e999",
        "{\"paid\":1} | paid",
        "{\"day\":1} | day",
        "{\"coded\":{\"paid\":2}} | paid",
        "{\"coded\":{\"size\":2}} | size",
        "{\"times\":{\"at\":1e70}} | 1e70",
        "{\"times\":{\"span\":1e30}} | 1e30",
        "{\"times\":{\"day\":\"2026-01-02T23:00:00.000Z\"}} | time of day"
      })
  void whatACommandWouldReadAsAnotherValueIsRefused(String json, String words) {
    ObjectReader reader =
        TypeJson.DEFAULT
            .readerOfClients()
            .without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);

    assertThatThrownBy(() -> reader.readValue(json, Scalars.class)).hasMessageContaining(words);
  }

  @Test
  void millisecondsAreRefusedInAnAnswerAndInTheStateOfAnOlderVersion() {
    byte[] json = "{\"at\":1798437600000}".getBytes(StandardCharsets.UTF_8);
    Times empty = new Times(null, null, null, null, null);
    EntityType<Any, Times, Any> second =
        EntityType.of("t", Any.class, Times.class, Any.class, empty, (c, s, m) -> null).version(2);

    assertThatThrownBy(() -> TypeJson.DEFAULT.growing().readValue(json, Times.class))
        .hasMessageContaining("9999");
    assertThatThrownBy(() -> TypeJson.state(second, 1, json)).hasMessageContaining("9999");
    assertThatThrownBy(() -> TypeJson.state(second.migrateTo(2, (from, old) -> old), 1, json))
        .hasMessageContaining("9999");
  }

  @Test
  void aDayMayComeWithMidnight() throws IOException {
    String json = "{\"day\":\"2026-01-02T00:00:00.000Z\"}";

    assertThat(TypeJson.DEFAULT.readerOfClients().readValue(json, Times.class).day())
        .isEqualTo(LocalDate.of(2026, 1, 2));
  }

  @Test
  void aClientMaySendSecondsAndAnyTimeAsText() throws IOException {
    String json = "{\"at\":1798437600,\"span\":90,\"day\":\"+10000-01-01\"}";
    Times times = TypeJson.DEFAULT.readerOfClients().readValue(json, Times.class);

    assertThat(times.at()).isEqualTo(Instant.parse("2026-12-28T06:00:00Z"));
    assertThat(times.span()).isEqualTo(Duration.ofSeconds(90));
  }

  @Test
  void aValueThatIsTooDeepForTheStackIsRefusedByName() throws IOException {
    Chain chain = null;
    for (int depth = 0; depth < 995; depth++) chain = new Chain(chain);
    Chain deep = chain;
    byte[] json =
        ("{\"next\":".repeat(995) + "null" + "}".repeat(995)).getBytes(StandardCharsets.UTF_8);
    // This loads the classes, which an overflow would leave unusable.
    throughAnEntity(new Chain(new Chain(null)));
    FutureTask<Chain> check =
        new FutureTask<>(() -> {
          TypeJson.DEFAULT.requireFaithful(deep, json, Chain.class);
          return deep;
        });
    new Thread(null, check, "small-stack", 64 << 10).start();

    assertThatThrownBy(check::get).hasMessageContaining("Chain is nested too deeply");
  }

  @Test
  void randomValuesComeBackEqualAndInTheirOrder() throws IOException {
    for (int seed = 0; seed < 300; seed++) {
      Mixed value = mixed(new Random(seed), 2);
      for (Object back : List.of(throughAnEntity(value), throughAKey(value))) {
        assertThat(back).as("seed %d", seed).isEqualTo(value);
        assertThat(back).as("seed %d", seed).hasToString(value.toString());
      }
    }
  }

  private static Mixed mixed(Random random, int depth) {
    List<String> texts = List.of("", "a", "]", "Sku[text=", "Sku[text=a]", "é😀", "1", "null");
    Map<Sku, Integer> counts = random.nextBoolean() ? new HashMap<>() : new LinkedHashMap<>();
    Set<String> tags = random.nextBoolean() ? new HashSet<>() : new LinkedHashSet<>();
    for (int left = random.nextInt(6); left > 0; left--) {
      counts.put(new Sku(texts.get(random.nextInt(texts.size()))), random.nextInt());
      tags.add(texts.get(random.nextInt(texts.size())));
    }
    List<Object> scalars =
        List.of(
            random.nextDouble(),
            Double.longBitsToDouble(random.nextLong() & ~(1L << 62)),
            random.nextInt(),
            LONG_FRACTION.add(BigDecimal.valueOf(random.nextInt(100))),
            true);
    return new Mixed(
        new Stock(counts, Map.of()),
        new Tags(tags),
        Optional.of(new Step(random.nextInt(5), List.copyOf(tags)))
            .filter(step -> step.number() > 0),
        new Any(scalars.get(random.nextInt(scalars.size()))),
        Stream.generate(() -> mixed(random, depth - 1)).limit(random.nextInt(depth + 1)).toList());
  }

  @Test
  @SuppressWarnings("JavaUtilDate")
  void aKeyGetsTheJsonOfAPlainMapper() throws IOException {
    for (Object value :
        List.of(new Date(5), new Step(3, List.of()), new Stock(Map.of(new Sku("a"), 1), Map.of())))
      assertThat(KEYS.write(value)).isEqualTo(new ObjectMapper().writeValueAsString(value));
    assertThat(KEYS.write(Instant.EPOCH)).isEqualTo("\"1970-01-01T00:00:00Z\"");
  }

  @Test
  void aFractionKeepsItsDigits() {
    assertThat(KEYS.read("1.923456789012345678", JsonNode.class))
        .hasToString("1.923456789012345678");
    assertThat(KEYS.read("1e999", Object.class)).isEqualTo(new BigDecimal("1e999"));
    assertThat(KEYS.read("1.50", Object.class)).isEqualTo(1.5);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1.923456789012345678 | java.lang.Long",
        "\"5\" | java.lang.Long",
        "\"\" | java.lang.Integer",
        "5 | java.lang.String",
        "1 | java.lang.Boolean",
        "0 | java.time.DayOfWeek",
        "\"1\" | java.time.DayOfWeek",
        "1700000000000 | java.time.Instant",
        "5000 | java.time.Duration",
        "\"2026-01-02T23:00:00Z\" | java.time.LocalDate",
        "200 | java.lang.Byte",
        "1e300 | java.lang.Float",
        "[1, 1e300] | float[]",
        "[1e400] | double[]",
        "{\"200\":1} | folkmoot.client.FaithfulValuesTest$ByByte",
        "{\"count\":\"1\",\"added\":null} | folkmoot.client.FaithfulValuesTest$Counted",
        "{\"count\":\"1\",\"name\":true} | folkmoot.client.FaithfulValuesTest$Counted"
      })
  void aScalarOfAnotherKindIsRefused(String json, Class<?> type) {
    assertThatThrownBy(() -> KEYS.read(json, type))
        .isInstanceOfSatisfying(
            FolkmootException.class, unfit -> assertThat(unfit.code()).isEqualTo("invalid_value"));
  }

  static final class ByByte extends TreeMap<Byte, Integer> {
    private static final long serialVersionUID = 1;
  }

  @Test
  void whatAClassWritesAndWhatItHasAddedSinceIsRead() {
    assertThat(KEYS.read("{\"count\":\"7\",\"added\":0}", Counted.class))
        .isEqualTo(new Counted(7, 0, null));
    assertThat(KEYS.read("2026", Year.class)).isEqualTo(Year.of(2026));
    assertThat(KEYS.read("-5", Byte.class)).isEqualTo((byte) -5);
    assertThat(KEYS.read("2.0", Long.class)).isEqualTo(2);
    assertThat(KEYS.read("2", Double.class)).isEqualTo(2);
  }

  @Test
  void aMigrationLeavesTheOtherNumbersAsTheyAre() throws IOException {
    EntityType<Any, Any, Any> type =
        EntityType.of(
            "any",
            Any.class,
            Any.class,
            Any.class,
            new Any(null),
            (context, state, command) -> Effect.reply(state));
    Any numbers = new Any(List.of(12345678.0, -0.0, LONG_FRACTION));
    byte[] json = TypeJson.DEFAULT.stored().writeValueAsBytes(numbers);
    assertThat(TypeJson.state(type.version(2), 1, json)).isEqualTo(numbers);
    assertThat(TypeJson.state(type.migrateTo(2, (version, state) -> state), 1, json))
        .isEqualTo(numbers);
  }
}
