package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RangeDeletion;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.verify.GroupVerification;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.Partitioning;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.engine.raft.RaftStrategy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Writes, scans and deletes ranges in a keyspace that is partitioned by tag, and has its copies
 * compared meanwhile. Each user has a tag of its own, and so knows what its keys must be.
 */
final class RangeJudge {
  static final String KEYSPACE = "tagged";
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final RequestOptions OPTIONS = RequestOptions.of(TIMEOUT);
  private static final int KEYS = 8;

  private final ServicesWorld world;
  private int tags;
  private long verifications;

  RangeJudge(ServicesWorld world) {
    this.world = world;
  }

  /** Creates the keyspace, and then starts the users. */
  void begin(int partitions) {
    if (world.catalogs().latest().find(KEYSPACE).isPresent()) {
      for (int user = 0; user < 3; user++) new User().next();
      verifyLater();
      return;
    }
    KeyspaceSettings settings =
        new KeyspaceSettings(
                RaftStrategy.RAFT.strategy(), KeyspaceSettings.USUAL, partitions, new TreeSet<>())
            .withOptions(new TreeMap<>(Map.of(Partitioning.OPTION, "tag")));
    world.tellCatalog(
        new CatalogRequest.Create(KEYSPACE, settings, TIMEOUT, world.system().nobody()));
    world.within(300, () -> begin(partitions));
  }

  private Optional<StoreClient> anyStore() {
    return world
        .anyNode()
        .map(node -> node.actors.client)
        .filter(store -> store.keyspaces().find(KEYSPACE).isPresent());
  }

  private void verifyLater() {
    if (world.isHealed()) return;
    world.within(600, this::verifyLater);
    anyStore().ifPresent(this::verify);
  }

  private void verify(StoreClient store) {
    Keyspace keyspace = store.keyspaces().find(KEYSPACE).orElseThrow();
    Keyspace.Group group = keyspace.groups().get(world.chance().nextInt(keyspace.groups().size()));
    world
        .system()
        .spawn(
            GroupVerification.create(
                store,
                world.around().time()::nowNanos,
                new GroupVerification.Request(keyspace, group, ++verifications, false, OPTIONS),
                result -> {
                  if (!(result instanceof GroupVerification.Compared compared)) return;
                  world
                      .log()
                      .check(
                          !compared.copies().differ(),
                          "verification: sound copies differ: %s",
                          compared.copies());
                  if (compared.copies().areEqual()) world.count("copies_equal");
                }),
            "verification-" + verifications);
  }

  /** Does one operation after the other. */
  private final class User {
    private String tag = "{" + ++tags + "}";
    private final NavigableMap<String, String> keys = new TreeMap<>();
    private long operations;

    void next() {
      long operation = ++operations;
      if (world.isHealed()) return;
      world.within(60, () -> act(operation));
    }

    private void act(long operation) {
      StoreClient store = anyStore().orElse(null);
      if (store == null) {
        next();
        return;
      }
      // The node may die.
      world.after(TIMEOUT.multipliedBy(3), () -> end(operation, this::giveUpTag));
      Keyspace keyspace = store.keyspaces().find(KEYSPACE).orElseThrow();
      int first = world.chance().nextInt(KEYS);
      ScanRange.Bounds bounds =
          new ScanRange.Bounds(
              tag + first,
              Optional.of(tag + (first + 1 + world.chance().nextInt(KEYS - first))),
              world.chance().nextBoolean(),
              ScanRange.Content.VALUES);
      switch (world.chance().nextInt(4)) {
        case 0 -> write(operation, store, keyspace);
        case 1 -> delete(operation, store, keyspace, bounds);
        default -> scan(operation, store, keyspace, bounds);
      }
    }

    private void end(long operation, Runnable step) {
      if (operation != operations) return;
      step.run();
      next();
    }

    /** A write of unknown outcome may be applied at any later time. */
    private void giveUpTag() {
      tag = "{" + ++tags + "}";
      keys.clear();
    }

    private void write(long operation, StoreClient store, Keyspace keyspace) {
      SortedMap<String, byte[]> updates = new TreeMap<>();
      for (int i = 0; i < KEYS; i++)
        updates.put(tag + world.chance().nextInt(KEYS), Long.toString(operation).getBytes(UTF_8));
      store.execute(
          keyspace,
          new Operation.PutAll(updates, new WriteConcern.Majority()),
          OPTIONS,
          answer ->
              end(
                  operation,
                  () -> {
                    ClientReply reply = answer.clientReply().orElse(null);
                    world.log().check(!(reply instanceof ClientReply.Refused), "tags: %s", reply);
                    if (reply instanceof ClientReply.Written) {
                      world.countWrite();
                      updates.keySet().forEach(key -> keys.put(key, Long.toString(operation)));
                    } else giveUpTag();
                  }));
    }

    private NavigableMap<String, String> within(ScanRange.Bounds bounds) {
      return keys.subMap(bounds.from(), true, bounds.to().orElseThrow(), false);
    }

    private void delete(
        long operation, StoreClient store, Keyspace keyspace, ScanRange.Bounds bounds) {
      new RangeDeletion(
              store,
              new WriteConcern.Majority(),
              OPTIONS,
              result ->
                  end(
                      operation,
                      () -> {
                        if (result.failure().isPresent()) {
                          giveUpTag();
                          return;
                        }
                        world
                            .log()
                            .check(
                                result.deleted() == within(bounds).size(),
                                "range: %s of %s are deleted",
                                result.deleted(),
                                within(bounds));
                        if (result.deleted() > 0) world.count("range_deleted");
                        within(bounds).clear();
                      }))
          .start(keyspace, tag, bounds);
    }

    private void scan(
        long operation, StoreClient store, Keyspace keyspace, ScanRange.Bounds bounds) {
      // Without the tag as a prefix, all partitions are asked.
      ScanRange range =
          new ScanRange(world.chance().nextBoolean() ? tag : "", Optional.empty(), KEYS, 1 << 16)
              .within(bounds);
      store.execute(
          keyspace,
          new Operation.Scan(range, ReadLevel.STRONG),
          OPTIONS,
          answer ->
              end(
                  operation,
                  () -> {
                    if (answer instanceof Answer.Merged merged) judge(merged.items(), bounds);
                    else if (answer.clientReply().orElse(null) instanceof ClientReply.Page page)
                      judge(page.items(), bounds);
                  }));
    }

    private void judge(List<ScanRange.Item> items, ScanRange.Bounds bounds) {
      List<Map.Entry<String, String>> seen =
          items.stream()
              .map(item -> Map.entry(item.key(), new String(item.value(), UTF_8)))
              .toList();
      NavigableMap<String, String> expected =
          bounds.reverse() ? within(bounds).descendingMap() : within(bounds);
      world
          .log()
          .check(
              seen.equals(new ArrayList<>(expected.entrySet())),
              "range: a scan shows %s instead of %s",
              seen,
              expected);
      if (seen.size() > 1) world.count("range_scanned");
    }
  }
}
