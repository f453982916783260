package values;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Generates values of Java. Their {@code toString} shows all that JSON could lose. */
public final class JavaSamples implements BiFunction<Random, Boolean, Object> {
  private static final List<String> TEXTS =
      List.of("", "a", "null", "1", "Sku[text=a]", "\"\\\n\u0000", "größe😀", "__proto__");

  record Sku(String text) {}

  sealed interface Payment {}

  record Card(String number) implements Payment {}

  record Cash(long cents) implements Payment {}

  public static class Wallet {
    public int coins;
    private long balance;

    @Override
    public boolean equals(Object other) {
      return other instanceof Wallet wallet && wallet.coins == coins;
    }

    @Override
    public int hashCode() {
      return coins;
    }

    @Override
    public String toString() {
      return getClass().getSimpleName() + " " + coins + " " + balance;
    }
  }

  public static final class Purse extends Wallet {}

  record Sample(
      long id,
      double ratio,
      BigDecimal price,
      Optional<Instant> at,
      LocalDateTime local,
      Set<String> tags,
      Map<Sku, Integer> counts,
      Map<String, Integer> ranks,
      Payment payment,
      Wallet wallet,
      Object any,
      List<Sample> more) {}

  @Override
  public Object apply(Random random, Boolean isSound) {
    return sample(random, isSound ? -1 : random.nextInt(5), 2);
  }

  private static Sample sample(Random random, int flaw, int depth) {
    Set<String> tags = new LinkedHashSet<>();
    Map<Sku, Integer> counts = new LinkedHashMap<>();
    for (int left = random.nextInt(4); left > 0; left--) {
      tags.add(oneOf(TEXTS, random));
      counts.put(new Sku(oneOf(TEXTS, random)), random.nextInt());
    }
    Map<String, Integer> ranks =
        flaw == 0 ? new TreeMap<>(Comparator.reverseOrder()) : new LinkedHashMap<>();
    tags.forEach(tag -> ranks.put(tag, tag.length()));
    Wallet wallet = flaw == 1 ? new Purse() : new Wallet();
    wallet.coins = random.nextInt(2);
    wallet.balance = flaw == 2 ? 5 : 0;
    Instant at = Instant.ofEpochSecond(0, random.nextLong());
    BigDecimal price = new BigDecimal(new BigInteger(90, random), random.nextInt(1, 20));
    List<Object> untyped =
        flaw > 2
            ? List.of(5L, new Sku("a"), Timestamp.from(at), Map.of(1, 2), Double.NaN, Set.of("a"))
            : List.of(true, random.nextInt(), random.nextDouble(), oneOf(TEXTS, random));
    return new Sample(
        random.nextLong(),
        Double.longBitsToDouble(random.nextLong() & ~(1L << 52)),
        price,
        random.nextBoolean() ? Optional.of(at) : Optional.empty(),
        LocalDateTime.ofInstant(at, ZoneOffset.UTC),
        tags,
        counts,
        ranks,
        random.nextInt(4) > 0 ? null : oneOf(List.of(new Card("1"), new Cash(5)), random),
        wallet,
        oneOf(untyped, random),
        Stream.generate(() -> sample(random, -1, depth - 1))
            .limit(random.nextInt(depth + 1))
            .toList());
  }

  private static <T> T oneOf(List<? extends T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
