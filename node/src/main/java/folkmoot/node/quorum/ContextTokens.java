package folkmoot.node.quorum;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.TokenSeal;
import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.quorum.KeyStateCodec;
import folkmoot.protocol.quorum.ReadContext;
import java.util.List;
import java.util.Optional;

/**
 * Writes contexts as tokens for clients. A token is sealed with its group and key: a context that
 * somebody made up could replace writes that are yet to come.
 */
final class ContextTokens {
  /** That of session tokens is 1. */
  private static final int VERSION = 2;

  /** This version ends with the hashes of fields. */
  private static final int WITH_FIELDS = 3;

  private final String group;
  private final KeyspaceCache keyspaces;

  ContextTokens(String group, KeyspaceCache keyspaces) {
    this.group = group;
    this.keyspaces = keyspaces;
  }

  String seal(String key, ReadContext context) {
    ByteWriter content =
        new ByteWriter()
            .code(context.fields().isEmpty() ? VERSION : WITH_FIELDS)
            .number(context.timeMicros());
    KeyStateCodec.write(context.past(), content);
    if (!context.fields().isEmpty()) content.list(context.fields(), content::bits);
    return seal().seal(content.toBytes(), about(key));
  }

  /** The context of a token; empty if it is none of this key. */
  Optional<ReadContext> open(String key, String token) {
    if (token.isEmpty()) return Optional.of(ReadContext.NONE);
    return seal().open(token, about(key)).flatMap(ContextTokens::read);
  }

  static Optional<ReadContext> read(byte[] content) {
    if (content.length == 0 || (content[0] != VERSION && content[0] != WITH_FIELDS))
      return Optional.empty();
    try {
      return Optional.of(
          ByteReader.readAll(
              content,
              from -> {
                int version = from.code();
                long timeMicros = from.number();
                return new ReadContext(
                    KeyStateCodec.readVector(from),
                    timeMicros,
                    version == VERSION ? List.of() : from.list(from::bits));
              }));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /** A keyspace of this strategy is only created in a catalog with a key. */
  private TokenSeal seal() {
    return keyspaces.tokenSeal().orElseThrow();
  }

  private byte[] about(String key) {
    return new ByteWriter().text(group).text(key).toBytes();
  }
}
