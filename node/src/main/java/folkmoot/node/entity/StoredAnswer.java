package folkmoot.node.entity;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import folkmoot.entity.Answer;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.EntityJson;
import folkmoot.entity.json.SealedTypes;
import folkmoot.entity.json.TypeJson;
import folkmoot.protocol.entity.Attachment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Shows the outcome that a command carries to its handler. */
record StoredAnswer(EntityType<?, ?, ?> type, Attachment.Outcome outcome) implements Answer {
  @Override
  public Kind kind() {
    return Kind.valueOf(outcome.kind().name());
  }

  @Override
  public int status() {
    return outcome.status();
  }

  @Override
  public String reason() {
    return outcome.reason();
  }

  @Override
  public String text() {
    if (outcome.body().length == 0 && !outcome.form().isEmpty())
      throw new IllegalArgumentException(
          "The body of the answer to " + type.name() + " was not kept, because " + outcome.form());
    return new String(outcome.body(), StandardCharsets.UTF_8);
  }

  @Override
  public <T> T as(Class<T> wanted) {
    String unfit =
        "The answer to " + type.name() + " does not fit " + wanted.getSimpleName() + ": ";
    if (outcome.body().length == 0)
      throw new IllegalArgumentException(
          unfit
              + (outcome.form().isEmpty()
                  ? "it has no body"
                  : "its body was not kept, because " + outcome.form()));
    try {
      if (outcome.form().equals(Attachment.Outcome.AS_STORED))
        return TypeJson.of(type)
            .stored()
            .reader(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .readValue(outcome.body(), wanted);
      Class<? extends T> as =
          SealedTypes.named(wanted, outcome.form(), type.aliases())
              .orElseThrow(() -> new IllegalArgumentException(unfit + "it is a " + outcome.form()));
      return TypeJson.of(type)
          .growing()
          .reader(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .readValue(outcome.body(), as);
    } catch (JsonProcessingException unreadable) {
      throw new IllegalArgumentException(unfit + EntityJson.describe(unreadable), unreadable);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}
