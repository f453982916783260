package folkmoot.deploy.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.gateway.json.JsonParts;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.protocol.backup.BackupRecord;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Builds a CRDT value by updates. It goes on from each state that these updates pass. */
final class CrdtUpdates {
  private static final BigInteger LARGEST_STEP = BigInteger.valueOf(Long.MAX_VALUE);
  private static final int TEXT_STEP = 32 << 10;

  /**
   * An update without an effect creates no key. So an empty value gets a filler, and loses it
   * again.
   */
  private static final String FILLER = "moot-restore";

  private static final long FILLER_COUNT = 987_654_321_987L;

  private static final byte[] FILLER_JSON = ('"' + FILLER + '"').getBytes(UTF_8);

  private final String type;
  private final byte[] wanted;
  private final Optional<byte[]> present;
  private final List<JsonWriter> updates = new ArrayList<>();

  private CrdtUpdates(BackupRecord record, Optional<byte[]> present) {
    this.type = record.type();
    this.wanted = record.value();
    this.present = present;
  }

  /** See {@link MissingWrites#of}. */
  static Optional<List<BackupRecord>> missing(BackupRecord wanted, List<BackupRecord> present) {
    if (present.stream().anyMatch(each -> !each.type().equals(wanted.type())))
      return Optional.empty();
    CrdtUpdates plan =
        new CrdtUpdates(wanted, present.stream().findFirst().map(BackupRecord::value));
    if (!plan.plan()) return Optional.empty();
    return Optional.of(
        plan.updates.stream().map(update -> wanted.withValue(update.toBytes())).toList());
  }

  /** Returns false if the present value is not on the way to the wanted one. */
  private boolean plan() {
    if (present.isPresent() && Arrays.equals(present.get(), wanted)) return true;
    return switch (type) {
      case "g_counter", "pn_counter", "bounded_counter" -> counter();
      case "g_set", "or_set" -> set();
      case "or_map" -> map();
      case "text" -> text();
      case "mv_register" -> concurrentValues();
      case "lww_register" -> {
        add("set").raw("value", wanted);
        yield present.isEmpty();
      }
      case "flag" -> {
        add("enable");
        yield present.isEmpty();
      }
      default ->
          throw Failure.usage("this release does not know the CRDT type " + Terminal.plain(type));
    };
  }

  private JsonWriter add(String operation) {
    JsonWriter update = new JsonWriter(64).field("type", type).field("op", operation);
    updates.add(update);
    return update;
  }

  private boolean counter() {
    BigInteger goal = new BigInteger(new String(wanted, UTF_8));
    BigInteger now =
        present.map(json -> new BigInteger(new String(json, UTF_8))).orElse(BigInteger.ZERO);
    if (goal.signum() == 0) {
      if (present.isEmpty()) add("increment").field("by", FILLER_COUNT);
      add("decrement").field("by", FILLER_COUNT);
      return present.isEmpty() || now.equals(BigInteger.valueOf(FILLER_COUNT));
    }
    boolean isOnTheWay =
        now.signum() == goal.signum()
            && now.mod(LARGEST_STEP).signum() == 0
            && now.abs().compareTo(goal.abs()) < 0;
    if (present.isPresent() && !isOnTheWay) return false;
    BigInteger left = goal.subtract(now).abs();
    do {
      add(goal.signum() < 0 ? "decrement" : "increment")
          .field("by", left.min(LARGEST_STEP).longValue());
      left = left.subtract(LARGEST_STEP);
    } while (left.signum() > 0);
    return true;
  }

  private boolean concurrentValues() {
    Set<ByteBuffer> others = new HashSet<>(present.map(CrdtUpdates::elements).orElse(List.of()));
    for (ByteBuffer value : elements(wanted))
      if (!others.remove(value))
        add(present.isEmpty() && updates.isEmpty() ? "set" : "add").raw("value", value.array());
    return others.isEmpty();
  }

  private boolean set() {
    List<ByteBuffer> all = elements(wanted);
    Set<ByteBuffer> others = new HashSet<>(present.map(CrdtUpdates::elements).orElse(List.of()));
    for (ByteBuffer element : all.isEmpty() ? List.of(ByteBuffer.wrap(FILLER_JSON)) : all)
      if (!others.remove(element)) add("add").raw("value", element.array());
    if (all.isEmpty()) add("remove").raw("value", FILLER_JSON);
    return others.isEmpty();
  }

  private static List<ByteBuffer> elements(byte[] array) {
    return JsonParts.items(array).stream().map(ByteBuffer::wrap).toList();
  }

  private boolean map() {
    Map<String, byte[]> all = JsonParts.fields(wanted);
    Map<String, byte[]> others = present.map(JsonParts::fields).orElseGet(HashMap::new);
    (all.isEmpty() ? Map.of(FILLER, FILLER_JSON) : all)
        .forEach((field, value) -> {
          if (Arrays.equals(others.get(field), value)) others.remove(field);
          else add("put").field("field", field).raw("value", value);
        });
    if (all.isEmpty()) add("remove").field("field", FILLER);
    return others.isEmpty();
  }

  private boolean text() {
    String all = JsonParts.string(wanted);
    String typed = all.isEmpty() ? FILLER : all;
    String now = present.map(JsonParts::string).orElse("");
    int[] points = typed.codePoints().toArray();
    for (int at = now.codePointCount(0, now.length()); at < points.length; at += TEXT_STEP)
      add("insert")
          .field("position", at)
          .field("text", new String(points, at, Math.min(TEXT_STEP, points.length - at)));
    if (all.isEmpty()) add("delete").field("position", 0).field("length", FILLER.length());
    return typed.startsWith(now);
  }
}
