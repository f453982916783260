package folkmoot.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.EntityJson;
import folkmoot.entity.json.NewerJson;
import folkmoot.entity.json.SealedTypes;
import folkmoot.entity.json.TypeJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * Holds an event of an entity as a node has sent it.
 *
 * @param className the binary name of its class; empty if it was stored below format 21
 * @param compatibleWith the lowest version for which its writer has promised the same meaning
 * @param migratedVersion that of the last migration up to its own version, or 0 if no node knows it
 */
record ReceivedEvent(
    EntityType<?, ?, ?> type,
    String entityId,
    long number,
    String id,
    Instant at,
    String name,
    String className,
    int typeVersion,
    int compatibleWith,
    int migratedVersion,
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
        event.text("class"),
        (int) event.number("typeVersion"),
        (int) event.number(event.has("compatibleWith") ? "compatibleWith" : "typeVersion"),
        (int) event.number("migratedVersion"),
        Kind.valueOf(event.text("kind").toUpperCase(Locale.ROOT)),
        event.json("body"));
  }

  @Override
  public <T> T as(Class<T> wanted) {
    if (kind != Kind.EMITTED) throw unfit(wanted, "its kind is " + kind + ", so it has no body");
    if (isOfNewerCode()) requireNoMigration(wanted);
    Class<? extends T> member =
        SealedTypes.exactly(wanted, className)
            .or(() -> SealedTypes.named(wanted, name, type.aliases()))
            .orElseThrow(() -> unfit(wanted, "no member has this name, or two have"));
    if (SealedTypes.isLikeRecord(member)
        && !SealedTypes.simpleName(member).equals(name)
        && !member.equals(type.aliases().get(name)))
      throw unfit(
          wanted, "check name() first, or give the type an alias if the record was renamed");
    if (isOfANamesake(member))
      throw unfit(
          wanted,
          "it is a "
              + className
              + ". Read both through a sealed interface, or rename one. If they are the same event, give the type an alias");
    try {
      ObjectReader skipping = TypeJson.of(type).skippingReader(member);
      if (isOfNewerCode()) NewerJson.whole(type, skipping, member, body.getBytes(UTF_8));
      return wanted.cast(read(skipping));
    } catch (NewerJson.UnknownField lost) {
      throw newer(wanted, lost.getOriginalMessage());
    } catch (JsonProcessingException unreadable) {
      throw unfit(wanted, EntityJson.describe(unreadable));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /**
   * Tells whether this program has the class of the event beside the wanted one of the same simple
   * name. If it lacks that class, the record was moved, or the program has its own copy.
   */
  private boolean isOfANamesake(Class<?> wanted) {
    if (className.isEmpty()
        || className.equals(wanted.getName())
        || !SealedTypes.simpleName(wanted).equals(name)
        || wanted.equals(type.aliases().get(name))) return false;
    String prefix = wanted.getPackageName().isEmpty() ? "" : wanted.getPackageName() + ".";
    String copy = prefix + className.substring(className.lastIndexOf('.') + 1);
    return exists(className, wanted) || (!copy.equals(wanted.getName()) && exists(copy, wanted));
  }

  /** It loads no class, since the name comes from stored data. */
  private static boolean exists(String className, Class<?> beside) {
    ClassLoader loader = beside.getClassLoader();
    return loader != null && loader.getResource(className.replace('.', '/') + ".class") != null;
  }

  /** A separate service may rightly keep an older type, so such an event is read if it fits. */
  private boolean isOfNewerCode() {
    return compatibleWith > type.version();
  }

  private void requireNoMigration(Class<?> wanted) {
    if (migratedVersion == 0) throw newer(wanted, "no node knows whether a migration lies between");
    if (migratedVersion > type.version()) throw newer(wanted, "a migration lies between");
  }

  private IllegalArgumentException newer(Class<?> wanted, String why) {
    return unfit(
        wanted,
        "version " + typeVersion + " has written it, and " + why + ". Read it with that version");
  }

  /**
   * A field may be missing if it is newer than the event, or if the record does not write it.
   * Beside an unknown field it may have been renamed, and Jackson does not report all that it
   * skips.
   */
  private Object read(ObjectReader skipping) throws JsonProcessingException {
    boolean isOlder = typeVersion < type.version();
    try {
      return skipping
          .with(
              isOlder
                  ? DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES
                  : DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .readValue(body);
    } catch (MismatchedInputException missing) {
      Object value = skipping.readValue(body);
      JsonNode stored = skipping.readTree(body);
      JsonNode written = TypeJson.of(type).stored().valueToTree(value);
      if (hasFieldsOf(written, stored) && (isOlder || hasFieldsOf(stored, written))) return value;
      throw missing;
    }
  }

  private static boolean hasFieldsOf(JsonNode one, JsonNode other) {
    for (int index = 0; other.isArray() && index < other.size(); index++)
      if (!hasFieldsOf(one.path(index), other.get(index))) return false;
    return other.properties().stream()
        .allMatch(field ->
            one.has(field.getKey()) && hasFieldsOf(one.get(field.getKey()), field.getValue()));
  }

  private IllegalArgumentException unfit(Class<?> wanted, String why) {
    return new IllegalArgumentException(
        "The event " + name + " with the id " + id + " is no " + wanted.getName() + ": " + why);
  }
}
