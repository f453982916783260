package folkmoot.deploy.endtoend;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The release of format 19 is the last one that wrote a PBFT log anew. */
@Tag("older-releases")
class OlderPbftLogIT extends PbftLogRollbackIT {
  @Override
  Path release() throws IOException, InterruptedException {
    return Release.launcher(Release.OF_FORMAT_19);
  }
}
