/**
 * Checks JSON in its encoded form (RFC 8259). Values are stored and returned as the bytes that the
 * client sent, and never converted to trees.
 *
 * <p>The checks are stricter than those of a general parser: UTF-8 only (no byte order mark,
 * overlong form or encoded surrogate), exactly one value, and nothing after it. {@link UnicodeText}
 * decodes a text with a byte order mark before.
 */
package folkmoot.gateway.json;
