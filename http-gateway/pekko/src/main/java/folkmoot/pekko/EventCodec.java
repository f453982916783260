package folkmoot.pekko;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.client.NewEvent;
import folkmoot.client.StoredEvent;
import java.util.HashSet;
import java.util.Set;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.serialization.Serialization;
import scala.jdk.javaapi.CollectionConverters;

/** Turns the events of Pekko into those of a stream, and back. */
record EventCodec(Serialization serialization) {
  /** Only events of this type have tags, so a node can leave the others out. */
  static final String TAGGED = "tagged";

  /** Takes the sequence number of a rejected event, since the versions of a stream have no gaps. */
  static final NewEvent FILLER = new NewEvent("rejected", NullNode.instance);

  NewEvent encode(PersistentRepr event) {
    Object payload = event.payload() instanceof Tagged tagged ? tagged.payload() : event.payload();
    ObjectNode data = Payload.of(payload, serialization).toJson().put("writer", event.writerUuid());
    if (!event.manifest().isEmpty()) data.put("adapterManifest", event.manifest());
    // Only a copied event has a time of its own.
    if (event.timestamp() != 0) data.put("timestamp", event.timestamp());
    if (event.metadata().isDefined())
      data.set("metadata", Payload.of(event.metadata().get(), serialization).toJson());
    if (!(event.payload() instanceof Tagged tagged) || tagged.tags().isEmpty())
      return new NewEvent("event", data);
    CollectionConverters.asJava(tagged.tags()).forEach(data.putArray("tags")::add);
    return new NewEvent(TAGGED, data);
  }

  static boolean isFiller(StoredEvent event) {
    return event.type().equals(FILLER.type());
  }

  static Set<String> tags(StoredEvent event) {
    Set<String> tags = new HashSet<>();
    event.data().path("tags").forEach(tag -> tags.add(tag.asText()));
    return tags;
  }

  static long timestamp(StoredEvent event) {
    return event.data().path("timestamp").asLong(event.at().toEpochMilli());
  }

  PersistentRepr decode(StoredEvent stored) {
    JsonNode data = stored.data();
    PersistentRepr event =
        PersistentRepr.apply(
                Payload.of(data).value(serialization),
                stored.version(),
                stored.stream(),
                data.path("adapterManifest").asText(),
                false,
                ActorRef.noSender(),
                data.path("writer").asText())
            .withTimestamp(timestamp(stored));
    return data.has("metadata")
        ? event.withMetadata(Payload.of(data.get("metadata")).value(serialization))
        : event;
  }
}
