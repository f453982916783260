package folkmoot.crdt.update;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.crdt.OrSet;
import folkmoot.crdt.ReplicaId;
import folkmoot.protocol.merge.Update;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.pekko.cluster.ddata.AbstractDeltaReplicatedData;
import org.apache.pekko.cluster.ddata.ReplicatedDelta;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class JointUpdatesTest {
  static List<ReplicatedType<?>> types() {
    return List.of(ReplicatedType.G_SET, ReplicatedType.OR_SET, ReplicatedType.OR_MAP);
  }

  @Test
  void setsAndMapsAreDivisible() {
    assertThat(ReplicatedType.ALL)
        .filteredOn(ReplicatedType::isDivisible)
        .containsExactlyInAnyOrderElementsOf(types());
  }

  @ParameterizedTest
  @MethodSource("types")
  <T extends AbstractDeltaReplicatedData<T, T> & ReplicatedDelta>
      void theValueAndItsDeltaAreThoseOfSingleUpdates(ReplicatedType<T> type) {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      T here = oneByOne(type, type.empty(), updates(type, random), at("here", 50));
      T there = oneByOne(type, type.empty(), updates(type, random), at("there", 70));
      T known = type.codec().decode(type.codec().encode(here.mergeData(there)));
      List<Update> updates = updates(type, random);

      T expected = oneByOne(type, known, updates, at("here", 60));
      T joint = made(type.updateAll(known, updates, at("here", 60)));

      assertThat(joint).as("seed %d", seed).isEqualTo(expected);
      assertThat(joint.deltaData()).as("seed %d", seed).isEqualTo(expected.deltaData());
    }
  }

  @Test
  void theLimitHoldsForTheWholeValue() {
    ReplicatedType<OrSet> type = ReplicatedType.OR_SET;
    OrSet large = OrSet.EMPTY.add(new ReplicaId("here", 1), "a".repeat(98_000));
    List<Update> adds = List.of(new Update.Add("b".repeat(200)), new Update.Add("c".repeat(200)));

    assertThat(type.updateAll(large, adds.subList(0, 1), at("here", 1)))
        .isInstanceOf(Outcome.Made.class);
    assertThat(type.updateAll(large, adds, at("here", 1)))
        .isInstanceOfSatisfying(
            Outcome.Refused.class,
            refused -> assertThat(refused.refusal()).isInstanceOf(Refusal.TooLarge.class));
  }

  @Test
  void oneRefusalStopsAll() {
    List<Update> updates = List.of(new Update.Add("1"), new Update.Remove("1"));
    assertThat(ReplicatedType.G_SET.updateAll(ReplicatedType.G_SET.empty(), updates, at("here", 1)))
        .isInstanceOf(Outcome.Refused.class);
  }

  private static List<Update> updates(ReplicatedType<?> type, Random random) {
    return Stream.generate(() -> update(type, random)).limit(random.nextInt(12)).toList();
  }

  private static Update update(ReplicatedType<?> type, Random random) {
    String name = Integer.toString(random.nextInt(8));
    return switch (type.operations().get(random.nextInt(type.operations().size()))) {
      case "add" -> new Update.Add(name);
      case "put" -> new Update.Put(name, Integer.toString(random.nextInt(100)));
      default -> new Update.Remove(name);
    };
  }

  private static <T extends AbstractDeltaReplicatedData<T, T> & ReplicatedDelta> T oneByOne(
      ReplicatedType<T> type, T before, List<Update> updates, UpdateContext at) {
    T value = before;
    for (Update update : updates) value = made(type.update(value, update, at));
    return value;
  }

  private static <T> T made(Outcome<T> outcome) {
    return ((Outcome.Made<T>) outcome).value();
  }

  private static UpdateContext at(String disk, long now) {
    return new UpdateContext(new ReplicaId(disk, 1), now, Limits.DEFAULT, _ -> Optional.empty());
  }
}
