package folkmoot.node.entity;

import folkmoot.protocol.Format;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.entity.Asked;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.IdKeys;
import folkmoot.protocol.entity.Input;
import folkmoot.protocol.entity.RequestCount;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.entity.StoredEntity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Holds the values of the {@link IdKeys} that one turn needs. Most turns need none. */
final class IdReads {
  private final HostParts host;
  private final EntityId entity;
  private final Map<String, EntityStore.Value> values = new HashMap<>();

  IdReads(HostParts host, EntityId entity) {
    this.host = host;
    this.entity = entity;
  }

  /** Returns a key that must be read before these inputs run. */
  Optional<String> missing(List<Input> inputs, StoredEntity stored) {
    if (!host.node().has(Format.SAFE_DEFAULTS)) return Optional.empty();
    for (Input input : inputs) {
      Optional<String> key = keyFor(input, stored).filter(each -> !values.containsKey(each));
      if (key.isPresent()) return key;
    }
    return Optional.empty();
  }

  private Optional<String> keyFor(Input input, StoredEntity stored) {
    if (input instanceof Asked asked)
      return host.code().isCounted(asked) ? Optional.of(IdKeys.requests(entity)) : Optional.empty();
    return host.node().setup().rules().parking().mayFollowErasure(input.message(), stored)
        ? Optional.of(IdKeys.erased(entity))
        : Optional.empty();
  }

  void put(String key, EntityStore.Value value) {
    values.put(key, value);
  }

  void clear() {
    values.clear();
  }

  /** Returns nothing if the turn counts no commands, or if an import has stored no number there. */
  Optional<RequestCount> requests() {
    EntityStore.Value value = values.isEmpty() ? null : values.get(IdKeys.requests(entity));
    if (value == null) return Optional.empty();
    return Stored.read(
        () -> new RequestCount(entity, Counters.decode(value.bytes()), value.version()));
  }

  boolean wasErased() {
    return !values.isEmpty()
        && values.getOrDefault(IdKeys.erased(entity), EntityStore.Value.ABSENT).version() != 0;
  }
}
