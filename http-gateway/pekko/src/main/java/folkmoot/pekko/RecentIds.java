package folkmoot.pekko;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Remembers a value for some persistence ids, and forgets the oldest beyond a limit. */
final class RecentIds<V> {
  private static final int MAX_IDS = 100_000;

  private final Map<String, V> values = new LinkedHashMap<>();

  synchronized void put(String id, V value) {
    values.put(id, value);
    if (values.size() > MAX_IDS) values.remove(values.keySet().iterator().next());
  }

  synchronized Optional<V> get(String id) {
    return Optional.ofNullable(values.get(id));
  }

  synchronized Optional<V> remove(String id) {
    return Optional.ofNullable(values.remove(id));
  }
}
