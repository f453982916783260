package shop;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.client.FolkmootClient;
import folkmoot.pekko.FolkmootSetup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.Executors;
import org.apache.pekko.Done;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.projection.ProjectionBehavior;

/** Runs one node of the shop. {@code POST /CART/ITEM} adds an item to a cart. */
public final class Shop {
  private Shop() {}

  public static void main(String[] arguments) throws IOException {
    Config config = ConfigFactory.load("shop");
    // The plug-ins share the client that the projection needs for its list.
    FolkmootClient client =
        FolkmootClient.builder(config.getStringList("folkmoot.pekko.urls").toArray(String[]::new))
            .build();
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "shop",
            ActorSystemSetup.create(BootstrapSetup.create(config), FolkmootSetup.create(client)));
    ClusterSharding sharding = ClusterSharding.get(system);
    sharding.init(Entity.of(Cart.TYPE, context -> new Cart(context.getEntityId())));
    ClusterSingleton.get(system)
        .init(
            SingletonActor.of(Sales.create(client.keyspace("default")), "sales")
                .withStopMessage(ProjectionBehavior.stopMessage()));
    HttpServer server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), config.getInt("shop.port")), 0);
    server.createContext("/", exchange -> serve(exchange, sharding));
    server.setExecutor(Executors.newFixedThreadPool(32));
    server.start();
    system.getWhenTerminated().toCompletableFuture().join();
    System.exit(0);
  }

  private static void serve(HttpExchange exchange, ClusterSharding sharding) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      if (!exchange.getRequestMethod().equals("POST") || !path.matches("(/[\\w-]{1,64}){2}")) {
        exchange.sendResponseHeaders(400, -1);
        return;
      }
      String[] parts = path.split("/", -1);
      int status =
          sharding
              .entityRefFor(Cart.TYPE, parts[1])
              .<Done>ask(replyTo -> new Cart.Add(parts[2], replyTo), Duration.ofSeconds(3))
              .handle((done, unknown) -> unknown == null ? 204 : 504)
              .toCompletableFuture()
              .join();
      exchange.sendResponseHeaders(status, -1);
    }
  }
}
