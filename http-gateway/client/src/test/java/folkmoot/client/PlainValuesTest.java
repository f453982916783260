package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import folkmoot.entity.json.TypeJson;
import folkmoot.entity.json.ValueJson;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The value of a key is written as a plain mapper does, or is refused if it would lose something.
 */
@SuppressWarnings("UnusedVariable") // Only the comparison reads some fields.
class PlainValuesTest {
  private static final Values KEYS = new Values(ValueJson.MAPPER);

  public static class Wallet {
    public String owner = "ann";
    private long balance;
  }

  public static class Purse {
    public String owner = "ann";
    private long coins;
  }

  public static class Card {
    public String owner = "ann";
    private long pin;
  }

  public static class Animal {
    public String name = "a";
  }

  public static class Dog extends Animal {}

  /** Its {@code equals} ignores what it would lose. */
  public static final class Customer {
    public String id = "a";
    private long balance;

    Customer() {}

    Customer(long balance) {
      this.balance = balance;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Customer customer && customer.id.equals(id);
    }

    @Override
    public int hashCode() {
      return id.hashCode();
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  record Tagged() {}

  record Renamed(@JsonProperty(access = JsonProperty.Access.WRITE_ONLY) long cents) {}

  record Account(String owner, long balance) {}

  record Sparse(String owner, @JsonInclude(JsonInclude.Include.NON_DEFAULT) long balance) {}

  public static class Bean {
    public String owner;
    public long balance;
    public int retries = 3;
    public Bean inner;

    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    public boolean closed;
  }

  public static class Coins {
    public int count;
  }

  public static class Outer {
    @JsonUnwrapped(prefix = "x")
    public Coins coins = new Coins();
  }

  record Zoo(List<Animal> animals) {}

  record Ranks(Map<String, Integer> ranks) {}

  record Page<T>(List<T> items) {}

  record Visit(Map<String, Timestamp> byToken) {}

  sealed interface Content {}

  record Letter() implements Content {}

  record Parcel(Content content) {}

  record Millis(@JsonFormat(shape = JsonFormat.Shape.NUMBER_INT) Instant at) {}

  record Seconds(@JsonFormat(shape = JsonFormat.Shape.NUMBER) Instant at) {}

  record Day(@JsonFormat(pattern = "'day' dd.MM.yyyy") LocalDate day) {}

  record Chain(Chain next) {}

  record Counted(int number) {
    static final AtomicInteger MADE = new AtomicInteger();

    Counted {
      MADE.incrementAndGet();
    }
  }

  static Stream<Arguments> lossy() {
    Map<String, Integer> reversed = new TreeMap<>(Comparator.reverseOrder());
    Timestamp exact = Timestamp.from(Instant.ofEpochSecond(1, 1));
    Purse purse = new Purse();
    purse.coins = 5;
    Card card = new Card();
    card.pin = 5;
    return Stream.of(
        Arguments.of(new Zoo(List.of(new Animal(), new Dog())), "Zoo.animals[1] is a "),
        Arguments.of(new Ranks(reversed), "Ranks.ranks comes back without its comparator"),
        Arguments.of(reversed, "TreeMap comes back without its comparator"),
        Arguments.of(Map.of("a", List.of(purse)), "Purse.coins is not written"),
        Arguments.of(new Page<>(List.of(card)), "Card.pin is not written"),
        Arguments.of(new Visit(Map.of("a]hidden", exact)), "Visit.byToken[a]hidden] is "),
        Arguments.of(new Parcel(new Letter()), "Parcel.content cannot be read again"),
        Arguments.of(new Customer(5), "Customer.balance is not written"),
        Arguments.of(List.of(new Tagged()), "Tagged loses the name of its class"),
        Arguments.of(Map.of(new Account("a", 1), 1), "cannot be read again"),
        Arguments.of(new Renamed(5), "Renamed.cents is not written"),
        Arguments.of(new Millis(Instant.ofEpochMilli(1_798_437_600_000L)), "Millis.at"),
        Arguments.of(JsonNodeFactory.instance.arrayNode().add(Double.NaN), "JsonNode has NaN"));
  }

  @ParameterizedTest
  @MethodSource("lossy")
  void whatWouldBeLostIsRefused(Object value, String words) {
    assertInvalid(() -> KEYS.write(value), words);
  }

  private static void assertInvalid(ThrowingCallable call, String words) {
    assertThatThrownBy(call)
        .hasMessageContaining(words)
        .isInstanceOfSatisfying(
            FolkmootException.class, unfit -> assertThat(unfit.code()).isEqualTo("invalid_value"));
  }

  @Test
  void eachValueIsCheckedWithAnyMapper() throws Exception {
    for (Values values : List.of(KEYS, new Values(new ObjectMapper()))) {
      Wallet wallet = new Wallet();
      for (int left = 2000; left > 0; left--) values.write(wallet);
      assertThat(values.write(wallet)).isEqualTo(new ObjectMapper().writeValueAsString(wallet));
      wallet.balance = 5;
      assertInvalid(() -> values.write(List.of(wallet)), "Wallet.balance is not written");
      assertInvalid(() -> values.write(wallet), "Wallet.balance is not written");
    }
  }

  @JsonIgnoreProperties("balance")
  interface WithoutBalance {}

  @Test
  void aMapperOfTheUserMayLeaveOutWhatItIsToldTo() {
    Wallet wallet = new Wallet();
    wallet.balance = 5;
    ObjectMapper mapper = new ObjectMapper().addMixIn(Wallet.class, WithoutBalance.class);

    assertThat(new Values(mapper).write(wallet)).isEqualTo("{\"owner\":\"ann\"}");
  }

  @Test
  void aMissingPrimitiveIsNotMadeUp() {
    for (Class<?> type : List.of(Account.class, Bean.class))
      assertInvalid(() -> KEYS.read("{\"owner\":\"ann\"}", type), "balance");
    assertInvalid(() -> KEYS.read("{\"inner\":{\"balance\":0}}", Bean.class), "balance");
    assertInvalid(() -> KEYS.read("{\"balance\":0,\"inner\":{}}", Bean.class), "inner.balance");
    assertThatThrownBy(() -> TypeJson.DEFAULT.readerOfClients().readValue("{}", Bean.class))
        .hasMessageContaining("balance is missing");
  }

  @Test
  void aPrimitiveMayBeMissingIfItsClassSaysWhatThatMeans() throws Exception {
    assertThat(KEYS.read("{\"owner\":\"ann\"}", Sparse.class)).isEqualTo(new Sparse("ann", 0));
    String json = "{\"balance\":0}";
    assertThat(KEYS.read(json, Bean.class).retries).isEqualTo(3);
    assertThat(TypeJson.DEFAULT.readerOfClients().readValue(json, Bean.class).closed).isFalse();
    assertThat(KEYS.read("{\"xcount\":2}", Outer.class).coins.count).isEqualTo(2);
  }

  @Test
  void soundValuesAreWritten() {
    Stream<Object> generic =
        Stream.of(
            null,
            5L,
            new byte[1],
            ZoneId.of("Europe/Oslo"),
            Optional.of(new Dog()),
            Map.of(1, List.of(5L, new Animal())),
            new TreeMap<>(Map.of("a", 1)),
            new Page<>(List.of(new Animal())));

    assertThat(Stream.concat(generic, FaithfulValuesTest.sound()).map(KEYS::write)).isNotEmpty();
  }

  @Test
  void aRecordOfScalarsIsNotReadBack() {
    KEYS.bytes(List.of(new Counted(1)));

    assertThat(Counted.MADE).hasValue(1);
  }

  @Test
  void aPatternReadsWhatItWritesAndNoImpossibleDay() {
    Day day = new Day(LocalDate.of(2026, 2, 28));

    assertThat(KEYS.read(KEYS.write(day), Day.class)).isEqualTo(day);
    assertThatThrownBy(() -> KEYS.read("{\"day\":\"day 30.02.2026\"}", Day.class))
        .hasMessageContaining("30.02.2026");
  }

  @Test
  void millisecondsDoNotBecomeTheYear58960() {
    String json = KEYS.unchecked(new Millis(Instant.ofEpochMilli(1_798_437_600_000L)));
    Seconds never = new Seconds(Instant.MAX);

    assertThatThrownBy(() -> KEYS.read(json, Millis.class)).hasMessageContainingAll("at", "9999");
    assertThatThrownBy(() -> KEYS.read("\"1798437600000\"", Instant.class))
        .hasMessageContaining("9999");
    assertThat(KEYS.read(KEYS.write(never), Seconds.class)).isEqualTo(never);
  }

  @Test
  void aValueThatIsTooDeepForTheStackIsRefusedByName() {
    // This loads the classes, which an overflow would leave unusable.
    KEYS.read("{\"next\":{\"next\":null}}", Chain.class);
    String json = "{\"next\":".repeat(995) + "null" + "}".repeat(995);
    FutureTask<Chain> read = new FutureTask<>(() -> KEYS.read(json, Chain.class));
    new Thread(null, read, "small-stack", 64 << 10).start();

    assertThatThrownBy(read::get).hasMessageContainingAll("Chain", "nested too deeply");
  }
}
