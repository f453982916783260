package folkmoot.embedded;

import static folkmoot.embedded.Nodes.failure;
import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import folkmoot.client.Change;
import folkmoot.client.Consistency;
import folkmoot.client.EventStream;
import folkmoot.client.FolkmootClient;
import folkmoot.client.FolkmootException;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Range;
import folkmoot.client.Txn;
import folkmoot.client.TxnResult;
import folkmoot.client.Versioned;
import folkmoot.client.WriteOptions;
import folkmoot.node.Poll;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads by {@link TypeReference} with both clients of one node. Each has keys of its own. */
@Tag("slow")
@Tag("long")
class GenericValuesTest {
  record User(String city) {}

  private static final List<User> TEAM = List.of(new User("Oslo"), new User("Bergen"));
  private static final TypeReference<List<User>> USERS = new TypeReference<>() {};

  private static EmbeddedNode node;
  private static FolkmootClient remote;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = Nodes.ready(folder, "");
    remote = FolkmootClient.builder(Nodes.url(node.httpPort())).timeout(Poll.PATIENCE).build();
    within(node.client().createKeyspace("crdt", Map.of("strategy", "crdt")));
    within(node.client().createKeyspace("quorum", Map.of("strategy", "multi_master")));
    within(node.client().createKeyspace("streams", Map.of("content", "streams")));
  }

  @AfterAll
  static void stop() {
    remote.close();
    node.close();
  }

  private static KeyspaceClient keyspace(String client, String name) {
    return (client.equals("remote") ? remote : node.client()).keyspace(name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"embedded", "remote"})
  void getsScansAndTransactionsKeepTheTypeOfElements(String client) {
    KeyspaceClient keys = keyspace(client, "default");
    String key = "read/" + client;
    Versioned<List<User>> stored = new Versioned<>(key, TEAM, within(keys.put(key, TEAM)));

    assertThat(within(keys.get(key, USERS))).contains(stored);
    assertThat(within(keys.get(key, USERS, Consistency.EVENTUAL))).contains(stored);
    assertThat(within(keys.get("absent", USERS))).isEmpty();
    assertThat(Collector.all(keys.scan(key, USERS))).containsExactly(stored);
    assertThat(Collector.all(keys.scan(Range.prefix(key), USERS))).containsExactly(stored);
    TxnResult result = within(keys.transact(Txn.when().then(Txn.get(key))));
    assertThat(result.get(0, USERS)).contains(stored);
  }

  @ParameterizedTest
  @ValueSource(strings = {"embedded", "remote"})
  void watchesKeepTheTypeOfElements(String client) throws InterruptedException {
    KeyspaceClient keys = keyspace(client, "default");
    String key = "watched/" + client;
    try (Collector<Change<List<User>>> watch = new Collector<>(keys.watch(key, USERS))) {
      String begun = watch.next(any -> true).id();
      within(keys.put(key, TEAM));
      assertThat(watch.next(change -> change.value() != null).value()).isEqualTo(TEAM);
      try (Collector<Change<List<User>>> later = new Collector<>(keys.watch(key, USERS, begun))) {
        assertThat(later.next(change -> change.value() != null).value()).isEqualTo(TEAM);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"embedded", "remote"})
  void siblingsAndKeysAtStreamsKeepTheTypeOfElements(String client) {
    KeyspaceClient keys = keyspace(client, "quorum");
    within(keys.put(client, TEAM, WriteOptions.context("")));
    assertThat(within(keys.siblings(client, USERS)).values()).containsExactly(TEAM);
    assertThat(within(keys.siblings(client, USERS, Consistency.ALL)).values())
        .containsExactly(TEAM);

    EventStream stream = keyspace(client, "streams").stream(client);
    within(stream.put("team", TEAM, WriteOptions.NONE));
    assertThat(within(stream.get("team", USERS)).map(Versioned::value)).contains(TEAM);
  }

  @ParameterizedTest
  @ValueSource(strings = {"embedded", "remote"})
  void crdtValuesKeepTheTypeOfElements(String client) {
    KeyspaceClient keys = keyspace(client, "crdt");
    within(keys.set("set/" + client, USERS).add(TEAM));
    within(keys.growOnlySet("all/" + client, USERS).add(TEAM));
    within(keys.map("map/" + client, USERS).put("team", TEAM));
    within(keys.register("one/" + client, USERS).set(TEAM));
    within(keys.multiRegister("many/" + client, USERS).set(TEAM));

    assertThat(within(keys.set("set/" + client, USERS).get())).containsExactly(TEAM);
    assertThat(within(keys.growOnlySet("all/" + client, USERS).get())).containsExactly(TEAM);
    assertThat(within(keys.map("map/" + client, USERS).get())).isEqualTo(Map.of("team", TEAM));
    assertThat(within(keys.register("one/" + client, USERS).get())).isEqualTo(Optional.of(TEAM));
    assertThat(within(keys.multiRegister("many/" + client, USERS).get())).containsExactly(TEAM);
  }

  @ParameterizedTest
  @ValueSource(strings = {"embedded", "remote"})
  void aValueThatDoesNotFitFailsAsWithAClass(String client) {
    KeyspaceClient keys = keyspace(client, "default");
    String key = "unfit/" + client;
    within(keys.put(key, List.of(Map.of("town", "Oslo"))));

    assertThat(
            List.of(
                failure(keys.get(key, USERS)),
                failure(new Collector<>(keys.scan(key, USERS)).ended())))
        .allSatisfy(failed ->
            assertThat(failed)
                .hasMessageContaining("java.util.List<" + User.class.getName() + ">")
                .hasMessageContaining("town")
                .returns("invalid_value", FolkmootException::code));
    assertThat(failure(keys.get(key, new TypeReference<User>() {})))
        .hasMessage(failure(keys.get(key, User.class)).getMessage());
  }
}
