package folkmoot.gateway.client;

import folkmoot.gateway.Answer;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.client.StampRefusals;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.once.LateCallRule;
import folkmoot.protocol.split.Ancestor;
import folkmoot.protocol.token.SessionToken;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Deletes the keys of a range. In each partition it reads the first keys, and deletes those in one
 * transaction. A key that is created between the two stays.
 */
public final class RangeDeletion {
  public static final String LATE_SCAN = "The keys of the range were not read before the deadline";

  private static final int MAX_KEYS = 1000;

  /** The keys must fit into one PBFT request. */
  private static final int MAX_KEY_BYTES = 192 << 10;

  /**
   * Tells what one request has deleted.
   *
   * @param more the range may have further keys
   * @param failure of a partition; one whose outcome is unknown goes first
   */
  public record Result(long deleted, boolean more, SessionToken seen, Optional<Answer> failure) {}

  private final LateCallRule rule;
  private final StoreClient store;
  private final WriteConcern concern;
  private final RequestOptions options;
  private final Consumer<Result> caller;
  private final SortedSet<String> open = new TreeSet<>();

  /** The groups whose answers are counted. All children of a parent repeat its answer. */
  private final Set<String> counted = new TreeSet<>();

  private long deleted;
  private boolean more;
  private SessionToken seen = SessionToken.EMPTY;
  private Optional<Answer> failure = Optional.empty();

  /** The scans and the transactions each have the timeout of the options. */
  public RangeDeletion(
      StoreClient store, WriteConcern concern, RequestOptions options, Consumer<Result> caller) {
    this(LateCallRule.STANDARD, store, concern, options, caller);
  }

  public RangeDeletion(
      LateCallRule rule,
      StoreClient store,
      WriteConcern concern,
      RequestOptions options,
      Consumer<Result> caller) {
    this.rule = rule;
    this.store = store;
    this.concern = concern;
    this.options = options;
    this.caller = caller;
  }

  /** Calls back once: on the thread of the gateway, or at once if the node has no room. */
  public void start(Keyspace keyspace, String prefix, ScanRange.Bounds bounds) {
    ScanRange range =
        new ScanRange(prefix, Optional.empty(), MAX_KEYS, MAX_KEY_BYTES)
            .within(bounds.with(ScanRange.Content.KEYS));
    List<Keyspace.Group> groups = keyspace.groupsWith(prefix);
    if (!store.fanOut().tryEnter(groups.size())) {
      caller.accept(new Result(0, true, seen, Optional.of(FanOutBudget.TOO_MANY)));
      return;
    }
    groups.forEach(group -> open.add(group.id()));
    for (Keyspace.Group group : groups)
      store.submit(
          group.id(),
          new Operation.Scan(range, ReadLevel.STRONG),
          options.withKey(Optional.empty()),
          answer -> onScanned(group, answer));
  }

  private void onScanned(Keyspace.Group group, Answer answer) {
    if (!(answer.clientReply().orElse(null) instanceof ClientReply.Page page)) {
      failure =
          failure.or(() -> Optional.of(answer instanceof Answer.Timeout ? lateScan() : answer));
      end(group, true);
    } else if (page.items().isEmpty() && !rule.writesEmptyPage(options.key().isPresent())) {
      seen = seen.and(((Answer.Replied) answer).seen());
      end(group, false);
    } else if (!store.fanOut().tryHold(FanOutBudget.weight(page.items()))) {
      failure = failure.or(() -> Optional.of(FanOutBudget.NO_ROOM));
      end(group, true);
    } else {
      List<Transaction.Step> steps =
          page.items().stream()
              .<Transaction.Step>map(item -> new Transaction.Step.Delete(item.key()))
              .toList();
      Operation delete =
          new Operation.Transact(new Transaction(List.of(), steps, List.of(), 0), concern);
      store.submit(
          group.id(),
          StoreClient.fitted(delete, group),
          options,
          done -> onDeleted(group, page, done));
    }
  }

  /** A plain timeout of a deletion would say that it may have been applied. */
  private Answer lateScan() {
    return new Answer.CannotServe(
        LATE_SCAN, new ClientReply.Served(store.self(), Role.LEARNER, Optional.empty()));
  }

  private void onDeleted(Keyspace.Group group, ClientReply.Page page, Answer answer) {
    store.fanOut().release(FanOutBudget.weight(page.items()));
    if (answer.clientReply().orElse(null) instanceof ClientReply.Ran ran) {
      if (counted.add(writerOf(group, ran)))
        deleted += ran.results().stream().filter(StepResult::found).count();
      seen = seen.and(((Answer.Replied) answer).seen());
      // A repeated request gets its first answer, and has not deleted this page.
      end(group, page.more() || (ran.firstLeader().isPresent() && !page.items().isEmpty()));
      return;
    }
    // The times of two partitions may be so far apart that no stamp fits both.
    if (page.items().isEmpty() && hasCode(answer, StampRefusals.TOO_OLD)) {
      end(group, false);
      return;
    }
    if (isUnknown(answer) || failure.isEmpty()) failure = Optional.of(answer);
    end(group, true);
  }

  private String writerOf(Keyspace.Group group, ClientReply.Ran ran) {
    return store.inheritance().ancestors(group.id()).stream()
        .filter(ancestor -> ran.version() <= ancestor.seal().version())
        .map(Ancestor::group)
        .findFirst()
        .orElse(group.id());
  }

  private void end(Keyspace.Group group, boolean hasMore) {
    store.fanOut().leave();
    more |= hasMore;
    open.remove(group.id());
    if (!open.isEmpty()) return;
    caller.accept(
        deleted > 0 && mustBeRepeated()
            ? new Result(0, true, seen, Optional.of(new Answer.Timeout()))
            : new Result(deleted, more, seen, failure));
  }

  private boolean mustBeRepeated() {
    return failure.isPresent()
        && options
            .key()
            .filter(key ->
                rule.mustBeRepeated(
                    key.stamp().isPresent(), key.ageMillis().isPresent(), isUnknown(failure.get())))
            .isPresent();
  }

  private static boolean isUnknown(Answer answer) {
    return answer instanceof Answer.Timeout
        || hasCode(answer, Keyed.FORGOTTEN)
        || answer.clientReply().filter(reply -> !reply.nothingApplied()).isPresent();
  }

  private static boolean hasCode(Answer answer, String code) {
    return answer.clientReply().orElse(null) instanceof ClientReply.Conflict told
        && told.code().equals(code);
  }
}
