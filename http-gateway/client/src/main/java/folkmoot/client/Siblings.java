package folkmoot.client;

import java.util.List;

/**
 * Holds the values of a key that were written without knowledge of each other.
 *
 * @param values none if the key does not exist
 * @param context for {@link WriteOptions#context}
 */
public record Siblings<T>(List<T> values, String context) {}
