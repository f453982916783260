package folkmoot.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.crdt.update.Limits;
import folkmoot.crdt.update.Outcome;
import folkmoot.crdt.update.Refusal;
import folkmoot.crdt.update.ReplicatedType;
import folkmoot.crdt.update.UpdateContext;
import folkmoot.protocol.merge.Update;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompactFormTest {
  private static final Limits LIMITS = new Limits(60 << 10, 1);
  private static final ReplicaId A = new ReplicaId("a", 1);
  private static final long NOW = 1_800_000_000_000_000L;

  /** Its id is as long as that of a real node. */
  private static ReplicaId node(int number) {
    return new ReplicaId("node-" + number + " " + "0123456789abcdef".repeat(2), 1);
  }

  private static UpdateContext at() {
    return new UpdateContext(node(0), NOW, LIMITS, UpdateContext.Replicas.NONE);
  }

  /** Five nodes have written in turns. */
  private static <E> DotStore<E> written(int count, BiFunction<Integer, ReplicaId, E> element) {
    TreeMap<Dot, E> standing = new TreeMap<>();
    for (int i = 0; i < count; i++)
      standing.put(new Dot(node(i % 5), 1 + i / 5), element.apply(i, node(i % 5)));
    return new DotStore<>(standing, DotContext.of(new TreeSet<>(standing.keySet())));
  }

  private static OrSet numbers(int count) {
    return OrSet.EMPTY.with(written(count, (i, by) -> "" + i), Optional.empty());
  }

  private static Outcome<OrSet> add(OrSet set, String element) {
    return ReplicatedType.OR_SET.update(set, new Update.Add(element), at());
  }

  private static <T> T made(Outcome<T> outcome) {
    assertThat(outcome).isInstanceOf(Outcome.Made.class);
    return ((Outcome.Made<T>) outcome).value();
  }

  @Test
  void ten_thousand_numbers_fit_into_a_set() {
    OrSet set = made(add(numbers(10_000), "10000"));

    assertThat(OrSet.CODEC.decode(OrSet.CODEC.encode(set)).elements()).hasSize(10_001);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "field-"})
  void five_thousand_numbers_that_come_a_second_apart_fit_into_a_map(String prefix) {
    OrMap before =
        OrMap.EMPTY.with(
            written(5000, (i, by) -> new OrMap.Write(prefix + i, NOW + i * 1_000_000L, by, "" + i)),
            Optional.empty());

    OrMap map = made(ReplicatedType.OR_MAP.update(before, new Update.Put("f", "1"), at()));

    assertThat(OrMap.CODEC.decode(OrMap.CODEC.encode(map))).isEqualTo(map);
    assertThat(map.fields()).hasSize(5001);
  }

  @Test
  void only_an_update_that_needs_the_form_brings_it_about() {
    OrSet fits = made(add(numbers(1000), "x"));
    assertThat(Codec.isCompactForm(OrSet.CODEC.encode(fits))).isFalse();
    OrSet merged = fits.mergeData(numbers(3000)).remove("7");
    assertThat(Codec.isCompactForm(OrSet.CODEC.encode(merged))).isFalse();

    assertThat(((Outcome.Refused<OrSet>) add(fits, "y".repeat(52_000))).refusal())
        .isInstanceOf(Refusal.TooLarge.class);
    OrSet delta = made(add(merged, "y")).deltaData().orElseThrow();
    assertThat(Codec.isCompactForm(OrSet.CODEC.encode(merged.mergeData(delta)))).isTrue();
  }

  @Test
  void a_replica_that_has_missed_the_first_change_repeats_no_id() {
    TreeMap<Dot, String> late = new TreeMap<>(numbers(5000).state().standing());
    late.remove(new Dot(node(0), 1));
    DotContext gapped = DotContext.of(new TreeSet<>(late.keySet()));
    OrSet set = OrSet.EMPTY.with(new DotStore<>(late, gapped, true), Optional.empty());

    byte[] bytes = OrSet.CODEC.encode(set);

    assertThat(bytes.length).isLessThan(20_000);
    assertThat(OrSet.CODEC.decode(bytes)).isEqualTo(set);
  }

  @Test
  void every_text_comes_back_as_it_was() {
    String large = "x".repeat(40);
    OrSet set = OrSet.EMPTY.compacted();
    for (String text :
        List.of(
            "",
            "0",
            "00",
            "07",
            "-1",
            "1.5",
            "\u0663",
            "9".repeat(18),
            "9".repeat(19),
            large,
            large + "y")) set = set.add(A, text);

    assertThat(OrSet.CODEC.decode(OrSet.CODEC.encode(set))).isEqualTo(set);
  }

  @Test
  void the_bytes_of_both_forms_never_change() {
    OrMap map = OrMap.EMPTY.put(A, "k1", "7", 5).put(A, "k2", "true", 3);
    Map<OrMap, String> forms =
        Map.of(
            map,
            "01 0101610102 00 02 01610101 026b31 05 016101 0137 01610102 026b32 03 016101 0474727565",
            map.compacted(),
            "02 0101610102 00 01016101020101 406b31 0a 0f 2232 03 800174727565");

    forms.forEach((value, hex) -> {
      byte[] bytes = HexFormat.of().parseHex(hex.replace(" ", ""));
      assertThat(OrMap.CODEC.encode(value)).isEqualTo(bytes);
      assertThat(OrMap.CODEC.decode(bytes)).isEqualTo(value);
    });
  }
}
