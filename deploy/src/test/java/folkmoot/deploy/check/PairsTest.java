package folkmoot.deploy.check;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.protocol.catalog.Partitioning;
import folkmoot.protocol.checker.Action;
import folkmoot.protocol.checker.HistoryRecorder;
import folkmoot.protocol.checker.Served;
import folkmoot.protocol.checker.Target;
import folkmoot.protocol.checker.Verdict;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Half of a batch is a violation exactly where the read promises a whole one. */
class PairsTest {
  private static final int PAIRS = 20;
  private static final Placement FOUR_PARTITIONS = placement(4);

  private final Workload workload =
      new Workload(
          "orders",
          Workload.Writes.ORDERED,
          new Offer(List.of("strong", "eventual"), List.of()),
          Optional.of("majority"),
          1,
          5 * PAIRS,
          Duration.ZERO,
          Duration.ZERO,
          Duration.ofSeconds(1),
          List.of("eventual"),
          Duration.ZERO,
          "k",
          1);
  private final HistoryRecorder recorder = new HistoryRecorder();
  private long now;

  private static Placement placement(int partitions) {
    return new Placement(Partitioning.KEY, Collections.nCopies(partitions, List.of()));
  }

  private Pair pair(boolean isSeparated) {
    return workload.allPairs().stream()
        .filter(pair -> FOUR_PARTITIONS.separates(pair) == isSeparated)
        .findFirst()
        .orElseThrow();
  }

  /** The main key gets ten times the value as its version, and the other key one more. */
  private static long version(Pair pair, String key, int value) {
    return 10L * value + (key.equals(pair.mainKey()) ? 0 : 1);
  }

  private void write(Pair pair, int value) {
    ObjectNode answer = JsonNodeFactory.instance.objectNode().put("version", 0);
    for (String key : pair.keys())
      answer.withObjectProperty("versions").put(key, version(pair, key, value));
    record(PlannedOperation.batch(pair, new Action.Write("" + value)), answer);
  }

  /** The value 0 stands for a key that is missing. */
  private void read(Pair pair, String how, int mainValue, int otherValue) {
    ObjectNode answer = JsonNodeFactory.instance.objectNode();
    boolean isTransaction = how.equals("transaction");
    for (String key : pair.keys()) {
      int value = key.equals(pair.mainKey()) ? mainValue : otherValue;
      ObjectNode item = answer.objectNode().put("key", key);
      if (value > 0) item.put("value", value).put("version", version(pair, key, value));
      if (isTransaction)
        answer.withArrayProperty("results").addObject().set("get", item.put("found", value > 0));
      else if (value > 0) answer.withArrayProperty("items").add(item);
    }
    record(
        isTransaction ? PlannedOperation.transaction(pair) : PlannedOperation.scan(pair, how),
        answer);
  }

  private void record(PlannedOperation operation, JsonNode body) {
    Served asked = new Served(operation.level(), 0, Optional.of("node-1"));
    HttpAnswer answer =
        new HttpAnswer(200, new TreeMap<>(), body.toString().getBytes(StandardCharsets.UTF_8));
    Told told = operation.told(answer, asked, workload);
    recorder
        .invoke("c", Target.of(operation.name()), operation.action(), now++, asked)
        .end(now++, told.outcome(), told.served());
  }

  private List<String> broken(Placement placement) {
    return CheckReport.of(placement.applyTo(recorder.history(), workload), PATIENCE, Duration.ZERO)
        .verdicts()
        .stream()
        .filter(verdict -> !verdict.isPass())
        .map(Verdict::promise)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"eventual,1,2", "eventual,0,2", "consistent_prefix,2,0", "strong,2,1"})
  void aScanMayShowHalfOfABatchAcrossPartitions(String level, int mainValue, int otherValue) {
    Pair pair = pair(true);
    write(pair, 1);
    write(pair, 2);
    read(pair, level, mainValue, otherValue);
    read(pair, "transaction", 2, 2);
    assertThat(broken(FOUR_PARTITIONS)).isEmpty();
    assertThat(broken(placement(1))).contains("written");
  }

  @ParameterizedTest
  @CsvSource({
    "true,transaction,2,1",
    "true,transaction,2,0",
    "true,transaction,0,2",
    "false,transaction,2,1",
    "false,consistent_prefix,2,1",
    "false,strong,2,0"
  })
  void aTransactionOrAScanOfOnePartitionMustShowItWhole(
      boolean isSeparated, String how, int mainValue, int otherValue) {
    Pair pair = pair(isSeparated);
    write(pair, 1);
    write(pair, 2);
    read(pair, how, mainValue, otherValue);
    assertThat(broken(FOUR_PARTITIONS)).contains("written");
  }

  @ParameterizedTest
  @CsvSource({
    "strong,1,linearizable",
    "strong,0,linearizable",
    "session,1,read_your_writes",
    "eventual,3,written"
  })
  void aScanAcrossPartitionsMustKeepItsLevel(String level, int mainValue, String promise) {
    Pair pair = pair(true);
    write(pair, 1);
    write(pair, 2);
    read(pair, level, mainValue, 2);
    assertThat(broken(FOUR_PARTITIONS)).contains(promise);
  }

  @Test
  void aClientThatWritesAlsoReadsPairsInTransactions() {
    assertThat(requests(false))
        .contains(
            "POST /v1/keyspaces/orders/batch?timeout=1000&w=majority",
            "POST /v1/keyspaces/orders/txn?timeout=1000");
    assertThat(requests(true)).allMatch(request -> request.startsWith("GET "));
  }

  private List<String> requests(boolean onlyReads) {
    OperationSource source =
        new OrderedOperations(
            workload, new OperationSource.Role(1, onlyReads, workload.levels(), new Random(1)));
    return Stream.generate(source::next)
        .limit(300)
        .map(operation -> operation.method() + " " + operation.path(workload))
        .toList();
  }
}
