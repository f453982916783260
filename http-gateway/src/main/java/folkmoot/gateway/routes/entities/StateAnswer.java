package folkmoot.gateway.routes.entities;

import folkmoot.gateway.client.EntityQuery;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.Cursors;
import folkmoot.protocol.entity.OfferedCode;
import folkmoot.protocol.entity.StoredEntity;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Writes a state with the versions by which a client knows whether it can read it. */
public final class StateAnswer {
  private StateAnswer() {}

  /**
   * Returns an object that may get more fields.
   *
   * @param code at the nodes, by type and then by node
   */
  public static JsonWriter of(
      String type,
      StoredEntity stored,
      boolean hadIndex,
      Supplier<SortedMap<String, SortedMap<String, OfferedCode>>> code) {
    JsonWriter answer =
        new JsonWriter(stored.state().length + 80)
            .raw("state", stored.state())
            .field("stateVersion", stored.version());
    if (hadIndex && stored.version() > 1) answer.field("hadIndex", true);
    int oldest = stored.code().compatibleWith();
    if (stored.code().admitsOlder()) answer.field("compatibleWith", oldest);
    if (stored.version() > 1)
      Optional.ofNullable(code.get().get(type))
          .flatMap(nodes -> OfferedCode.migratedVersion(nodes.values(), stored.version()))
          .or(() -> Optional.of(oldest).filter(any -> stored.code().admitsOlder()))
          .map(version -> Math.min(version, oldest))
          .ifPresent(version -> answer.field("migratedVersion", version.intValue()));
    return answer;
  }

  /** Returns the same with the id and the version of an entity. */
  public static JsonWriter of(
      String type,
      EntityQuery.Entity entity,
      boolean hadIndex,
      Supplier<SortedMap<String, SortedMap<String, OfferedCode>>> code) {
    return of(type, entity.stored(), hadIndex, code)
        .field("id", entity.id())
        .field("version", entity.version());
  }

  public static JsonWriter of(
      String type,
      EntityQuery.Page page,
      boolean hadIndex,
      SortedMap<String, SortedMap<String, OfferedCode>> code) {
    return new JsonWriter(1024)
        .objects(
            "entities",
            page.entities().stream().map(entity -> of(type, entity, hadIndex, () -> code)).toList())
        .field("cursor", page.lastId().map(Cursors::written).orElse(null));
  }

  /** Returns a page of an index, with the versions of the code that has computed its values. */
  public static JsonWriter ofIndex(
      String type, EntityQuery.Page page, SortedMap<String, SortedMap<String, OfferedCode>> code) {
    return ofIndex(
        type, page, code, OfferedCode.newest(code.getOrDefault(type, new TreeMap<>()).values()));
  }

  /** Returns the same where a pin may have chosen the code of the hosts. */
  public static JsonWriter ofIndex(
      String type,
      EntityQuery.Page page,
      SortedMap<String, SortedMap<String, OfferedCode>> code,
      Optional<OfferedCode> ofHosts) {
    JsonWriter answer = of(type, page, true, code);
    ofHosts.ifPresent(
        host ->
            answer
                .field("typeVersion", host.version())
                .field("migratedVersion", host.lastMigrated()));
    return answer;
  }
}
