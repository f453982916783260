package folkmoot.protocol.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What may be asked for, and what each refusal names. */
class OrderRuleTest {
  private static final SortedSet<String> KNOWN =
      new TreeSet<>(List.of("node-1", "node-2", "node-3", "n4", "eu.west"));

  private static List<List<String>> groups(String text) {
    List<List<String>> groups = new ArrayList<>();
    if (text == null) return groups;
    for (String group : text.split("/")) {
      groups.add(Arrays.stream(group.split(",")).filter(name -> !name.isBlank()).toList());
    }
    return groups;
  }

  private static OptionalLong millis(Long given) {
    return given == null ? OptionalLong.empty() : OptionalLong.of(given);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "PARTITION |                     | false |        |     |       |       | groups",
        "PARTITION | node-1/node-9       | false |        |     |       |       | groups",
        "PARTITION | node-1/n9           | false |        |     |       |       | groups",
        "PARTITION | node-1/n1           | false |        |     |       |       | groups",
        "PARTITION | node-1/node-2,n2    | false |        |     |       |       | groups",
        "PARTITION | node-1/ ,           | false |        |     |       |       | groups",
        "PARTITION | n1,n2,n3,n4,eu.west | false |        |     |       |       | groups",
        "PARTITION | n1/n2               | false | 99     |     |       |       | durationSeconds",
        "PARTITION | n1/n2               | false | -1     |     |       |       | durationSeconds",
        "PARTITION | n1/n2               | false | 600001 |     |       |       | durationSeconds",
        "PARTITION | n1/n2               | false |        | 0.1 |       |       | probability",
        "PARTITION | n1/n2               | false |        |     | 1     |       | delayMs",
        "PARTITION | n1/n2               | false |        |     |       | 1     | jitterMs",
        "DELAY     |                     | true  |        |     | 5     |       | oneWay",
        "DELAY     |                     | false |        |     |       |       | delayMs",
        "DELAY     |                     | false |        |     | 0     |       | delayMs",
        "DELAY     |                     | false |        |     | 10001 |       | delayMs",
        "DELAY     |                     | false |        |     | 5     | 10001 | jitterMs",
        "DELAY     |                     | false |        |     | 5     | -1    | jitterMs",
        "DELAY     |                     | false |        | 0.5 | 5     |       | probability",
        "LOSS      |                     | false |        |     |       |       | probability",
        "LOSS      |                     | false |        | 0   |       |       | probability",
        "LOSS      |                     | false |        | 1.5 |       |       | probability",
        "DUPLICATE |                     | false |        | 0.5 |       | 3     | jitterMs",
      })
  void a_refusal_names_the_field(
      FaultKind kind,
      String groups,
      boolean oneWay,
      Long duration,
      Double probability,
      Long delay,
      Long jitter,
      String field) {
    FaultOrder order =
        new FaultOrder(
            kind,
            groups(groups),
            oneWay,
            millis(duration),
            probability == null ? OptionalDouble.empty() : OptionalDouble.of(probability),
            millis(delay),
            millis(jitter),
            Optional.empty(),
            OptionalLong.empty());
    OrderRule.Verdict verdict = OrderRule.check(order, "id", KNOWN, List.of());
    assertThat(verdict).isInstanceOf(OrderRule.Refused.class);
    assertThat(((OrderRule.Refused) verdict).field()).isEqualTo(field);
  }

  @ParameterizedTest
  @CsvSource({
    "THROTTLE, , false",
    "THROTTLE, 99999, false",
    "THROTTLE, 100000, true",
    "THROTTLE, 10000000001, false",
    "PARTITION, 100000, false"
  })
  void onlyAThrottleHasABandwidthAndItHasBounds(FaultKind kind, Long bits, boolean isAccepted) {
    OptionalLong none = OptionalLong.empty();
    FaultOrder order =
        new FaultOrder(
            kind,
            groups("n1"),
            false,
            none,
            OptionalDouble.empty(),
            none,
            none,
            Optional.empty(),
            bits == null ? none : OptionalLong.of(bits));
    OrderRule.Verdict verdict = OrderRule.check(order, "id", KNOWN, List.of());
    if (isAccepted)
      assertThat(((OrderRule.Accepted) verdict).fault().impairment(true, true).bitsPerSecond())
          .isEqualTo(bits);
    else assertThat(((OrderRule.Refused) verdict).field()).isEqualTo("bitsPerSecond");
  }

  @Test
  void what_is_not_said_has_its_default_and_names_are_made_whole() {
    FaultOrder order =
        new FaultOrder(
            FaultKind.PARTITION,
            groups("n1,node-2/n4"),
            true,
            OptionalLong.empty(),
            OptionalDouble.empty(),
            OptionalLong.empty(),
            OptionalLong.empty(),
            Optional.empty(),
            OptionalLong.empty());
    assertThat(OrderRule.check(order, "id", KNOWN, List.of()))
        .isEqualTo(
            new OrderRule.Accepted(
                new Fault(
                    "id",
                    FaultKind.PARTITION,
                    FaultTest.groups("node-1,node-2/n4"),
                    true,
                    30_000,
                    0,
                    0,
                    0,
                    Optional.empty(),
                    Optional.empty())));
  }

  private static OrderRule.Verdict byzantine(String groups, String mode, Fault... present) {
    FaultOrder order =
        new FaultOrder(
            FaultKind.BYZANTINE,
            groups(groups),
            false,
            OptionalLong.of(5000),
            OptionalDouble.empty(),
            OptionalLong.empty(),
            OptionalLong.empty(),
            Optional.ofNullable(mode),
            OptionalLong.empty());
    return OrderRule.check(order, "id", KNOWN, List.of(present));
  }

  private static Fault byzantine(String node) {
    return ((OrderRule.Accepted) byzantine(node, "lie")).fault();
  }

  @Test
  void a_byzantine_fault_has_one_group_and_a_mode() {
    Fault fault = byzantine("n2");
    assertThat(fault.groups()).isEqualTo(FaultTest.groups("node-2"));
    assertThat(fault.modeOf("node-2")).contains(ByzantineMode.LIE);
    assertThat(fault.modeOf("node-1")).isEmpty();
    assertThat(fault.concerns("node-2", "node-1")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    ",lie,groups,exactly one",
    "n1/n2,lie,groups,exactly one",
    "n9,lie,groups,no node",
    "n1,,mode,'silent, equivocate, lie, delay'",
    "n1,none,mode,'silent, equivocate, lie, delay'",
    "'n1,n2',lie,groups,'at most 1 of 5 nodes'",
  })
  void a_refused_byzantine_fault_says_what_is_allowed(
      String groups, String mode, String field, String reason) {
    OrderRule.Refused refused = (OrderRule.Refused) byzantine(groups, mode);
    assertThat(refused.field()).isEqualTo(field);
    assertThat(refused.reason()).contains(reason);
  }

  @Test
  void no_more_nodes_are_byzantine_than_a_keyspace_bears() {
    Fault present = byzantine("n2");
    assertThat(byzantine("n2", "delay", present)).isInstanceOf(OrderRule.Accepted.class);
    OrderRule.Refused refused = (OrderRule.Refused) byzantine("n1", "delay", present);
    assertThat(refused.reason()).contains("makes it 2: node-1, node-2");
  }

  @ParameterizedTest
  @CsvSource({
    "node-1,node-1",
    "n1,node-1",
    "n4,n4",
    "eu.west,eu.west",
    "n9,",
    "node-9,",
    "1,",
    "N1,"
  })
  void a_name_is_a_node(String name, String node) {
    assertThat(OrderRule.resolve(name, KNOWN).orElse(null)).isEqualTo(node);
  }
}
