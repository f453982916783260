package folkmoot.node.entity;

import folkmoot.entity.EntityType;
import folkmoot.entity.json.Java17Json;
import folkmoot.entity.json.SortedJson;
import folkmoot.entity.json.TypeJson;
import folkmoot.protocol.entity.NonceRule;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Gives the requests of one command their nonces: by the {@link NonceRule}, or else at random. */
final class Nonces {
  /** Holds the JSON of a request or of a result command. Only its class tells a set from a list. */
  @SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
  record Body(String name, Class<?> type, byte[] json, Supplier<byte[]> hashedJson) {
    Body(String name, Class<?> type, byte[] json) {
      this(name, type, json, () -> json);
    }

    /** Takes a value that an entity of this type will read again, and its JSON. */
    static Body of(
        String name, Class<?> as, Object value, byte[] json, EntityType<?, ?, ?> reader) {
      return new Body(
          name, as, json, () -> Java17Json.of(TypeJson.of(reader).writerFor(as), value, json));
    }

    private String sorted() {
      return name + ":" + SortedJson.always(type, hashedJson.get());
    }
  }

  private final EntityCode.Invocation invocation;
  private final SplittableRandom random;
  private final Map<NonceRule.Request, Integer> counts = new HashMap<>();

  Nonces(EntityCode.Invocation invocation, SplittableRandom random) {
    this.invocation = invocation;
    this.random = random;
  }

  /** Counts a request, and returns its nonces by their roles. */
  ToLongFunction<String> of(
      String kind, String target, String name, long dueMillis, Body... bodies) {
    Optional<String> keyspace = invocation.options().keyspaceOfNonces();
    if (keyspace.isEmpty()) return role -> random.nextLong();
    NonceRule rule = invocation.options().rules().nonce();
    List<String> sorted = Arrays.stream(bodies).map(Body::sorted).toList();
    NonceRule.Request request =
        rule.identity(new NonceRule.Request(kind, target, name, sorted, dueMillis));
    int earlier = counts.merge(request, 1, Integer::sum) - 1;
    return role -> rule.derive(keyspace.get(), invocation.message(), request, earlier, role);
  }
}
