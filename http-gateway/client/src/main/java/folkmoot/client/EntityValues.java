package folkmoot.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.EntityJson;
import folkmoot.entity.json.SealedReplies;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Writes commands and reads the answers of entities. The nodes read these values, too, so the
 * user's mapper is not used.
 */
final class EntityValues {
  private static final Values STRICT = new Values(EntityJson.MAPPER);
  private static final Values OF_NEWER_CODE =
      new Values(
          EntityJson.MAPPER.copy().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES));

  private EntityValues() {}

  static String command(EntityType<?, ?, ?> type, Object command) {
    String json = STRICT.write(command);
    try {
      EntityJson.requireFaithful(
          command, json.getBytes(StandardCharsets.UTF_8), command.getClass());
      return json;
    } catch (IOException unfit) {
      throw invalid("The command of " + type + " does not survive JSON", unfit);
    }
  }

  static <R> R reply(EntityType<?, ?, R> type, Fields answer) {
    String name = answer.text("replyType");
    Class<? extends R> as =
        SealedReplies.named(type.replyClass(), name)
            .orElseThrow(
                () -> invalid("The reply is a " + name + ", and " + type + " has no such class, or two"));
    boolean mayHaveGrown = answer.number("typeVersion") > type.version();
    return (mayHaveGrown ? OF_NEWER_CODE : STRICT).read(answer.json("reply"), as);
  }

  static <S> S state(EntityType<?, S, ?> type, Fields found) {
    int stored = (int) found.number("stateVersion");
    String unfit = "The state of version " + stored + " does not fit " + type;
    if (stored > type.version() && !found.has("migratedVersion"))
      throw invalid(unfit + ": no node with that code says whether it was migrated");
    if (stored > type.version() && found.number("migratedVersion") > type.version())
      throw invalid(unfit + ": a migration lies between them");
    try {
      return EntityJson.state(type, stored, found.json("state").getBytes(StandardCharsets.UTF_8));
    } catch (IOException unreadable) {
      throw invalid(unfit, unreadable);
    }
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
