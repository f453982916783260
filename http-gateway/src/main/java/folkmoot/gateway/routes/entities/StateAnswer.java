package folkmoot.gateway.routes.entities;

import folkmoot.gateway.client.EntityFeed;
import folkmoot.gateway.client.EntityQuery;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.Cursors;
import folkmoot.protocol.entity.OfferedCode;
import folkmoot.protocol.entity.StepList;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.entity.StoredEvent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Supplier;

/** Writes a state with the versions by which a client knows whether it can read it, and events. */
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
      TypeHistory history,
      Supplier<SortedMap<String, SortedMap<String, OfferedCode>>> code) {
    JsonWriter answer =
        new JsonWriter(stored.state().length + 80)
            .raw("state", stored.state())
            .field("stateVersion", stored.version());
    if (history.hadIndex() && stored.version() > 1) answer.field("hadIndex", true);
    SortedSet<Integer> later = history.steps().versions().tailSet(stored.version() + 1);
    if (!later.isEmpty())
      answer.raw("migrations", later.toString().replace(" ", "").getBytes(StandardCharsets.UTF_8));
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
      TypeHistory history,
      Supplier<SortedMap<String, SortedMap<String, OfferedCode>>> code) {
    return of(type, entity.stored(), history, code)
        .field("id", entity.id())
        .field("version", entity.version());
  }

  public static JsonWriter of(
      String type,
      EntityQuery.Page page,
      TypeHistory history,
      SortedMap<String, SortedMap<String, OfferedCode>> code) {
    return new JsonWriter(1024)
        .objects(
            "entities",
            page.entities().stream().map(entity -> of(type, entity, history, () -> code)).toList())
        .field("cursor", page.lastId().map(Cursors::written).orElse(null));
  }

  public static JsonWriter of(EntityFeed.Page page) {
    List<JsonWriter> events = page.events().stream().map(StateAnswer::of).toList();
    return new JsonWriter(1024).objects("events", events).field("more", page.more());
  }

  public static JsonWriter of(EntityFeed.Event event) {
    StoredEvent content = event.content();
    JsonWriter json =
        new JsonWriter(content.body().length + 200)
            .field("entityId", event.entityId())
            .field("number", event.entry().version())
            .field("id", content.idText())
            .field("at", event.entry().atMillis())
            .field("name", content.name())
            .field("typeVersion", content.typeVersion())
            .field("kind", content.kind().name().toLowerCase(Locale.ROOT));
    return content.kind() == StoredEvent.Kind.EMITTED ? json.raw("body", content.body()) : json;
  }

  /** Returns a page of an index, with the versions of the code that has computed its values. */
  public static JsonWriter ofIndex(
      String type,
      EntityQuery.Page page,
      StepList steps,
      SortedMap<String, SortedMap<String, OfferedCode>> code,
      Optional<OfferedCode> ofHosts) {
    JsonWriter answer = of(type, page, new TypeHistory(true, steps), code);
    ofHosts.ifPresent(
        host ->
            answer
                .field("typeVersion", host.version())
                .field("migratedVersion", host.lastMigrated()));
    return answer;
  }
}
