package folkmoot.client;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.util.RawValue;
import folkmoot.client.transport.Bundle;
import folkmoot.entity.json.EntityJson;
import folkmoot.entity.json.Losses;
import folkmoot.entity.json.SortedJson;
import folkmoot.entity.json.ValueJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Maps the values of users with their mapper. The bodies around them are none of its business. */
record Values(ObjectMapper mapper, ObjectReader exact, Losses losses) {
  private static final Values PLAIN = new Values(new ObjectMapper());

  Values(ObjectMapper mapper) {
    this(
        mapper,
        mapper.reader().without(DeserializationFeature.ACCEPT_FLOAT_AS_INT),
        ValueJson.lossesOf(mapper));
  }

  @SuppressWarnings("ReferenceEquality") // A mapper of the user decides by itself what it coerces.
  private boolean isDefault() {
    return mapper == ValueJson.MAPPER;
  }

  /** Writes a body of maps, lists and the results of {@link #raw}. */
  static String plain(Object body) {
    return PLAIN.unchecked(body);
  }

  RawValue raw(Object value) {
    return new RawValue(write(value));
  }

  /** Writes a value that {@link #write} has taken, in the same way in every JVM. */
  String withSortedSets(Object value) {
    byte[] json = SortedJson.withSortedSets(mapper, value, /* sortsScalaSets= */ true);
    return new String(json, StandardCharsets.UTF_8);
  }

  String write(Object value) {
    return new String(bytes(value), StandardCharsets.UTF_8);
  }

  /** Returns the JSON of a value, and refuses one that would not come back from it. */
  byte[] bytes(Object value) {
    byte[] json = json(value);
    try {
      losses.refuse(value, json);
      return json;
    } catch (IOException lossy) {
      throw FolkmootException.refused(
          "invalid_value", "The value does not survive JSON: " + lossy.getMessage(), lossy);
    }
  }

  String unchecked(Object value) {
    return new String(json(value), StandardCharsets.UTF_8);
  }

  /** As bytes, Jackson escapes what UTF-8 does not have. */
  private byte[] json(Object value) {
    try {
      return mapper.writeValueAsBytes(value);
    } catch (JsonProcessingException unmapped) {
      throw FolkmootException.refused(
          "invalid_value",
          "Jackson cannot write the value: " + unmapped.getOriginalMessage(),
          unmapped);
    }
  }

  <T> T read(String json, Class<T> type) {
    return read(json, ValueType.of(type));
  }

  <T> T read(String json, ValueType<T> as) {
    try {
      if (isDefault()) return readWithoutCoercion(json, as);
      return as.type().equals(JsonNode.class) ? readTree(json, as) : readExactly(json, as);
    } catch (JsonProcessingException unmapped) {
      throw FolkmootException.refused(
          "invalid_value",
          "Jackson cannot read a " + as.type().getTypeName() + ": " + EntityJson.describe(unmapped),
          unmapped);
    } catch (NumberFormatException | ArithmeticException beyondBigDecimal) {
      throw FolkmootException.refused(
          "invalid_value",
          "Jackson cannot read a " + as.type().getTypeName() + ": a number is out of range",
          beyondBigDecimal);
    } catch (StackOverflowError tooDeep) {
      throw FolkmootException.refused(
          "invalid_value", "A " + as.type().getTypeName() + " " + EntityJson.TOO_DEEP, null);
    }
  }

  /** The mapper of a user sets the limits of the parser, but would round long fractions. */
  private <T> T readTree(String json, ValueType<T> as) throws JsonProcessingException {
    try (JsonParser parser = mapper.createParser(json)) {
      return ValueJson.MAPPER.reader().forType(as.type()).readValue(parser);
    } catch (JsonProcessingException malformed) {
      throw malformed;
    } catch (IOException impossible) {
      throw new UncheckedIOException("a string cannot fail to be read", impossible);
    }
  }

  /** A class may write a number as text, so what is not strict must be how the class writes. */
  private <T> T readWithoutCoercion(String json, ValueType<T> as) throws JsonProcessingException {
    try {
      return ValueJson.STRICT.forType(as.type()).readValue(json);
    } catch (MismatchedInputException unfit) {
      T value = readExactly(json, as);
      if (!ValueJson.writesAlike(value, json)) throw unfit;
      return value;
    }
  }

  /** Jackson either cuts 1.9 to an integer or refuses 2.0, too. This refuses only the first. */
  private <T> T readExactly(String json, ValueType<T> as) throws JsonProcessingException {
    JavaType type = mapper.constructType(as.type());
    ObjectReader reader = exact.forType(type);
    try {
      return reader.readValue(json);
    } catch (MismatchedInputException unfit) {
      reader.readValue(WholeNumbers.asIntegers(json).orElseThrow(() -> unfit));
      return mapper.readValue(json, type);
    }
  }

  /** Reads a value. A failure names its key, and the change unless that is empty. */
  <T> T read(String json, ValueType<T> type, String key, String changeId) {
    try {
      return read(json, type);
    } catch (FolkmootException unfit) {
      throw unfit.at(key, changeId);
    }
  }

  /** Reads the {@code value} of an object with a {@code key}. */
  <T> T valueOf(Fields item, String changeId, ValueType<T> type) {
    return read(item.json("value"), type, item.text("key"), changeId);
  }

  /** Reads what a bundle has found. */
  <T> Versioned<T> versioned(String key, Bundle.Result found, ValueType<T> type) {
    String json = new String(found.body(), StandardCharsets.UTF_8);
    return new Versioned<>(key, read(json, type, key, ""), found.number());
  }

  /** Reads an object with {@code key}, {@code value} and {@code version}. */
  <T> Versioned<T> versioned(Fields item, ValueType<T> type) {
    return new Versioned<>(item.text("key"), valueOf(item, "", type), item.number("version"));
  }
}
