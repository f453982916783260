package orders;

import com.typesafe.config.ConfigFactory;
import folkmoot.client.KeyspaceClient;
import folkmoot.embedded.EmbeddedNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Each instance of the service is a node of one Folkmoot cluster. */
@SpringBootApplication
public class Application {
  public static void main(String[] arguments) {
    SpringApplication.run(Application.class, arguments);
  }

  /** Spring closes the node at the end. */
  @Bean
  EmbeddedNode node(
      @Value("${orders.data}") String data,
      @Value("${orders.node}") String id,
      @Value("${orders.port}") int port,
      @Value("${orders.peers}") String peers,
      @Value("${orders.provider}") String provider) {
    return EmbeddedNode.builder(Path.of(data))
        .nodeId(id)
        .ports(port, port + 10_000)
        .peers(peers)
        .settings(ConfigFactory.parseMap(Map.of("folkmoot.participants.pay.url", provider)))
        .timeout(Duration.ofSeconds(30))
        .entities(Orders.TYPE, Stock.TYPE)
        .start();
  }

  @Bean
  KeyspaceClient shop(EmbeddedNode node) {
    node.ready().join();
    node.client().ensureKeyspace("shop", Map.of("content", "entities", "partitions", 4)).join();
    return node.client().keyspace("shop");
  }
}
