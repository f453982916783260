package folkmoot.protocol.entity;

import folkmoot.protocol.once.Digest;

/**
 * A command of a client.
 *
 * @param key of its receipt
 * @param request the digest of the command
 * @param rememberMillis how long its receipt lives
 * @param lastRunMillis after this time an earlier receipt may be gone, so it must not run
 */
public record Asked(
    Message message, String key, Digest request, long rememberMillis, long lastRunMillis)
    implements Input {}
