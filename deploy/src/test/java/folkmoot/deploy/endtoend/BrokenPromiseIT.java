package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A leader of this cluster answers strong reads without asking the others. {@code moot check} and
 * {@code moot demo} find the violation, and end with exit code 7.
 */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BrokenPromiseIT {
  /** Only a leader is gullible, so the node that is cut off must still lead when that happens. */
  @RegisterExtension
  static final LocalClusterExtension ground = LocalClusterExtension.withElectionTimeout(3, 2);

  @BeforeAll
  static void up() {
    Said up = ground.mootOf(GullibleStub.class, "up", "-n", "3");
    assertThat(up.code()).as(up.toString()).isZero();
  }

  @Test
  void demoTellsWhichPromiseIsBroken() {
    Said said = ground.moot("demo", "--json");

    assertThat(said.code()).as(said.toString()).isEqualTo(7);
    List<String> broken = new ArrayList<>();
    for (JsonNode each : said.json().get("promises")) {
      if (!each.get("held").asBoolean()) broken.add(each.get("promise").asText());
    }
    assertThat(broken).contains("the minority reads nothing as strong, which might be old");
    assertThat(said.json().get("broken").asInt()).isEqualTo(broken.size());
  }

  /** It runs first, so that it does not depend on what the partitions of the demo have left. */
  @Test
  @Order(1)
  void checkFindsReadsThatAreNotLinearizable() throws IOException {
    Path folder = ground.file("check");
    // By this seed every partition cuts the leader off, both ways.
    String[] options = {
      "--seconds",
      "10",
      "--fault-duration",
      "9000",
      "--nemesis",
      "partition",
      "--levels",
      "strong",
      "--seed",
      "9"
    };
    Said said = CheckRuns.check(ground, folder, options);
    assertThat(said.code()).as(said.toString()).isEqualTo(7);
    assertThat(said.json().get("violations").asInt()).isPositive();
    JsonNode verdict = said.json().get("verdicts").get(0);
    assertThat(verdict.get("promise").asText()).isEqualTo("linearizable");
    assertThat(verdict.get("verdict").asText()).isEqualTo("violation");
    assertThat(Files.readString(folder.resolve("check.html"))).contains("violation");
  }
}
