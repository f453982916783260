package folkmoot.client.transport;

import java.util.Map;

/**
 * Holds a request of the HTTP API.
 *
 * @param path with its query, percent-encoded
 * @param fitsInLine true if it may be a line of {@code /v1/multi}
 */
public record Request(
    String method, String path, Map<String, String> headers, String body, boolean fitsInLine) {}
