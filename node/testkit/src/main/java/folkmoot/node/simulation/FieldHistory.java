package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.data.JsonValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Knows the writes of each field, and which of their values a read of a majority may show. It knows
 * nothing of dots or contexts.
 */
final class FieldHistory {
  static final int ABSENT = -1;

  /** The clocks of two nodes differ by less, with their steps and their drift. */
  private static final long CLOCKS_NANOS = Duration.ofSeconds(16).toNanos();

  /** Sets or removes a field after its client or its coordinator has read a majority. */
  static final class Write {
    private final int value;
    private final long readNanos;
    private final long ttlNanos;
    private long acknowledgedNanos = Long.MAX_VALUE;

    /**
     * @param readNanos when the read before it began
     * @param ttlNanos 0 for none
     */
    Write(int value, long readNanos, long ttlNanos) {
      this.value = value;
      this.readNanos = readNanos;
      this.ttlNanos = ttlNanos;
    }

    void acknowledged(long nowNanos) {
      acknowledgedNanos = nowNanos;
    }

    private boolean mayShow(int shown, long beganNanos, long nowNanos) {
      if (ttlNanos == 0) return shown == value;
      return shown == ABSENT
          ? nowNanos - readNanos > ttlNanos - CLOCKS_NANOS
          : shown == value && beganNanos - ttlNanos - CLOCKS_NANOS < acknowledgedNanos;
    }
  }

  private final ViolationLog log;
  private final SortedMap<String, List<Write>> fields = new TreeMap<>();

  FieldHistory(ViolationLog log) {
    this.log = log;
  }

  List<Write> writes(String key, String field) {
    return fields.computeIfAbsent(
        key + "." + field,
        first -> {
          Write nothing = new Write(ABSENT, -1, 0);
          nothing.acknowledged(-1);
          return new ArrayList<>(List.of(nothing));
        });
  }

  /**
   * Judges what a read has shown of a key. A write is replaced once a write is acknowledged whose
   * read began after its own acknowledgement.
   */
  void judge(String key, JsonValue value, long beganNanos) {
    SortedMap<String, JsonValue> shown = ((JsonValue.Fields) value).values();
    fields
        .subMap(key + ".", key + "/")
        .forEach((name, writes) -> {
          JsonValue field = shown.get(name.substring(key.length() + 1));
          int number = field == null ? ABSENT : Integer.parseInt(field.text());
          long replacedUntil =
              writes.stream()
                  .filter(write -> write.acknowledgedNanos < beganNanos)
                  .mapToLong(write -> write.readNanos)
                  .max()
                  .orElseThrow();
          log.check(
              writes.stream()
                  .anyMatch(write ->
                      write.acknowledgedNanos >= replacedUntil
                          && write.mayShow(number, beganNanos, log.nowNanos())),
              "fields: %s is %s, which was replaced, has expired, or was never written",
              name,
              field == null ? "absent" : number);
        });
  }
}
