package folkmoot.deploy.endtoend;

import java.io.IOException;
import org.junit.jupiter.api.Tag;

/** The classes of the latest release handle today's session tokens. */
@Tag("long")
class ReleasedTokensIT extends TokensOfARelease {
  ReleasedTokensIT() throws IOException, InterruptedException {
    super(Release.previous());
  }
}
