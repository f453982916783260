package folkmoot.workflow.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.EntityJson;
import folkmoot.entity.json.NewerJson;
import folkmoot.entity.json.SealedTypes;
import folkmoot.entity.json.TypeJson;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Writes and reads the values of the user, with the mappers of one type. Each method throws {@link
 * IllegalArgumentException} with the cause if a value does not fit.
 */
public record RunValues(EntityType<?, ?, ?> type) {
  /** A message has 32 KiB, and the rest of that names the signal or the parent of such a value. */
  public static final int MOST_BYTES = 32_000;

  @FunctionalInterface
  private interface Mapping<T> {
    T run() throws IOException;
  }

  /** Says that a value is past its limit. */
  public static final class TooLarge extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    TooLarge(String what, int bytes) {
      super(what + " has " + bytes + " bytes as JSON, and the limit is " + MOST_BYTES);
    }
  }

  /** Writes a text, or a record of this package. */
  public static Json plain(Object value) {
    return map(
        "A value cannot be written", () -> Json.of(EntityJson.MAPPER.writeValueAsString(value)));
  }

  /** Reads what {@link #plain} has made of a text. */
  public static String text(Json json) {
    return json.isNull() ? "" : readPlain(json.text(), String.class);
  }

  static <T> T readPlain(String json, Class<T> as) {
    return map(unfit(as), () -> TypeJson.DEFAULT.stored().readValue(json, as));
  }

  public static Json parse(String json) {
    return map("The value is no JSON", () -> Json.of(json));
  }

  /**
   * Writes a value that will be read as this class, unless it would come back as another one.
   *
   * @param what begins the sentence of a refusal
   */
  public Json write(Object value, Class<?> as, String what) {
    TypeJson mappers = TypeJson.of(type);
    return map(
        what + " does not survive JSON",
        () -> {
          Json json = Json.of(new String(mappers.writerFor(as).writeValueAsBytes(value), UTF_8));
          byte[] bytes = json.bytes();
          if (bytes.length > MOST_BYTES) throw new TooLarge(what, bytes.length);
          mappers.requireFaithful(value, bytes, as);
          return json;
        });
  }

  /**
   * Returns a hash that ignores the order of maps and sets, and fields that are null, 0 or false.
   */
  long hash(Json json, Class<?> as) {
    return Hash.of(TypeJson.of(type).sorted().withoutDefaults(as, json.bytes()).orElse(json.text()))
        .high();
  }

  /** Reads a stored value. It must have no unknown field, unless that is null, 0 or false. */
  <T> T read(Json json, Class<T> as) {
    return whole(TypeJson.of(type).stored().reader(), json, as);
  }

  /** Reads the reply of an entity of this type, given the name of its class if that is sealed. */
  <T> T readReply(Json json, Class<T> root, String member) {
    Class<? extends T> as =
        SealedTypes.named(root, member, type.aliases())
            .orElseThrow(
                () -> new IllegalArgumentException(root.getSimpleName() + " has no " + member));
    return whole(TypeJson.of(type).replies().reader(), json, as);
  }

  private <T> T whole(ObjectReader reader, Json json, Class<T> as) {
    return map(
        unfit(as),
        () -> {
          try {
            return reader.readValue(json.text(), as);
          } catch (UnrecognizedPropertyException mayBeEmpty) {
            return NewerJson.whole(type, reader, as, json.bytes());
          }
        });
  }

  /** Reads a stored value, and skips the fields that the class lacks. */
  public <T> T readSkipping(Json json, Class<T> as) {
    return map(unfit(as), () -> TypeJson.of(type).skippingReader(as).readValue(json.text()));
  }

  /** Returns what a client has sent in the form in which this code would write it. */
  Json ofClient(Json json, Class<?> as, String what) {
    Object value =
        map(
            what + " does not fit " + as.getSimpleName(),
            () -> TypeJson.of(type).readerOfClients().readValue(json.text(), as));
    return write(value, as, what);
  }

  private static String unfit(Class<?> as) {
    return "The value does not fit " + as.getSimpleName();
  }

  private static <T> T map(String failure, Mapping<T> mapping) {
    try {
      return mapping.run();
    } catch (JsonProcessingException unfit) {
      throw new IllegalArgumentException(failure + ": " + EntityJson.describe(unfit), unfit);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    } catch (StackOverflowError tooDeep) {
      throw new IllegalArgumentException(failure + ": it " + EntityJson.TOO_DEEP, tooDeep);
    }
  }
}
