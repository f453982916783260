package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Splits a keyspace of three nodes twice while nodes are killed. Meanwhile the Java clients of a
 * release and of this version move money in it, and no call may fail.
 */
final class BankUnderSplits {
  private static final String TIMEOUT = " --timeout " + Poll.PATIENCE.toSeconds();

  private final LocalClusterExtension ground;

  BankUnderSplits(LocalClusterExtension ground) {
    this.ground = ground;
  }

  void assertEachBalanceIsKept(Path release) throws Exception {
    String[] urls = GrowingData.urls(ground, 3);
    moot("keyspace create bank");
    try (URLClassLoader released = Release.classes(release, "{folkmoot-client,jackson}-*.jar");
        AutoCloseable oldTeller =
            (AutoCloseable)
                released
                    .loadClass(Teller.class.getName())
                    .getConstructor(String[].class, Duration.class)
                    .newInstance(urls, Poll.PATIENCE);
        Teller teller = new Teller(urls, Poll.PATIENCE);
        Rounds old = new Rounds((Runnable) oldTeller);
        Rounds present = new Rounds(teller)) {
      List<Rounds> both = List.of(old, present);
      both.forEach(Rounds::awaitMore);
      splitWhileANodeIsDown();
      both.forEach(Rounds::awaitMore);
      splitAndKillALeaderInTheSwitch();
      both.forEach(Rounds::awaitMore);
      int rounds = old.end() + present.end();
      assertBalances("payer", -rounds);
      assertBalances("payee", rounds);
    }
    assertThat(moot("keyspace describe bank").out()).contains("former numbers of partitions: 1, 4");
    moot("verify bank");
  }

  private void splitWhileANodeIsDown() {
    moot("kill n3");
    Poll.until("the catalog has a leader", () -> Http.get(ground.port(1), "/v1/keyspaces").ok());
    moot("keyspace alter bank --partitions 2 --no-wait");
    Poll.untilAsserted(
        () -> assertThat(moot("status").out()).contains("splitting bank into 2 partitions"));
    Poll.untilAsserted(
        () -> assertThat(moot("keyspace describe bank").out()).contains("waiting for node-3"));
    moot("keyspace alter bank --partitions 1");
    assertThat(moot("keyspace describe bank").out()).contains("A request has cancelled the split");
    CompletableFuture<Said> split =
        CompletableFuture.supplyAsync(() -> moot("keyspace alter bank --partitions 4" + TIMEOUT));
    moot("restart n3" + TIMEOUT);
    assertThat(split.join().out()).contains("4 partitions");
  }

  private void splitAndKillALeaderInTheSwitch() {
    String leader =
        moot("keyspace describe bank --json").json().at("/groups/0/leader").asText("node-1");
    moot("keyspace alter bank --partitions 8 --no-wait");
    Poll.until(
        "the end of the fill",
        () -> !Http.get(ground.port(1), "/v1/keyspaces").text().contains("filling"));
    moot("kill " + leader);
    moot("restart " + leader + TIMEOUT);
    Poll.until(
        "the end of the split", () -> !moot("keyspace describe bank --json").json().has("split"));
    assertThat(moot("keyspace describe bank").out()).contains("8 partitions");
  }

  private void assertBalances(String prefix, int balance) {
    HttpAnswer found =
        Http.get(ground.port(1), "/v1/keyspaces/bank/keys?timeout=30000&prefix=" + prefix);
    assertThat(found.json().findValuesAsText("value"))
        .as(found.text())
        .hasSize(Teller.ACCOUNTS)
        .containsOnly(Integer.toString(balance));
  }

  private Said moot(String line) {
    Said said = ground.moot(line.split(" ", -1));
    assertThat(said.code()).as("%s", said).isZero();
    return said;
  }
}
