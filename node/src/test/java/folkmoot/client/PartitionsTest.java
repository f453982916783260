package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.catalog.Partitioning;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client may not depend on the nodes' code, so it has a copy of their function. */
class PartitionsTest {
  @ParameterizedTest
  @ValueSource(strings = {"a", "größe😀", "{ann}cart", "a{}b{c}", "}{", "x{y{z}}"})
  void theClientFindsThePartitionOfTheNodes(String key) {
    for (Partitioning by : Partitioning.values())
      assertThat(Partitions.partitionOf(key, by == Partitioning.TAG, 2047))
          .isEqualTo(by.partitionOf(key, 2047));
  }
}
