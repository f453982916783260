package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Splits a keyspace under the Java client of the last release that does not know splits. */
@Tag("older-releases")
class OlderClientSplitIT {
  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.unhurried(3, "-Dfolkmoot.placement.balance-after=off");

  @Test
  void aBankKeepsEachBalanceWhileNodesAreKilled() throws Exception {
    Path release = Release.launcher(Release.OF_FORMAT_17);
    Said up = ground.moot("up", "-n", "3");
    assertThat(up.code()).as("%s", up).isZero();
    new BankUnderSplits(ground).assertEachBalanceIsKept(release);
  }
}
