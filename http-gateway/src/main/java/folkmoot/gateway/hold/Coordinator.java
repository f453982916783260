package folkmoot.gateway.hold;

import folkmoot.gateway.Answer;
import folkmoot.gateway.RoundTrips;
import folkmoot.gateway.client.Coordination;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.split.SplitRules;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Holds what the transactions and cuts of one node share. None of it is needed after a crash. It
 * belongs to the thread of the gateway.
 */
public final class Coordinator implements Coordination {
  /** The leaders finish what is not remembered here. */
  private static final int MAX_FINISHED = 4096;

  private final HoldRules rules;
  private final SplitRules splits;
  private final LongSupplier nanoClock;
  private final RoundTrips roundTrips;
  private final SplittableRandom random;
  private final HoldRenewals renewals;

  /** The decisions whose holds have all ended, with their homes, oldest first. */
  private final Map<String, List<HoldId>> finished = new LinkedHashMap<>();

  private int finishedCount;

  /**
   * @param seed differs between the starts of a node
   */
  public Coordinator(
      HoldRules rules,
      SplitRules splits,
      LongSupplier nanoClock,
      RoundTrips roundTrips,
      long seed) {
    this.rules = rules;
    this.splits = splits;
    this.nanoClock = nanoClock;
    this.roundTrips = roundTrips;
    this.random = new SplittableRandom(seed);
    this.renewals = new HoldRenewals(nanoClock);
  }

  HoldRenewals renewals() {
    return renewals;
  }

  @Override
  public void transact(
      StoreClient store,
      Keyspace keyspace,
      Operation.Transact asked,
      OptionalInt partitionOfMarker,
      RequestOptions options,
      Consumer<Answer> answer) {
    new CrossTransaction(this, store, keyspace, asked, partitionOfMarker, options, answer).start();
  }

  @Override
  public HoldRules rules() {
    return rules;
  }

  @Override
  public SplitRules splits() {
    return splits;
  }

  @Override
  public RoundTrips roundTrips() {
    return roundTrips;
  }

  @Override
  public long nanos() {
    return nanoClock.getAsLong();
  }

  @Override
  public long nextNonce() {
    return random.nextLong();
  }

  /** Notes a decision that the next commit at its home may drop, which saves an entry. */
  void finished(String home, HoldId decision) {
    if (finishedCount == MAX_FINISHED) takeFinished(finished.keySet().iterator().next());
    finished.computeIfAbsent(home, first -> new ArrayList<>()).add(decision);
    finishedCount++;
  }

  List<HoldId> takeFinished(String home) {
    List<HoldId> taken = Objects.requireNonNullElse(finished.remove(home), List.of());
    finishedCount -= taken.size();
    return taken;
  }
}
