package folkmoot.deploy.endtoend;

import java.io.IOException;
import org.junit.jupiter.api.Tag;

/** The last release that does not know the marks of forgotten groups handles today's tokens. */
@Tag("older-releases")
class OlderTokensIT extends TokensOfARelease {
  OlderTokensIT() throws IOException, InterruptedException {
    super(Release.launcher(Release.OF_FORMAT_18));
  }
}
