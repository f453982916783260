package folkmoot.client;

/**
 * Holds a key with its value. A write with {@link WriteOptions#ifVersion} replaces exactly this
 * version.
 */
public record Versioned<T>(String key, T value, long version) {}
