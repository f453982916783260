package folkmoot.pekko;

import static folkmoot.pekko.Fixture.all;
import static folkmoot.pekko.Fixture.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import folkmoot.client.Change;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Range;
import folkmoot.client.Versioned;
import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("long")
class GenericSourcesTest {
  record User(String city) {}

  private static final TypeReference<List<User>> USERS = new TypeReference<>() {};
  private static final ActorSystem system = Fixture.application("unused", "");

  @AfterAll
  static void stop() {
    Fixture.stop(system);
  }

  @Test
  void scansAndWatchesKeepTheTypeOfElements() {
    KeyspaceClient keys = Fixture.NODE.client().keyspace("default");
    List<User> team = List.of(new User("Oslo"));
    String begun = all(FolkmootSources.watch(keys, "teams/", USERS).take(1), system).get(0).id();
    Versioned<List<User>> stored =
        new Versioned<>("teams/a", team, within(keys.put("teams/a", team)));

    assertThat(all(FolkmootSources.scan(keys, "teams/", USERS), system)).containsExactly(stored);
    assertThat(all(FolkmootSources.scan(keys, Range.prefix("teams/"), USERS), system))
        .containsExactly(stored);
    assertThat(
            all(
                FolkmootSources.watch(keys, "teams/", USERS, begun)
                    .filter(change -> change.kind() == Change.Kind.PUT)
                    .map(Change::value)
                    .take(1),
                system))
        .containsExactly(team);
  }
}
