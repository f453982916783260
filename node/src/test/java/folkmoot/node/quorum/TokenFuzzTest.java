package folkmoot.node.quorum;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.SessionTokenSigner;
import folkmoot.gateway.TokenSeal;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.quorum.Dot;
import folkmoot.protocol.quorum.KeyStateCodec;
import folkmoot.protocol.quorum.VersionVector;
import folkmoot.protocol.quorum.Writer;
import folkmoot.protocol.token.Point;
import folkmoot.protocol.token.SessionToken;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Fuzz target: session tokens and contexts, as text and as content behind a valid seal. */
class TokenFuzzTest {
  private static final byte[] KEY = new byte[TokenSeal.KEY_BYTES];
  private static final TokenSeal SEAL = new TokenSeal(KEY);
  private static final SessionTokenSigner SESSIONS = new SessionTokenSigner(KEY);
  private static final byte[] NOTHING = {};

  static List<byte[]> seeds() {
    SessionToken session =
        new SessionToken(
            new TreeMap<>(Map.of("a.1.0", new Point(2, 300, true), "b", new Point(1, 1, false))));
    ByteWriter context = new ByteWriter().code(2).number(1_798_000_000_000_000L);
    KeyStateCodec.write(VersionVector.EMPTY.with(new Dot(new Writer("node-1", 7), 3)), context);
    String text = SESSIONS.seal(session);
    return List.of(text.getBytes(UTF_8), SEAL.open(text, NOTHING).orElseThrow(), context.toBytes());
  }

  static boolean read(byte[] input) {
    Optional<SessionToken> session =
        SESSIONS.open(new String(input, UTF_8)).or(() -> SESSIONS.open(SEAL.seal(input, NOTHING)));
    session
        .filter(token -> !token.seen().isEmpty())
        .ifPresent(token -> assertThat(SESSIONS.open(SESSIONS.seal(token))).contains(token));
    return ContextTokens.read(input).isPresent() || session.isPresent();
  }

  @Test
  void theSeedsAreValid() throws Exception {
    for (byte[] seed : seeds()) assertThat(read(seed)).as(new String(seed, UTF_8)).isTrue();
  }

  @Test
  void aContextThatIsCutShortIsNone() {
    assertThat(read(new byte[] {2, 1})).isFalse();
  }
}
