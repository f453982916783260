package folkmoot.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;

/**
 * Holds an event of a stream.
 *
 * @param version counts the events of its stream, from 1
 * @param position counts the events of all streams of its partition, from 1
 */
public record StoredEvent(
    String stream, long version, long position, String type, JsonNode data, Instant at) {}
