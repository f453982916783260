package folkmoot.deploy.endtoend;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.HashSet;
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
    FRAME,
    PAYLOAD,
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
  private final int peerFormat;
  private final Object frames;
  private final Object messages;

  /** Messages are encoded for a peer whose release has this format. */
  Codecs(ClassLoader release, int peerFormat) throws ReflectiveOperationException {
    this.release = release;
    this.peerFormat = peerFormat;
    frames = ofTransport("FrameSerializer").getConstructor().newInstance();
    messages = ofTransport("WireCodec").getConstructor().newInstance();
  }

  Object decode(Codec codec, String group, byte[] bytes) throws ReflectiveOperationException {
    return switch (codec) {
      case FRAME -> call(frames, "fromBinary", bytes, "F");
      case PAYLOAD -> call(ofTransport("Payload"), "read", bytes);
      case MESSAGE -> call(messages, "decode", bytes);
      case COMMAND -> call(ofProtocol("store.StoreCommandCodec"), "decode", bytes);
      case PBFT_MESSAGE -> call(ofProtocol("pbft.MessageCodec"), "decode", group, bytes);
      case PBFT_LOG -> call(ofProtocol("pbft.LogRecordCodec"), "decode", bytes);
      case QUORUM_MESSAGE -> call(ofProtocol("quorum.QuorumMessageCodec"), "decode", bytes);
    };
  }

  byte[] encode(Codec codec, String group, Object value) throws ReflectiveOperationException {
    return (byte[])
        switch (codec) {
          case FRAME -> call(frames, "toBinary", value);
          case PAYLOAD -> throw new IllegalArgumentException("Only a connection writes payloads.");
          case MESSAGE -> encodeMessage(value);
          case COMMAND -> call(ofProtocol("store.StoreCommandCodec"), "encode", value);
          case PBFT_MESSAGE -> call(ofProtocol("pbft.MessageCodec"), "encode", group, value);
          case PBFT_LOG -> call(ofProtocol("pbft.LogRecordCodec"), "encode", value);
          case QUORUM_MESSAGE -> call(ofProtocol("quorum.QuorumMessageCodec"), "encode", value);
        };
  }

  private Object encodeMessage(Object message) throws ReflectiveOperationException {
    try {
      return call(messages, "encode", message, peerFormat);
    } catch (NoSuchMethodException hasOneFormForAllPeers) {
      return call(messages, "encode", message);
    }
  }

  /** Tells whether today's transport would send this message to the peer. */
  boolean isForPeer(Object message) throws ReflectiveOperationException {
    return (int) call(messages, "level", message) <= peerFormat;
  }

  /** Returns the numbers of the messages that are encoded as CBOR. */
  Set<?> registeredNumbers() throws ReflectiveOperationException {
    Field byKind = messages.getClass().getDeclaredField("byKind");
    byKind.setAccessible(true);
    return ((Map<?, ?>) byKind.get(messages)).keySet();
  }

  /** Returns the examples of messages that the tests of the release have. */
  List<?> wireSamples() throws ReflectiveOperationException {
    return (List<?>) call(ofTransport("WireSamples"), "all");
  }

  Sample sampleOf(Codec codec, String group, Object value) throws ReflectiveOperationException {
    String base64 = Base64.getEncoder().encodeToString(encode(codec, group, value));
    return new Sample(codec, group, base64, describe(value));
  }

  /** Returns the frames in the file of a {@link FrameTap}, and all that they carry, each once. */
  List<Sample> trafficIn(Path tapped) throws IOException, ReflectiveOperationException {
    List<Sample> found = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (String frame : Files.readAllLines(tapped)) unpack(Codec.FRAME, "", frame, seen, found);
    return found;
  }

  private void unpack(
      Codec codec, String group, String base64, Set<String> seen, List<Sample> found)
      throws ReflectiveOperationException {
    if (!seen.add(base64)) return;
    JsonNode value = describe(decode(codec, group, Base64.getDecoder().decode(base64)));
    found.add(new Sample(codec, group, base64, value));
    for (JsonNode part : recordsIn(value)) {
      String message = part.path("message").asText();
      String command = part.path("command").asText();
      switch (part.get(TYPE).asText()) {
        case "Frame" -> unpack(Codec.PAYLOAD, "", part.get("payload").asText(), seen, found);
        case "Payload$Whole" -> unpack(Codec.MESSAGE, "", message, seen, found);
        case "ReplicaMessage" -> unpack(Codec.QUORUM_MESSAGE, "", message, seen, found);
        case "SignedMessage" ->
            unpack(Codec.PBFT_MESSAGE, part.get("group").asText(), message, seen, found);
        case "ClientOperation$Write" -> unpack(Codec.COMMAND, "", command, seen, found);
        case "LogEntry" -> {
          if (part.get("kind").asText().equals("COMMAND"))
            unpack(Codec.COMMAND, "", command, seen, found);
        }
        default -> {}
      }
    }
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
  static String nameOf(Class<?> type) {
    return type.getName().substring(type.getPackageName().length() + 1);
  }

  static List<Field> fieldsOf(Class<?> type) {
    List<Field> fields = new ArrayList<>(List.of(type.getDeclaredFields()));
    fields.removeIf(field -> Modifier.isStatic(field.getModifiers()));
    return fields;
  }

  Class<?> ofProtocol(String name) throws ClassNotFoundException {
    return release.loadClass("folkmoot.protocol." + name);
  }

  private Class<?> ofTransport(String name) throws ClassNotFoundException {
    return FrameTap.ofTransport(release, name);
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
