package orders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs one instance of the packaged jar. */
class OrdersIT {
  @Test
  void oneInstanceShowsAnOrderLiveAndTakesItsPayment(@TempDir Path folder) throws Exception {
    try (Instances shop = new Instances(folder, "instance")) {
      shop.start(0, Instances.JAR);
      shop.send(0, "POST", "/stock/tea", "{\"count\":3,\"cents\":500}");
      try (Stream<String> events = shop.lines(0, "/open-orders")) {
        shop.send(0, "PUT", "/orders/1", "{\"sku\":\"tea\",\"count\":2}");
        assertTrue(
            CompletableFuture.supplyAsync(
                    () -> events.anyMatch(line -> line.contains("\"PAYING\"")))
                .get(Instances.PATIENCE.toSeconds(), TimeUnit.SECONDS));
      }
      assertEquals("payment-1", shop.send(0, "GET", "/orders/1/result", "").get("note").asText());
      shop.send(0, "PUT", "/orders/2", "{\"sku\":\"tea\",\"count\":2}");
      assertEquals(
          "out_of_stock", shop.send(0, "GET", "/orders/2/result", "").get("note").asText());
      for (int id = 3; id <= 5; id++)
        shop.send(0, "PUT", "/orders/" + id, "{\"customer\":\"ann\",\"sku\":\"tea\",\"count\":9}");
      JsonNode newest = shop.send(0, "GET", "/customers/ann/orders?limit=2", "");
      assertEquals(List.of("5", "4"), newest.findValuesAsText("key"));
      JsonNode older =
          shop.send(0, "GET", "/customers/ann/orders?cursor=" + newest.get("cursor").asText(), "");
      assertEquals(List.of("3"), older.findValuesAsText("key"));
      assertTrue(older.get("cursor").isNull());
      assertTrue(shop.lines(0, "/").anyMatch(line -> line.contains("Open orders")));
      assertEquals(
          "UP",
          shop.send(0, "GET", "/actuator/health", "").at("/components/folkmoot/status").asText());
      assertEquals(
          "UP", shop.send(0, "GET", "/actuator/health/readiness", "").get("status").asText());
      assertTrue(
          shop.send(0, "GET", "/actuator/metrics", "").toString().contains("folkmoot_activity_"));
    }
  }
}
