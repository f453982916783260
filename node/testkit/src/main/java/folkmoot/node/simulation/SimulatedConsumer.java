package folkmoot.node.simulation;

import folkmoot.client.transport.FeedPace;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityType;
import folkmoot.gateway.client.EntityFeed;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Reads a feed as the Java client does, but needs no lock. */
final class SimulatedConsumer {
  private record Read(EntityFeed.Page page, EntityFeed.Token token, int partitions) {}

  /** When all partitions had it; the greatest number until then. */
  long createdNanos = Long.MAX_VALUE;

  /** Counts how often it has read all partitions to their ends. */
  long rounds;

  boolean isClosed;

  private int partition;
  private boolean hasFailed;
  private final EntityNodes nodes;
  private final EntityType<?, ?, ?> type;
  private final String name;
  private final int limit;
  private final Map<Integer, FeedPace> paces = new HashMap<>();
  private final Consumer<List<EntityEvent>> handler;

  SimulatedConsumer(
      EntityNodes nodes,
      EntityType<?, ?, ?> type,
      String name,
      int limit,
      Consumer<List<EntityEvent>> handler) {
    this.nodes = nodes;
    this.type = type;
    this.name = name;
    this.limit = limit;
    this.handler = handler;
    read();
  }

  private void read() {
    if (createdNanos == Long.MAX_VALUE)
      this.<Long>ask(
          (feed, told) -> feed.create(name, () -> told.accept(nodes.world.time().nowNanos())),
          nanos -> {
            createdNanos = nanos;
            read();
          });
    else
      this.<Read>ask(
          (feed, told) -> {
            int all = feed.keyspace().groups().size();
            feed.read(
                name,
                partition % all,
                pace().positions(),
                (page, token) -> told.accept(new Read(page, token, all)));
          },
          this::onRead);
  }

  private void onRead(Read read) {
    try {
      if (!read.page().events().isEmpty()) handler.accept(nodes.operator.events(type, read.page()));
    } catch (RuntimeException failed) {
      nodes.world.findings().note("the consumer %s fails: %s", name, failed);
      pace().onFailure(read.page().events().size());
      // The other partitions go on, but a round with a failure does not count.
      hasFailed = true;
      nextPartition(read);
      return;
    }
    pace().onSuccess();
    if (read.token().advances())
      this.<Boolean>ask((feed, told) -> feed.advance(read.token(), told), isStored -> goOn(read));
    else goOn(read);
  }

  private void goOn(Read read) {
    if (read.page().more()) read();
    else nextPartition(read);
  }

  private FeedPace pace() {
    return paces.computeIfAbsent(
        partition, first -> new FeedPace(limit, Duration.ZERO, Duration.ZERO));
  }

  private void nextPartition(Read read) {
    if (++partition < read.partitions()) read();
    else {
      if (!hasFailed) rounds++;
      hasFailed = false;
      partition = 0;
      later();
    }
  }

  private void later() {
    nodes.world.after(1000, this::read);
  }

  private <T> void ask(BiConsumer<EntityFeed, Consumer<T>> call, Consumer<T> then) {
    if (isClosed) return;
    Runnable again = () -> nodes.world.after(100, this::read);
    nodes.operator.feed(
        type.name(), call, told -> told.filter(any -> !isClosed).ifPresentOrElse(then, again));
  }
}
