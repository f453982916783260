package folkmoot.node.simulation;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.EntityQuery;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.NodeActors;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.entity.OfferedCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Lists and finds entities at simulated nodes as the Java client does: page by page, at any node,
 * again and again.
 */
final class EntityQueries {
  private static final Duration ATTEMPT = Duration.ofSeconds(2);

  private final EntityNodes nodes;
  private final Random chance;
  private final int pageSize;
  private final Duration patience;

  /** The oldest code of a host at the latest find. */
  Optional<OfferedCode> hostCode = Optional.empty();

  /** Creates one that repeats each page until its patience is over. */
  EntityQueries(EntityNodes nodes, int pageSize, Duration patience) {
    this.nodes = nodes;
    this.chance = nodes.world.lots().of("entity queries", 0);
    this.pageSize = pageSize;
    this.patience = patience;
  }

  /** Its result is a page with all entities, or else the last failure. */
  void list(String type, String idPrefix, Consumer<EntityQuery.Result> then) {
    new Pages(type, (query, result) -> query.list(idPrefix, ReadLevel.STRONG, result), then).next();
  }

  void find(String type, String index, String value, Consumer<EntityQuery.Result> then) {
    new Pages(
            type,
            (query, result) -> {
              Collection<OfferedCode> offered =
                  nodes.offeredCode().getOrDefault(type, new TreeMap<>()).values();
              hostCode = query.oldestHostCode(offered);
              query.find(nodes.indexRule(), offered, index, value, result);
            },
            then)
        .next();
  }

  private final class Pages {
    private final String type;
    private final BiConsumer<EntityQuery, Consumer<EntityQuery.Result>> page;
    private final Consumer<EntityQuery.Result> then;
    private final List<EntityQuery.Entity> found = new ArrayList<>();
    private Optional<String> afterId = Optional.empty();
    private long beganNanos = nodes.world.time().nowNanos();
    private int number;

    Pages(
        String type,
        BiConsumer<EntityQuery, Consumer<EntityQuery.Result>> page,
        Consumer<EntityQuery.Result> then) {
      this.type = type;
      this.page = page;
      this.then = then;
    }

    void next() {
      int attempt = number;
      Optional<NodeActors> node =
          nodes
              .cluster
              .node(chance.nextInt(nodes.cluster.members().size()))
              .map(running -> running.actors);
      Optional<Keyspace> keyspace =
          node.flatMap(actors -> actors.keyspaces.find(EntityNodes.KEYSPACE));
      nodes.world.after(
          keyspace.isEmpty() ? 1 : 3 * (int) ATTEMPT.toMillis(),
          () -> onResult(attempt, new EntityQuery.Failed(new Answer.Timeout())));
      if (keyspace.isPresent())
        page.accept(
            new EntityQuery(
                node.get().client,
                keyspace.get(),
                type,
                afterId,
                nextPageSize(),
                1 << 20,
                RequestOptions.of(ATTEMPT)),
            result -> nodes.world.after(1, () -> onResult(attempt, result)));
    }

    /** A long load makes many entities, and tiny pages of them all would take most of a run. */
    private int nextPageSize() {
      return Math.max(pageSize, Math.min(found.size() / 3, 100));
    }

    private void onResult(int attempt, EntityQuery.Result result) {
      if (attempt != number) return;
      number++;
      long now = nodes.world.time().nowNanos();
      if (result instanceof EntityQuery.Page told) {
        found.addAll(told.entities());
        afterId = told.lastId();
        beganNanos = now;
        if (afterId.isPresent()) next();
        else then.accept(new EntityQuery.Page(found, afterId, told.scan()));
      } else if (now - beganNanos < patience.toNanos()) {
        nodes.world.after(20 + chance.nextInt(200), this::next);
      } else {
        then.accept(result);
      }
    }
  }
}
