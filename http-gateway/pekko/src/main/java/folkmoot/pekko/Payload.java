package folkmoot.pekko;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Base64;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;

/** Holds an object as a serializer of Pekko has written it. In JSON, its bytes are in base64. */
@SuppressWarnings("ArrayRecordComponent") // Nobody compares payloads.
record Payload(int serializer, String manifest, byte[] bytes) {

  static Payload of(Object value, Serialization serialization) {
    Serializer serializer = serialization.findSerializerFor(value);
    return new Payload(
        serializer.identifier(),
        Serializers.manifestFor(serializer, value),
        serialization.serialize(value).get());
  }

  static Payload of(JsonNode json) {
    if (!json.path("serializer").isInt())
      throw new IllegalStateException(
          "The stream has data that no Pekko plug-in has written: give them a keyspace of their own");
    return new Payload(
        json.path("serializer").asInt(),
        json.path("manifest").asText(),
        Base64.getDecoder().decode(json.path("bytes").asText()));
  }

  ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("serializer", serializer);
    if (!manifest.isEmpty()) json.put("manifest", manifest);
    return json.put("bytes", Base64.getEncoder().encodeToString(bytes));
  }

  Object value(Serialization serialization) {
    return serialization.deserialize(bytes, serializer, manifest).get();
  }
}
