package folkmoot.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.EntityJson;
import folkmoot.entity.json.SealedTypes;
import folkmoot.entity.json.TypeJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/**
 * Writes commands and reads the answers of entities. The nodes read these values, too, so the
 * user's mapper is not used.
 */
final class EntityValues {

  private EntityValues() {}

  static String command(EntityType<?, ?, ?> type, Object command) {
    TypeJson mappers = TypeJson.of(type);
    String json = new Values(mappers.stored()).unchecked(command);
    try {
      mappers.requireFaithful(
          command, json.getBytes(StandardCharsets.UTF_8), SealedTypes.classOf(command));
      return json;
    } catch (IOException unfit) {
      throw invalid("The command of " + type + " does not survive JSON", unfit);
    }
  }

  static <R> R reply(EntityType<?, ?, R> type, Fields answer) {
    String name = answer.text("replyType");
    Class<? extends R> as =
        SealedTypes.named(type.replyClass(), name, type.aliases())
            .orElseThrow(() ->
                invalid("The reply is a " + name + ", and " + type + " has no such class, or two"));
    long version = answer.number("typeVersion");
    TypeJson mappers = TypeJson.of(type);
    String json = answer.json("reply");
    if (version <= type.version()) return new Values(mappers.replies()).read(json, as);
    Values lenient = new Values(mappers.growing());
    R reply = lenient.read(json, as);
    Optional<String> missing = NewerReply.missingField(lenient, reply, json);
    if (missing.isPresent())
      throw invalid(
          "The reply of version "
              + version
              + " does not fit "
              + type
              + ": it lacks the field "
              + missing.get());
    return reply;
  }

  static <S> S state(EntityType<?, S, ?> type, Fields found) {
    int stored = (int) found.number("stateVersion");
    String unfit = "The state of version " + stored + " does not fit " + type;
    boolean isCompatible =
        found.has("compatibleWith") && found.number("compatibleWith") <= type.version();
    if (stored > type.version() && !isCompatible && !found.has("migratedVersion"))
      throw invalid(unfit + ": no node with that code says whether it was migrated");
    if (stored > type.version()
        && !isCompatible
        && found.number("migratedVersion") > type.version())
      throw invalid(unfit + ": a migration lies between them");
    if (found.has("migrations")) checkSteps(type, found.json("migrations"), unfit);
    try {
      if (stored > type.version() && isCompatible)
        return TypeJson.of(type).skippingReader(type.stateClass()).readValue(found.json("state"));
      return TypeJson.state(type, stored, found.json("state").getBytes(StandardCharsets.UTF_8));
    } catch (IOException unreadable) {
      throw invalid(unfit, unreadable);
    }
  }

  /** Looks for a migration that earlier code had for this state, and that the type lacks. */
  private static void checkSteps(EntityType<?, ?, ?> type, String versions, String unfit) {
    for (String step : versions.split("\\D+", -1)) {
      if (step.isEmpty() || !type.lacksMigrationTo(Integer.parseInt(step))) continue;
      throw invalid(
          unfit
              + ": it needs the migration to version "
              + step
              + ", which earlier code had. Add it, or declare withoutMigrationTo");
    }
  }

  /** Reads a state. A failure names its entity, and the change unless that is empty. */
  static <S> S state(EntityType<?, S, ?> type, Fields found, String id, String changeId) {
    try {
      return state(type, found);
    } catch (FolkmootException unfit) {
      throw unfit.at(id, changeId);
    }
  }

  /** Refuses the page of an index whose values are not of the states as this code reads them. */
  static Fields checkedPage(EntityType<?, ?, ?> type, Fields page) {
    if (page.has("typeVersion")
        && (page.number("migratedVersion") > type.version()
            || type.lastMigratedVersion() > page.number("typeVersion")))
      throw invalid(
          String.format(
              Locale.ROOT,
              "The index of version %s does not fit %s: a migration lies between them",
              page.number("typeVersion"),
              type));
    return page;
  }

  /** Reads an entity of a list or of a watch. */
  static <S> Versioned<S> versioned(EntityType<?, S, ?> type, Fields item, String changeId) {
    String id = item.text("id");
    return new Versioned<>(id, state(type, item, id, changeId), item.number("version"));
  }

  static <S> Change<S> change(EntityType<?, S, ?> type, EventFeed.Event event) {
    Fields data = Fields.of(event.data());
    boolean isPut = event.type().equals("put");
    Change.Kind other = event.type().equals("delete") ? Change.Kind.DELETE : Change.Kind.PROGRESS;
    return new Change<>(
        isPut ? Change.Kind.PUT : other,
        event.type().equals("progress") ? "" : data.text("id"),
        isPut ? versioned(type, data, event.id()).value() : null,
        data.number("version"),
        event.id());
  }

  private static FolkmootException invalid(String message) {
    return FolkmootException.refused("invalid_value", message, null);
  }

  private static FolkmootException invalid(String what, IOException cause) {
    String why =
        cause instanceof JsonProcessingException json
            ? EntityJson.describe(json)
            : cause.getMessage();
    return FolkmootException.refused("invalid_value", what + ": " + why, cause);
  }
}
