package folkmoot.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.EntityJson;
import folkmoot.entity.json.SealedTypes;
import folkmoot.entity.json.TypeJson;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Holds an event of an entity as a node has sent it. */
record ReceivedEvent(
    EntityType<?, ?, ?> type,
    String entityId,
    long number,
    String id,
    Instant at,
    String name,
    int typeVersion,
    Kind kind,
    String body)
    implements EntityEvent {
  static List<EntityEvent> allOf(EntityType<?, ?, ?> type, Fields page) {
    return page.objects("events").stream().map(event -> of(type, event)).toList();
  }

  static EntityEvent of(EntityType<?, ?, ?> type, Fields event) {
    return new ReceivedEvent(
        type,
        event.text("entityId"),
        event.requiredNumber("number"),
        event.text("id"),
        Instant.ofEpochMilli(event.number("at")),
        event.text("name"),
        (int) event.number("typeVersion"),
        Kind.valueOf(event.text("kind").toUpperCase(Locale.ROOT)),
        event.json("body"));
  }

  @Override
  public <T> T as(Class<T> wanted) {
    if (kind != Kind.EMITTED) throw unfit(wanted, "its kind is " + kind + ", so it has no body");
    Class<? extends T> member =
        SealedTypes.named(wanted, name, type.aliases())
            .orElseThrow(() -> unfit(wanted, "no member has this name, or two have"));
    ObjectReader reader = TypeJson.of(type).skippingReader(member);
    if (typeVersion >= type.version())
      reader = reader.with(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);
    try {
      return wanted.cast(reader.readValue(body));
    } catch (JsonProcessingException unreadable) {
      throw unfit(wanted, EntityJson.describe(unreadable));
    }
  }

  private IllegalArgumentException unfit(Class<?> wanted, String why) {
    return new IllegalArgumentException(
        "The event " + name + " with the id " + id + " is no " + wanted.getName() + ": " + why);
  }
}
