package folkmoot.gateway.routes.monitor;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.Answer;
import folkmoot.gateway.json.RecordJson;
import folkmoot.gateway.routes.common.CrdtBody;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.Feature;
import folkmoot.protocol.monitor.CopyComparison;
import folkmoot.protocol.monitor.CopyComparison.Copy;
import folkmoot.protocol.monitor.CopyComparison.Page;
import folkmoot.protocol.monitor.Layout;
import folkmoot.protocol.monitor.Observation;
import folkmoot.protocol.once.Digest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Reads the same keys from all replicas for one run of a runbook, one page at a time, until its
 * time is over.
 */
final class CopyReader {
  private static final Duration TIME = Duration.ofSeconds(4);
  private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(1);
  private static final int SAMPLE_KEYS = 100;
  private static final int DEEP_PAGE_KEYS = 1000;
  private static final int PAGE_BYTES = 512 << 10;

  /** Copies without a log get this time to converge before they are read again. */
  private static final Executor LATER =
      CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS, Runnable::run);

  private static final Comparator<String> BYTE_ORDER =
      Comparator.comparing(key -> key.getBytes(UTF_8), Arrays::compareUnsigned);

  /** Holds the page of one replica, and whether it has more keys. */
  private record Listing(Page page, boolean more) {}

  /** Holds the comparison of one page, and its last key if there are more. */
  private record PageResult(CopyComparison comparison, Optional<String> lastKey) {}

  private final StoreCalls gateway;
  private final Observation seen;
  private final boolean isDeep;
  private final long deadlineNanos = System.nanoTime() + TIME.toNanos();

  /**
   * @param isDeep true to compare all keys, false for the first hundred of each group
   */
  CopyReader(StoreCalls gateway, Observation seen, boolean isDeep) {
    this.gateway = gateway;
    this.seen = seen;
    this.isDeep = isDeep;
  }

  CompletionStage<CopyComparison> compare(List<Keyspace> keyspaces) {
    if (keyspaces.isEmpty())
      return CompletableFuture.completedFuture(
          CopyComparison.NONE.skipping(List.of("all keyspaces (not known yet)")));
    CompletionStage<CopyComparison> all = CompletableFuture.completedFuture(CopyComparison.NONE);
    for (Keyspace keyspace : keyspaces) {
      Optional<EngineType> type =
          seen.types().of(keyspace).filter(known -> known.features().contains(Feature.SCAN));
      if (type.isEmpty()) all = all.thenApply(before -> before.skipping(List.of(keyspace.name())));
      else
        for (Keyspace.Group group : keyspace.groups())
          all = all.thenCompose(before -> compare(group, type.get(), Optional.empty(), before));
    }
    return all;
  }

  private CompletionStage<CopyComparison> compare(
      Keyspace.Group group, EngineType type, Optional<String> after, CopyComparison before) {
    if (System.nanoTime() - deadlineNanos > 0)
      return CompletableFuture.completedFuture(
          before.skipping(
              List.of("the rest of " + Keyspace.nameOf(group.id()) + " (out of time)")));
    ScanRange range = new ScanRange("", after, isDeep ? DEEP_PAGE_KEYS : SAMPLE_KEYS, PAGE_BYTES);
    return page(group, type, range)
        .thenCompose(first -> confirm(group, type, range, first))
        .thenCompose(page -> {
          CopyComparison sum = before.and(page.comparison());
          return isDeep && page.lastKey().isPresent()
              ? compare(group, type, page.lastKey(), sum)
              : CompletableFuture.completedFuture(sum);
        });
  }

  private CompletionStage<PageResult> confirm(
      Keyspace.Group group, EngineType type, ScanRange range, PageResult first) {
    CompletionStage<PageResult> done = CompletableFuture.completedFuture(first);
    if (type.hasLeaders() || first.comparison().differences().isEmpty()) return done;
    return done.thenComposeAsync(earlier -> page(group, type, range), LATER)
        .thenApply(second ->
            new PageResult(
                second.comparison().unchangedSince(first.comparison()), second.lastKey()));
  }

  private CompletionStage<PageResult> page(Keyspace.Group group, EngineType type, ScanRange range) {
    Operation scan =
        type.features().contains(Feature.CRDT_OPERATION)
            ? new Operation.ScanMerged(range)
            : new Operation.Scan(range, ReadLevel.EVENTUAL);
    SortedMap<String, CompletableFuture<Answer>> answers = new TreeMap<>();
    for (String node : seen.reachable())
      if (Layout.steadyNodes(group).contains(node))
        answers.put(
            node, gateway.readAt(group.id(), node, scan, PAGE_TIMEOUT).toCompletableFuture());
    // The answers arrive on the thread of the gateway actor, which must not spend its time on
    // hashes.
    return CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new))
        .thenApplyAsync(all -> {
          List<Listing> listings = new ArrayList<>();
          answers.forEach(
              (node, answer) -> listing(node, answer.join(), type).ifPresent(listings::add));
          return compareCommonRange(group, listings);
        });
  }

  private static PageResult compareCommonRange(Keyspace.Group group, List<Listing> listings) {
    // Copies that come or go were not asked, because they may lack keys. They count as left out.
    SortedSet<String> silent = group.nodes();
    listings.forEach(each -> silent.remove(each.page().node()));
    if (listings.isEmpty())
      return new PageResult(CopyComparison.NONE.skipping(silent), Optional.empty());
    Optional<String> lastKey =
        listings.stream()
            .filter(each -> each.more() && !each.page().copies().isEmpty())
            .map(each -> each.page().copies().lastKey())
            .min(listings.get(0).page().copies().comparator());
    List<Page> pages =
        listings.stream()
            .map(Listing::page)
            .map(page ->
                new Page(
                    page.node(),
                    page.index(),
                    new TreeMap<>(
                        lastKey
                            .map(key -> page.copies().headMap(key + '\0'))
                            .orElse(page.copies()))))
            .toList();
    return new PageResult(CopyComparison.of(group.id(), pages).skipping(silent), lastKey);
  }

  private static Optional<Listing> listing(String node, Answer answer, EngineType type) {
    ClientReply reply = answer instanceof Answer.Replied replied ? replied.reply() : null;
    if (reply instanceof ClientReply.Page page && CrdtBody.isOf(node, page.served())) {
      SortedMap<String, Copy> copies = new TreeMap<>(BYTE_ORDER);
      page.items()
          .forEach(
              item -> copies.put(item.key(), new Copy(item.version(), Digest.of(item.value()))));
      return Optional.of(
          new Listing(
              new Page(
                  node,
                  type.hasLeaders() ? OptionalLong.of(page.index()) : OptionalLong.empty(),
                  copies),
              page.more()));
    }
    if (reply instanceof ClientReply.MergedPage page && CrdtBody.isOf(node, page.served())) {
      SortedMap<String, Copy> copies = new TreeMap<>(Comparator.naturalOrder());
      page.items()
          .forEach(item -> copies.put(item.key(), new Copy(0, Digest.of(RecordJson.of(item)))));
      return Optional.of(new Listing(new Page(node, OptionalLong.empty(), copies), page.more()));
    }
    return Optional.empty();
  }
}
