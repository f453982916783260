package folkmoot.deploy.endtoend;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Calls the codecs of any release, or today's, by reflection. It describes their values as JSON, so
 * that those of two releases can be compared.
 */
final class Codecs {
  /** The field of a description that has the name of the class. */
  static final String TYPE = "@";

  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final String NEVER = "" + Long.MAX_VALUE;

  enum Codec {
    MESSAGE,
    COMMAND,
    PBFT_MESSAGE,
    PBFT_LOG,
    QUORUM_MESSAGE
  }

  /**
   * Holds bytes, and the value for which they stand.
   *
   * @param group is part of the bytes of a PBFT message, and else empty
   */
  record Sample(Codec codec, String group, String base64, JsonNode value) {
    byte[] bytes() {
      return Base64.getDecoder().decode(base64);
    }
  }

  private final ClassLoader release;
  private Object messages;

  Codecs(ClassLoader release) {
    this.release = release;
  }

  Object decode(Codec codec, String group, byte[] bytes) throws ReflectiveOperationException {
    return switch (codec) {
      case MESSAGE -> call(messages(), "decode", bytes);
      case COMMAND -> call(ofProtocol("store.StoreCommandCodec"), "decode", bytes);
      case PBFT_MESSAGE -> call(ofProtocol("pbft.MessageCodec"), "decode", group, bytes);
      case PBFT_LOG -> call(ofProtocol("pbft.LogRecordCodec"), "decode", bytes);
      case QUORUM_MESSAGE -> call(ofProtocol("quorum.QuorumMessageCodec"), "decode", bytes);
    };
  }

  byte[] encode(Codec codec, String group, Object value) throws ReflectiveOperationException {
    return (byte[])
        switch (codec) {
          case MESSAGE -> encodeMessage(value);
          case COMMAND -> call(ofProtocol("store.StoreCommandCodec"), "encode", value);
          case PBFT_MESSAGE -> call(ofProtocol("pbft.MessageCodec"), "encode", group, value);
          case PBFT_LOG -> call(ofProtocol("pbft.LogRecordCodec"), "encode", value);
          case QUORUM_MESSAGE -> call(ofProtocol("quorum.QuorumMessageCodec"), "encode", value);
        };
  }

  /** 1.1.0 asks for the format of the peer. */
  private Object encodeMessage(Object message) throws ReflectiveOperationException {
    try {
      return call(messages(), "encode", message, Since.SORTED_INDEXES);
    } catch (NoSuchMethodException hasOneFormForAllPeers) {
      return call(messages(), "encode", message);
    }
  }

  /** The first release has this codec in another package, and is not asked for it. */
  private Object messages() throws ReflectiveOperationException {
    if (messages == null) messages = ofTransport("WireCodec").getConstructor().newInstance();
    return messages;
  }

  /** Returns the examples of messages that the tests of the release have. */
  List<?> wireSamples() throws ReflectiveOperationException {
    return (List<?>) call(ofTransport("WireSamples"), "all");
  }

  Sample sampleOf(Codec codec, String group, Object value) throws ReflectiveOperationException {
    String base64 = Base64.getEncoder().encodeToString(encode(codec, group, value));
    return new Sample(codec, group, base64, describe(value));
  }

  Sample sampleOfStored(Codec codec, byte[] bytes) throws ReflectiveOperationException {
    String base64 = Base64.getEncoder().encodeToString(bytes);
    return new Sample(codec, "", base64, describe(decode(codec, "", bytes)));
  }

  /** Returns the descriptions of all objects in a description, at any depth. */
  static List<JsonNode> recordsIn(JsonNode value) {
    List<JsonNode> records = new ArrayList<>();
    if (value.isObject()) records.add(value);
    for (JsonNode part : value) records.addAll(recordsIn(part));
    return records;
  }

  /** Tells whether a described field says nothing, as one does that a later release has added. */
  static boolean isEmpty(JsonNode value) {
    return value.isContainerNode()
        ? value.isEmpty()
        : value.isNull() || Set.of("", "0", "false", NEVER).contains(value.asText());
  }

  static JsonNode describe(Object value) throws ReflectiveOperationException {
    if (value == null) return JSON.nullNode();
    if (value instanceof Optional<?> optional) return describe(optional.orElse(null));
    if (value instanceof byte[] bytes)
      return JSON.textNode(Base64.getEncoder().encodeToString(bytes));
    if (value instanceof int[] numbers) return describe(Arrays.stream(numbers).boxed().toList());
    if (value instanceof long[] numbers) return describe(Arrays.stream(numbers).boxed().toList());
    if (value instanceof Map<?, ?> map) return describe(map.entrySet());
    if (value instanceof Map.Entry<?, ?> entry)
      return describe(List.of(entry.getKey(), entry.getValue()));
    if (value instanceof Collection<?> items) {
      ArrayNode described = JSON.arrayNode();
      for (Object item : items) described.add(describe(item));
      return described;
    }
    if (value instanceof Enum<?> constant) return JSON.textNode(constant.name());
    if (!value.getClass().getName().startsWith("folkmoot.")) return JSON.textNode(value.toString());
    ObjectNode described = JSON.objectNode().put(TYPE, nameOf(value.getClass()));
    for (Field field : fieldsOf(value.getClass())) {
      field.setAccessible(true);
      described.set(field.getName(), describe(field.get(value)));
    }
    return described;
  }

  /** The name lacks the package, because classes move. */
  private static String nameOf(Class<?> type) {
    return type.getName().substring(type.getPackageName().length() + 1);
  }

  private static List<Field> fieldsOf(Class<?> type) {
    List<Field> fields = new ArrayList<>(List.of(type.getDeclaredFields()));
    fields.removeIf(field -> Modifier.isStatic(field.getModifiers()));
    return fields;
  }

  Class<?> ofProtocol(String name) throws ClassNotFoundException {
    return release.loadClass("folkmoot.protocol." + name);
  }

  private Class<?> ofTransport(String name) throws ClassNotFoundException {
    return release.loadClass("folkmoot.node.transport." + name);
  }

  /** Calls a method of an object, or a static one of a class, whatever its visibility. */
  static Object call(Object target, String name, Object... arguments)
      throws ReflectiveOperationException {
    Class<?> type = target instanceof Class<?> named ? named : target.getClass();
    for (Method method : type.getDeclaredMethods()) {
      if (!method.getName().equals(name) || !takes(method.getParameterTypes(), arguments)) continue;
      method.setAccessible(true);
      try {
        return method.invoke(target, arguments);
      } catch (InvocationTargetException failed) {
        throw failed.getCause() instanceof RuntimeException cause
            ? cause
            : new IllegalStateException(failed);
      }
    }
    throw new NoSuchMethodException(type.getName() + "." + name);
  }

  private static boolean takes(Class<?>[] parameters, Object[] arguments) {
    return parameters.length == arguments.length
        && IntStream.range(0, parameters.length)
            .allMatch(
                at -> parameters[at].isPrimitive() || parameters[at].isInstance(arguments[at]));
  }
}
