package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Publishers;
import folkmoot.client.Range;
import folkmoot.client.SortKey;
import folkmoot.client.Versioned;
import folkmoot.client.VersionedPage;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.node.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("long")
class SortedPagesTest {
  record Show(String city, Instant starts) {}

  private static final Instant NOW = Instant.parse("2027-01-05T10:00:00Z");

  private static final EntityType<Show, Show, Void> TYPE =
      EntityType.of(
              "show",
              Show.class,
              Show.class,
              Void.class,
              new Show("", NOW),
              (context, old, show) -> Effect.<Show, Void>persist(show, null))
          .sortedIndex("by-date", show -> SortKey.of(show.city(), show.starts()))
          .sortedIndex("by-city", Show::city)
          .index("plain", Show::city);

  private static EmbeddedNode node;
  private static FolkmootClient remote;
  private static KeyspaceClient theater;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = Nodes.builder(folder, "").entities(TYPE).start();
    within(node.ready());
    remote = FolkmootClient.builder(Nodes.url(node.httpPort())).timeout(PATIENCE).build();
    theater = create(remote, "theater");
    for (int day = 0; day < 50; day++) put(theater, "oslo-" + (99 - day), "Oslo", day - 5);
    List<String> cities =
        List.of("Oslofjord", "Oslo S", "a", "ab", "a|b", "\uffff", "\ud83d\ude00");
    for (int at = 0; at < cities.size(); at++) put(theater, "other-" + at, cities.get(at), 0);
  }

  @AfterAll
  static void stop() {
    remote.close();
    node.close();
  }

  private static KeyspaceClient create(FolkmootClient client, String name) {
    within(client.createKeyspace(name, Map.of("content", "entities", "partitions", 2)));
    return client.keyspace(name);
  }

  private static void put(KeyspaceClient into, String id, String city, int day) {
    within(into.entity(TYPE, id).ask(new Show(city, NOW.plus(Duration.ofDays(day)))));
  }

  private static <T> List<List<String>> pages(
      Function<String, CompletableFuture<VersionedPage<T>>> read) {
    List<List<String>> pages = new ArrayList<>();
    String cursor = null;
    do {
      VersionedPage<T> page = within(read.apply(cursor));
      pages.add(page.items().stream().map(Versioned::key).toList());
      cursor = page.cursor().orElse(null);
    } while (cursor != null);
    return pages;
  }

  private static List<String> ofOslo(int firstDay, int days, int step) {
    return IntStream.range(0, days)
        .mapToObj(day -> "oslo-" + (94 - firstDay - step * day))
        .toList();
  }

  @Test
  void theNextShowsOfACityComeInPages() {
    Range oslo = Range.prefix(SortKey.of("Oslo")).startingAt(SortKey.of("Oslo", NOW));
    assertThat(pages(cursor -> theater.findPage(TYPE, "by-date", oslo, 20, cursor)))
        .containsExactly(ofOslo(0, 20, 1), ofOslo(20, 20, 1), ofOslo(40, 5, 1));
    Range tenDays = oslo.endingBefore(SortKey.of("Oslo", NOW.plus(Duration.ofDays(10)))).reverse();
    assertThat(pages(cursor -> theater.findPage(TYPE, "by-date", tenDays, 5, cursor)))
        .containsExactly(ofOslo(9, 5, -1), ofOslo(4, 5, -1));
  }

  @Test
  void entriesSortByTheCodePointsOfTheirValuesAndThenById() {
    List<String> all =
        pages(cursor -> theater.findPage(TYPE, "by-city", Range.prefix(""), 7, cursor)).stream()
            .flatMap(List::stream)
            .toList();
    assertThat(all.subList(0, 50)).isEqualTo(ofOslo(44, 50, -1));
    assertThat(all.subList(50, all.size()))
        .containsExactly(
            "other-1", "other-0", "other-2", "other-3", "other-4", "other-5", "other-6");
    assertThat(within(Publishers.list(theater.find(TYPE, "by-city", "a"))))
        .map(Versioned::key)
        .containsExactly("other-2");
  }

  @Test
  void aRangeThatWasNarrowedToNothingIsEmpty() {
    Range over = Range.between("other-1", "other-3").startingAt("other-5");
    for (Range range : List.of(over, over.reverse())) {
      assertThat(within(theater.entitiesPage(TYPE, range, 2, null)).items()).isEmpty();
      assertThat(within(theater.findPage(TYPE, "by-date", range, 2, null)).items()).isEmpty();
    }
  }

  @Test
  void idsAndKeysComeInPagesToo() {
    Range some = Range.prefix("other-").startingAt("other-2").endingBefore("other-5");
    assertThat(pages(cursor -> theater.entitiesPage(TYPE, some.reverse(), 2, cursor)))
        .containsExactly(List.of("other-4", "other-3"), List.of("other-2"));

    within(remote.createKeyspace("keys", Map.of("partitions", 2)));
    KeyspaceClient keys = remote.keyspace("keys");
    // A node answers with at most 1 MiB.
    for (int at = 0; at < 7; at++) within(keys.put("other-" + at, "x".repeat(200_000)));
    assertThat(within(keys.scanPage(Range.prefix(""), String.class, 6, null)).items()).hasSize(6);
    assertThat(pages(cursor -> keys.scanPage(some.reverse(), String.class, 2, cursor)))
        .containsExactly(List.of("other-4", "other-3"), List.of("other-2"));
    String ascending = within(keys.scanPage(some, String.class, 1, null)).cursor().orElseThrow();
    assertThat(Nodes.failure(keys.scanPage(some.reverse(), String.class, 1, ascending)))
        .hasMessageContaining("other direction");
    assertThat(within(keys.deleteAll(some))).isEqualTo(3);
  }

  @Test
  void aCursorSurvivesASplit() {
    KeyspaceClient growing = create(node.client(), "growing");
    for (int day = 0; day < 12; day++) put(growing, "s" + day, "Oslo", day);
    VersionedPage<Show> first =
        within(growing.findPage(TYPE, "by-date", Range.prefix(""), 5, null));
    within(remote.call("PATCH", "/v1/keyspaces/growing", "{\"partitions\":4}"));
    within(remote.call("PUT", "/v1/keyspaces/growing/feeds/show/any", ""));
    Poll.until(
        "the split ends",
        () ->
            Nodes.send(node, "GET", "/v1/keyspaces/growing/feeds/show/any?partition=3", "")
                    .statusCode()
                == 200);
    assertThat(
            within(
                    growing.findPage(
                        TYPE, "by-date", Range.prefix(""), 50, first.cursor().orElseThrow()))
                .items())
        .map(Versioned::key)
        .containsExactly("s5", "s6", "s7", "s8", "s9", "s10", "s11");
  }

  @Test
  void badInputIsNamed() {
    Range all = Range.prefix("");
    String cursor = within(theater.findPage(TYPE, "by-date", all, 1, null)).cursor().orElseThrow();
    assertThat(Nodes.failure(theater.findPage(TYPE, "by-city", all, 1, cursor)))
        .hasMessageContainingAll("cursor", "by-date", "by-city");
    assertThat(Nodes.failure(theater.findPage(TYPE, "by-date", all.reverse(), 1, cursor)))
        .hasMessageContainingAll("ascending", "descending");
    assertThat(Nodes.failure(theater.entitiesPage(TYPE, all, 1, cursor)))
        .hasMessageContainingAll("by-date", "ids");
    assertThat(Nodes.failure(theater.findPage(TYPE, "by-date", all, 1, "?")).code())
        .isEqualTo("invalid_cursor");
    for (int limit : new int[] {-1, 0, 1001})
      assertThat(Nodes.failure(theater.findPage(TYPE, "by-date", all, limit, null)))
          .hasMessageContaining("limit must be from 1 to 1000");
    assertThat(Nodes.failure(theater.findPage(TYPE, "plain", all, 1, null)))
        .hasMessageContaining("sortedIndex");
    assertThat(Nodes.failure(theater.findPage(TYPE, "none", all, 1, null)))
        .hasMessageContainingAll("none", "by-date")
        .hasMessageNotContaining("<");
    assertThat(Nodes.failure(theater.findPage(TYPE, "by-city", Range.from("a\n"), 1, null)))
        .hasMessageContaining("control characters");
    assertThat(Nodes.failure(theater.entity(TYPE, "bad").ask(new Show("a\1", NOW))))
        .hasMessageContainingAll("by-city", "SortKey");
    assertThat(Nodes.failure(theater.entity(TYPE, "bad").ask(new Show(null, NOW))))
        .hasMessageContainingAll("by-date", "null");
    assertThat(Nodes.failure(theater.entity(TYPE, "bad").ask(new Show("x".repeat(120), NOW))))
        .hasMessageContainingAll("by-date", "128");
  }
}
