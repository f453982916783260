package folkmoot.gateway.client;

import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.hold.HoldRules;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;

/**
 * Holds what the transactions and cuts of one node share. None of it is needed after a crash. It
 * belongs to the thread of the gateway.
 */
public final class Coordinator {
  /** The leaders finish what is not remembered here. */
  private static final int MAX_FINISHED = 4096;

  private final HoldRules rules;
  private final LongSupplier nanoClock;
  private final SplittableRandom random;

  /** The decisions whose holds have all ended, with their homes, oldest first. */
  private final Map<String, List<HoldId>> finished = new LinkedHashMap<>();

  private int finishedCount;

  /**
   * @param seed differs between the starts of a node
   */
  public Coordinator(HoldRules rules, LongSupplier nanoClock, long seed) {
    this.rules = rules;
    this.nanoClock = nanoClock;
    this.random = new SplittableRandom(seed);
  }

  HoldRules rules() {
    return rules;
  }

  long nanos() {
    return nanoClock.getAsLong();
  }

  long nextNonce() {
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
