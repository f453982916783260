package folkmoot.node.simulation;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.EntityQuery;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.gateway.routes.entities.EntityListing;
import folkmoot.node.NodeActors;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.entity.OfferedCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Lists and finds entities at simulated nodes as the Java client does: page by page, at any node,
 * again and again.
 */
final class EntityQueries {
  private static final Duration ATTEMPT = Duration.ofSeconds(2);

  /**
   * A page of an index takes five strong reads in each partition, and each of them up to 50 steps.
   * The finder does not wait for its answers, so its pages grow with the entities: 140 in a second
   * on eight partitions are nearly 300,000 steps. They are no {@linkplain LivelockInvariant storm}.
   */
  private static final int STEPS_OF_A_PAGE_IN_A_PARTITION = 250;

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

  /** Reads all entities that these parameters of the HTTP API select. */
  void read(String type, Map<String, String> parameters, Consumer<EntityQuery.Result> then) {
    read(type, parameters, Integer.MAX_VALUE, then);
  }

  /** Its result is one page with up to so many entities, or else the last failure. */
  void read(
      String type, Map<String, String> parameters, int limit, Consumer<EntityQuery.Result> then) {
    try {
      new Pages(EntityListing.of(type, new ServiceQuery(parameters)), limit, then).next();
    } catch (BadRequest bad) {
      then.accept(refusal(bad.code(), bad.getMessage()));
    }
  }

  static EntityQuery.Result refusal(String code, String reason) {
    return new EntityQuery.Failed(new Answer.Replied(new ClientReply.Refused(0, code, reason)));
  }

  private final class Pages {
    private final int limit;
    private final Consumer<EntityQuery.Result> then;
    private final List<EntityQuery.Entity> found = new ArrayList<>();
    private EntityListing listing;
    private long beganNanos = nodes.world.time().nowNanos();
    private int number;

    Pages(EntityListing listing, int limit, Consumer<EntityQuery.Result> then) {
      this.listing = listing;
      this.limit = limit;
      this.then = then;
    }

    void next() {
      int attempt = number;
      Optional<NodeActors> node =
          nodes
              .cluster
              .node(chance.nextInt(nodes.cluster.members().size()))
              .map(running -> running.actors);
      Optional<Keyspace> keyspace = node.flatMap(actors -> actors.keyspaces.find(nodes.judged));
      nodes.world.after(
          keyspace.isEmpty() ? 1 : 3 * (int) ATTEMPT.toMillis(),
          () -> onResult(attempt, new EntityQuery.Failed(new Answer.Timeout())));
      if (keyspace.isEmpty()) return;
      try {
        ask(
            node.get(),
            keyspace.get(),
            result -> nodes.world.after(1, () -> onResult(attempt, result)));
      } catch (BadRequest bad) {
        number++;
        then.accept(refusal(bad.code(), bad.getMessage()));
      }
    }

    private void ask(NodeActors node, Keyspace keyspace, Consumer<EntityQuery.Result> onResult)
        throws BadRequest {
      EntityQuery query =
          new EntityQuery(
              node.client,
              keyspace,
              listing.type(),
              listing.after(),
              nextPageSize(),
              1 << 20,
              RequestOptions.of(ATTEMPT));
      Collection<OfferedCode> offered =
          nodes.offeredCode().getOrDefault(listing.type(), new TreeMap<>()).values();
      hostCode = query.oldestHostCode(offered);
      listing.requireOrder(query.offeredIndexes(offered));
      listing.read(
          query,
          ReadLevel.STRONG,
          nodes.indexRule(),
          offered,
          result -> {
            if (result instanceof EntityQuery.Page)
              nodes
                  .world
                  .time()
                  .discount((long) STEPS_OF_A_PAGE_IN_A_PARTITION * keyspace.groups().size());
            onResult.accept(result);
          });
    }

    /** A long load makes many entities, and tiny pages of them all would take most of a run. */
    private int nextPageSize() {
      return Math.min(limit - found.size(), Math.max(pageSize, Math.min(found.size() / 3, 100)));
    }

    private void onResult(int attempt, EntityQuery.Result result) {
      if (attempt != number) return;
      number++;
      long now = nodes.world.time().nowNanos();
      if (result instanceof EntityQuery.Page told) {
        found.addAll(told.entities());
        beganNanos = now;
        if (told.last().isPresent() && found.size() < limit) {
          listing = listing.after(told.last().get());
          next();
        } else
          then.accept(listing.withCursor(new EntityQuery.Page(found, told.last(), told.scan())));
      } else if (now - beganNanos < patience.toNanos()) {
        nodes.world.after(20 + chance.nextInt(200), this::next);
      } else {
        then.accept(result);
      }
    }
  }
}
