package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs scenarios that share one cluster of five nodes. Whichever runs first starts the nodes. Each
 * leaves them running, except {@link Dashboard}, which removes one.
 */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
@Tag("long")
@Tag("alone")
class FiveNodesIT {
  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.unhurried(5, "-Dfolkmoot.placement.balance-after=off");

  static void upUnlessRunning() {
    if (!ground.living().isEmpty()) return;
    Said up = ground.moot("up", "-n", "5");
    assertThat(up.code()).as(up.toString()).isZero();
  }

  @Nested
  @Order(1)
  class Regions extends RegionsScenarios {}

  @Nested
  @Order(2)
  class Pbft extends PbftScenarios {}

  @Nested
  @Order(3)
  class Byzantine extends ByzantineScenarios {}

  @Nested
  @Order(4)
  class NothingLost extends NothingLostScenarios {}

  @Nested
  @Order(5)
  class Dashboard extends DashboardScenarios {}
}
