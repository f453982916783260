package folkmoot.node;

import java.util.Map;
import java.util.TreeMap;

/**
 * Makes heartbeats and elections three times as slow as shipped. On few cores, many nodes with many
 * groups spend much of their time on those. It is for tests that are not about timing.
 */
public final class Unhurried {
  public static final Map<String, String> SETTINGS =
      Map.of(
          "folkmoot.raft.heartbeat-interval", "150ms",
          "folkmoot.raft.election-timeout-min", "450ms",
          "folkmoot.raft.election-timeout-max", "900ms",
          "folkmoot.raft.check-quorum-window", "1800ms",
          "pekko.scheduler.tick-duration", "20ms");

  private Unhurried() {}

  /** Returns the settings together with those of a test, which win. */
  public static Map<String, String> with(Map<String, String> more) {
    Map<String, String> all = new TreeMap<>(SETTINGS);
    all.putAll(more);
    return all;
  }
}
