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
import java.util.Collection;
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
      StepList steps,
      Supplier<SortedMap<String, SortedMap<String, OfferedCode>>> code) {
    JsonWriter answer =
        new JsonWriter(stored.state().length + 80)
            .raw("state", stored.state())
            .field("stateVersion", stored.version());
    SortedSet<Integer> later = steps.versions().tailSet(stored.version() + 1);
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
      StepList steps,
      Supplier<SortedMap<String, SortedMap<String, OfferedCode>>> code) {
    return of(type, entity.stored(), steps, code)
        .field("id", entity.id())
        .field("version", entity.version());
  }

  public static JsonWriter of(
      String type,
      EntityQuery.Page page,
      StepList steps,
      SortedMap<String, SortedMap<String, OfferedCode>> code) {
    return new JsonWriter(1024)
        .objects(
            "entities",
            page.entities().stream().map(entity -> of(type, entity, steps, () -> code)).toList())
        .field("cursor", page.last().map(Cursors::written).orElse(null));
  }

  /** Returns a page of events. {@code offered} is the code of their type at the nodes. */
  public static JsonWriter of(EntityFeed.Page page, Collection<OfferedCode> offered) {
    List<JsonWriter> events = page.events().stream().map(event -> of(event, offered)).toList();
    return new JsonWriter(1024).objects("events", events).field("more", page.more());
  }

  private static JsonWriter of(EntityFeed.Event event, Collection<OfferedCode> offered) {
    int version = event.content().code().number();
    StoredEvent content = event.content();
    JsonWriter json =
        new JsonWriter(content.body().length + 200)
            .field("entityId", event.entityId())
            .field("number", event.entry().version())
            .field("id", content.idText())
            .field("at", event.entry().atMillis())
            .field("name", content.name())
            .field("typeVersion", version)
            .field("kind", content.kind().name().toLowerCase(Locale.ROOT));
    if (!content.className().isEmpty()) json.field("class", content.className());
    if (version > 1) {
      // Events from before format 20 do not say it themselves.
      int oldest = content.code().compatibleWith();
      for (OfferedCode code : offered)
        if (code.serves(version)) oldest = Math.min(oldest, code.code().compatibleWith());
      if (oldest < version) json.field("compatibleWith", oldest);
      OfferedCode.migratedVersion(offered, version)
          .ifPresent(migrated -> json.field("migratedVersion", migrated.intValue()));
    }
    return content.kind() == StoredEvent.Kind.EMITTED ? json.raw("body", content.body()) : json;
  }

  /** Returns a page of an index, with the versions of the code that has computed its values. */
  public static JsonWriter ofIndex(
      String type,
      EntityQuery.Page page,
      StepList steps,
      SortedMap<String, SortedMap<String, OfferedCode>> code,
      Optional<OfferedCode> ofHosts) {
    JsonWriter answer = of(type, page, steps, code);
    ofHosts.ifPresent(host ->
        answer.field("typeVersion", host.version()).field("migratedVersion", host.lastMigrated()));
    return answer;
  }
}
