package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.cluster.SecureFolder;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs scenarios that share one cluster with TLS and tokens. It has two nodes until {@link Tls}
 * replaces its CA and adds a third.
 */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
@Tag("long")
class SecureIT {
  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.unhurried(3, "-Dfolkmoot.tls.reload-interval=200ms");

  @BeforeAll
  static void up() {
    Said up = ground.moot("up", "--secure", "-n", "2");
    assertThat(up.code()).as(up.toString()).isZero();
    assertThat(up.out())
        .contains("https://", SecureFolder.in(ground.home()).adminToken().toString());
  }

  @Nested
  @Order(1)
  class Monitoring extends MonitoringScenarios {}

  @Nested
  @Order(2)
  class AccessPage extends AccessPageScenarios {}

  @Nested
  @Order(3)
  class Tls extends TlsScenarios {}

  @Nested
  @Order(4)
  class SingleFileClients extends ClientsScenarios {}
}
