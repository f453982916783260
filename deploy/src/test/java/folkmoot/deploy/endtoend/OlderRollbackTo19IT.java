package folkmoot.deploy.endtoend;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Goes forward and back between this version and the release of format 19. */
@Tag("older-releases")
class OlderRollbackTo19IT extends RollingBackWithEvents {
  @RegisterExtension static final LocalClusterExtension ground = newGround();

  OlderRollbackTo19IT() {
    super(ground);
  }

  @BeforeAll
  void startTheRelease() throws IOException, InterruptedException, ReflectiveOperationException {
    startWithEvents(Release.launcher(Release.OF_FORMAT_19), List.of());
    awaitTheFormatOfTheRelease();
  }

  @Test
  @Order(1)
  void anUpgradeWithAPinnedFormatKeepsTheWayBackOpen() throws IOException {
    upgradeWithAPin(() -> {});
  }

  @Test
  @Order(2)
  void theReleaseReadsAllThatThisOneHasWritten() throws IOException {
    rollBack(() -> {});
  }

  @Test
  @Order(3)
  void anUpgradeWithoutAPinKeepsAllData() throws IOException {
    upgradeForGood();
  }
}
