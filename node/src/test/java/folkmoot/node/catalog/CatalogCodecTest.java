package folkmoot.node.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.protocol.Invariants.InvariantBroken;
import folkmoot.protocol.Release;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.KeyspaceRule;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.raft.Voter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class CatalogCodecTest {
  private static final SortedSet<NodeLocation> SITES = new TreeSet<>();

  static {
    for (int number = 1; number <= 4; number++) {
      SITES.add(new NodeLocation(new Voter("node-" + number, "disk-" + number), "eu", "a"));
    }
  }

  private static KeyspaceSettings settings(
      String strategy, int replicas, int partitions, String... members) {
    return new KeyspaceSettings(strategy, replicas, partitions, new TreeSet<>(List.of(members)));
  }

  private static Catalog with(Catalog catalog, String name, KeyspaceSettings settings) {
    return catalog.with(name, settings, KeyspaceRule.placeOnRing(name, settings, SITES));
  }

  private static Catalog again(Catalog catalog) {
    return CatalogCodec.decode(CatalogCodec.encode(catalog));
  }

  @Test
  void aCatalogComesBackAsItWas() {
    assertThat(again(Catalog.EMPTY)).isEqualTo(Catalog.EMPTY);
    Catalog catalog = with(Catalog.EMPTY, "default", settings("raft", 4, 1));
    catalog = with(catalog, "gone", settings("raft", 1, 1));
    catalog = with(catalog, "orders", settings("raft", 3, 16));
    catalog = with(catalog, "alone", settings("single", 1, 2, "node-2", "node-3"));
    catalog = with(catalog, "fast", settings("primary_replica", 3, 2).withConcern("1"));
    catalog = with(catalog, "stock", settings("crdt", 4, 1));
    catalog =
        catalog
            .without("gone")
            .onDisk(new Voter("node-2", "another"))
            .onDisk(new Voter("größe", "disk"))
            .withKey(new Voter("node-1", "disk-1"), "aa")
            .withKey(new Voter("größe", "disk"), "bb");
    assertThat(again(catalog)).isEqualTo(catalog);
    assertThat(again(catalog).created()).isEqualTo(6);
    assertThat(again(catalog).group("orders.3.15")).isPresent();
    assertThat(again(catalog).find("fast").orElseThrow().settings().concern()).contains("1");
    assertThat(again(catalog).find("orders").orElseThrow().settings().concern()).isEmpty();
  }

  @Test
  void aCatalogOfBeforeThereWereDisksHasNone() {
    String before = "{\"format\":1,\"created\":3,\"keyspaces\":[]}";
    assertThat(CatalogCodec.decode(before.getBytes(StandardCharsets.UTF_8)))
        .isEqualTo(
            new Catalog(
                3, Optional.empty(), DiskAssignments.NONE, 1, new TreeMap<>(), new TreeMap<>()));
  }

  /** All the groups that there may be fit in a value. */
  @Test
  void theLargestCatalogIsAValue() {
    Catalog catalog = Catalog.EMPTY;
    for (int number = 0; number < 8; number++) {
      catalog = with(catalog, "k".repeat(60) + number, settings("raft", 4, 256));
    }
    assertThat(catalog.check(settings("raft", 1, 1))).isPresent();
    assertThat(CatalogCodec.encode(catalog).length).isLessThan(1 << 20);
    assertThat(again(catalog)).isEqualTo(catalog);
  }

  /** As a later release may write it: what this one does not know is kept, the rest is served. */
  @Test
  void whatALaterReleaseHasAddedIsKept() throws IOException {
    String later =
        """
        {"format":1,"created":7,"level":6,"added":{"a":[1]},"disks":{"decisions":1,"byNode":{},"more":2},
         "keyspaces":[
          {"name":"ledger","number":7,"strategy":"LATER","replicas":1,"members":[],"since":3,
           "options":{"f":"1"},"placement":[[["node-1","disk-1"]]]},
          {"name":"orders","number":5,"strategy":"RAFT","replicas":1,"members":[],
           "placement":[[["node-1","disk-1"]]]}]}\
        """;
    byte[] before = later.getBytes(StandardCharsets.UTF_8);
    Catalog read = CatalogCodec.decode(before);
    assertThat(read.find("ledger").orElseThrow().settings().strategy()).isEqualTo("later");
    assertThat(read.isDropped("ledger.7.0")).isFalse();

    Catalog next = with(read.without("orders"), "stock", settings("crdt", 4, 1));
    byte[] written = CatalogCodec.encode(next, before);
    assertThat(CatalogCodec.decode(written)).isEqualTo(next);
    JsonNode tree = new ObjectMapper().readTree(written);
    assertThat(tree.at("/added/a/0").asInt()).isEqualTo(1);
    assertThat(tree.at("/disks/more").asInt()).isEqualTo(2);
    assertThat(tree.at("/level").asInt()).isEqualTo(6);
    assertThat(tree.at("/keyspaces/0"))
        .isEqualTo(new ObjectMapper().readTree(before).at("/keyspaces/0"));
    assertThat(tree.at("/keyspaces/1/name").asText()).isEqualTo("stock");
  }

  /** What belongs to the key of another disk is not kept. */
  @Test
  void whatALaterReleaseHasAddedToAKeyIsKeptWithIt() throws IOException {
    byte[] before =
        """
        {"format":1,"created":0,"disks":{"decisions":0,"byNode":{}},"keys":{
          "node-1":{"diskId":"disk-1","publicKey":"aa","more":1},
          "node-2":{"diskId":"disk-2","publicKey":"bb","more":2}},
         "keyspaces":[]}\
        """
            .getBytes(StandardCharsets.UTF_8);
    Voter moved = new Voter("node-2", "another");
    Catalog next = CatalogCodec.decode(before).onDisk(moved).withKey(moved, "cc");
    JsonNode keys = new ObjectMapper().readTree(CatalogCodec.encode(next, before)).get("keys");
    assertThat(keys.get("node-1").toString())
        .isEqualTo("{\"diskId\":\"disk-1\",\"publicKey\":\"aa\",\"more\":1}");
    assertThat(keys.get("node-2").toString())
        .isEqualTo("{\"diskId\":\"another\",\"publicKey\":\"cc\"}");
  }

  @Test
  void aLaterFormatIsNotGuessedAt() {
    byte[] later = "{\"format\":3,\"created\":0,\"keyspaces\":[]}".getBytes(StandardCharsets.UTF_8);
    assertThatThrownBy(() -> CatalogCodec.decode(later))
        .isInstanceOf(InvariantBroken.class)
        .hasMessageContaining("format 3");
  }

  @Test
  void aCatalogOfALaterLevelNamesTheReleaseToUse() {
    Catalog known = Catalog.EMPTY.atLevel(Release.LEVEL);
    assertThat(CatalogCodec.decode(CatalogCodec.encode(known))).isEqualTo(known);
    byte[] later = "{\"format\":9,\"level\":99}".getBytes(UTF_8);
    assertThatThrownBy(() -> CatalogCodec.decode(later))
        .isInstanceOf(ReleaseTooOldException.class)
        .hasMessageContainingAll("level 99", "moot status");
  }
}
