package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.SessionTokenSigner;
import folkmoot.protocol.token.Point;
import folkmoot.protocol.token.SessionToken;
import java.io.IOException;
import java.net.URLClassLoader;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The classes of the previous release handle today's session tokens. No node runs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class ReleasedTokensIT {
  private static final byte[] KEY = new byte[SessionTokenSigner.KEY_BYTES];
  private static final SessionTokenSigner SIGNER = new SessionTokenSigner(KEY);

  private URLClassLoader released;
  private Object releasedSigner;

  @BeforeAll
  void load() throws IOException, InterruptedException, ReflectiveOperationException {
    released = Release.classes(Release.previous(), "*.jar");
    releasedSigner =
        released
            .loadClass(SessionTokenSigner.class.getName())
            .getConstructor(byte[].class)
            .newInstance((Object) KEY);
  }

  @AfterAll
  void close() throws IOException {
    released.close();
  }

  private Object open(SessionToken token) throws ReflectiveOperationException {
    Object opened =
        releasedSigner
            .getClass()
            .getMethod("open", String.class)
            .invoke(releasedSigner, SIGNER.seal(token));
    return ((Optional<?>) opened).orElseThrow();
  }

  /** Merges as the release does, and passes the result back as a client would. */
  private SessionToken mergedByRelease(String method, SessionToken one, SessionToken other)
      throws ReflectiveOperationException {
    Class<?> type = released.loadClass(SessionToken.class.getName());
    Object merged = type.getMethod(method, type).invoke(open(one), open(other));
    Object text = releasedSigner.getClass().getMethod("seal", type).invoke(releasedSigner, merged);
    return SIGNER.open((String) text).orElseThrow();
  }

  private static SessionToken drawn(Random random, int groups) {
    SessionToken token = SessionToken.EMPTY;
    for (int group = 0; group < groups; group++)
      token = token.and("a.2." + random.nextInt(256), new Point(1, 1 + random.nextInt(9)));
    return token;
  }

  @Test
  void theReleasePassesTheMarksOn() throws ReflectiveOperationException {
    SessionToken token = SessionToken.EMPTY;
    for (int group = 0; group <= SessionToken.MOST; group++)
      token = token.and("a.2." + group, new Point(1, 1));
    SessionToken more = SessionToken.EMPTY.and("b.3.0", new Point(1, 1));
    assertThat(mergedByRelease("and", token, more).mayHaveForgotten("a.2.0")).isTrue();
  }

  /** Copies of both releases apply the same entries, and are compared by their hashes. */
  @Test
  void bothReleasesComputeTheSameDependenciesOfAState() throws ReflectiveOperationException {
    Random random = new Random(1);
    SessionToken state = drawn(random, 1);
    for (int write = 0; write < 100; write++) {
      SessionToken seen = drawn(random, 1 + random.nextInt(write + 1));
      SessionToken expected = mergedByRelease("andInState", state, seen);
      state = state.andInState(seen);
      assertThat(state).isEqualTo(expected);
    }
  }
}
