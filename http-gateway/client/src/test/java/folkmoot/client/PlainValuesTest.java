package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.entity.json.ValueJson;
import java.sql.Timestamp;
import java.time.Duration;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The value of a key is written as ever, and the log names what it would lose. */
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
        Arguments.of(new Zoo(List.of(new Animal(), new Dog())), "Zoo.animals[] is a "),
        Arguments.of(new Ranks(reversed), "Ranks.ranks comes back without its comparator"),
        Arguments.of(reversed, "TreeMap comes back without its comparator"),
        Arguments.of(Map.of("a", List.of(purse)), "Purse.coins is not written"),
        Arguments.of(new Page<>(List.of(card)), "Card.pin is not written"),
        Arguments.of(new Visit(Map.of("a]hidden", exact)), "Visit.byToken[] does not come back"),
        Arguments.of(new Parcel(new Letter()), "Parcel.content cannot be read again"));
  }

  @ParameterizedTest
  @MethodSource("lossy")
  void aLossIsNamedOnceAndWithoutTheData(Object value, String words) {
    assertThat(Warnings.of(() -> KEYS.write(value)))
        .singleElement()
        .asString()
        .contains(words)
        .doesNotContain("hidden", "1970");
    assertThat(Warnings.of(() -> KEYS.write(value))).isEmpty();
  }

  @Test
  void aLossIsFoundAlsoIfTheFirstValueOfItsClassHadNone() throws Exception {
    Wallet wallet = new Wallet();
    assertThat(Warnings.of(() -> KEYS.write(wallet))).isEmpty();
    wallet.balance = 5;
    assertThat(Warnings.of(() -> KEYS.write(wallet)).toString()).contains("Wallet.balance");
    assertThat(KEYS.write(wallet)).isEqualTo(new ObjectMapper().writeValueAsString(wallet));
  }

  @Test
  void soundValuesGetNoWarning() {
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

    assertThat(
            Warnings.of(
                () -> Stream.concat(generic, FaithfulValuesTest.sound()).forEach(KEYS::write)))
        .isEmpty();
  }

  @Test
  void fewOfManyValuesAreReadBack() {
    Counted value = new Counted(1);
    long began = System.nanoTime();
    for (int left = 20_000; left > 0; left--) KEYS.bytes(value);
    long millis = Duration.ofNanos(System.nanoTime() - began).toMillis();

    assertThat((long) Counted.MADE.get()).isBetween(100L, 1010 + millis);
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
    String json = KEYS.write(new Millis(Instant.ofEpochMilli(1_798_437_600_000L)));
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
