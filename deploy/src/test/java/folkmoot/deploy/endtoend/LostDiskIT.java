package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.node.InProcessNode;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A node of three loses its disk and comes back on an empty one, and it is said that the old one is
 * gone. Then the old one is found again, and the new one is lost, too.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class LostDiskIT extends CrdtNodes {
  private static final int LOST = 2;
  private static final String DISK = "/v1/cluster/nodes/node-3/disk";

  @Test
  @Order(1)
  void theNodeWritesOnWithWhatOthersHaveOfTheLostDisk() throws IOException {
    done(LOST, "views?w=all", "g_counter", "increment", ",'by':5");
    done(LOST, "songs?w=all", "or_set", "add", ",'value':'first'");
    done(LOST, "stock?w=all", "bounded_counter", "increment", ",'by':10");
    done(LOST, "letter?w=all", "text", "insert", ",'position':0,'text':'milk'");
    nodes.get(LOST).crash();
    Files.move(nodes.get(LOST).data(), found());
    startAgain();
    done(LOST, "views", "g_counter", "increment", ",'by':1");

    HttpAnswer said = send(0, "PUT", DISK, "");
    assertThat(said.status()).as(said.text()).isEqualTo(200);
    assertThat(said.json().get("nodeId").asText()).isEqualTo("node-3");
    nodes.get(LOST).awaitReady();
    assertThat(nodes.get(LOST).role()).as("the new disk votes").isNotEqualTo("learner");
    done(LOST, "views", "g_counter", "increment", ",'by':1");
    done(LOST, "songs", "or_set", "add", ",'value':'second'");
    done(LOST, "letter", "text", "insert", ",'position':4,'text':', bread'");
    everyNodeShows("views", "7");
    everyNodeShows("songs", "['first','second']");
    everyNodeShows("letter", "'milk, bread'");
    assertThat(ops(LOST, "stock", "bounded_counter", "decrement", ",'by':1").status())
        .as("what the lost disk may have sold is not sold again")
        .isEqualTo(409);
    assertThat(send(1, "PUT", DISK, "").text()).isEqualTo(said.text());
  }

  @Test
  @Order(2)
  void theDiskThatWasSaidToBeGoneIsNotLetIn() throws IOException {
    InProcessNode node = nodes.get(LOST);
    Path present = ground.home().resolve("present");
    node.crash();
    Files.move(node.data(), present);
    Files.move(found(), node.data());
    RawNode process = new RawNode(ground, LOST + 1).start();

    assertThat(process.exitCode()).as(process.log()).isEqualTo(2);
    assertThat(process.log()).contains("folkmoot: it was said that node-3 is on disk");
    Files.move(node.data(), found());
    Files.move(present, node.data());
    startAgain();
    done(LOST, "views", "g_counter", "increment", ",'by':1");
    everyNodeShows("views", "8");
    everyNodeShows("letter", "'milk, bread'");
  }

  /** Nobody can mistake it for the one that the node was said to be on. */
  @Test
  @Order(3)
  void anotherEmptyDiskIsLetInOnceItIsSaid() {
    InProcessNode node = nodes.get(LOST);
    done(LOST, "views?w=all", "g_counter", "increment", ",'by':1");
    node.crash();
    node.wipe();
    node.start();
    Poll.until(node::toString, () -> node.reason().contains("it was said that node-3"));
    Poll.untilAsserted(() -> {
      HttpAnswer said = send(1, "PUT", DISK, "");
      assertThat(said.status()).as(said.text()).isEqualTo(200);
    });

    awaitEachOther();
    done(LOST, "views", "g_counter", "increment", ",'by':1");
    everyNodeShows("views", "10");
    everyNodeShows("songs", "['first','second']");
  }

  private Path found() {
    return ground.home().resolve("found");
  }

  private void startAgain() {
    InProcessNode node = nodes.get(LOST);
    node.start();
    Poll.until(node::toString, () -> node.role().equals("learner") || node.isReady());
    awaitEachOther();
  }
}
