package folkmoot.deploy.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.terminal.Failure;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Two orders reserve stock, pay and ship. The payment of the second fails. */
final class SagaPhase implements Phase {
  private static final int PRICE = 70;

  @Override
  public String name() {
    return "a saga";
  }

  @Override
  public void play(Scene scene) {
    scene
        .narrator()
        .say(
            "Stock and money are in two keyspaces, so no transaction covers an order. A saga does.");
    scene.command("keyspace", "create", Scene.MONEY);
    fill(scene, "{\"shelf\":5,\"reserved\":0,\"shipped\":0}");
    fill(scene.in(Scene.MONEY), "{\"customer\":100,\"shop\":0}");
    scene
        .narrator()
        .say("The shelf has 5 items at 70 each. A customer with 100 orders twice: POST /v1/sagas");
    String first = order(scene, scene.nodes().get(0)).path("state").asText();
    scene
        .narrator()
        .found("the first order is reserved, paid and shipped", first.equals("completed"), first);
    JsonNode second = order(scene, scene.nodes().get(1));
    String end = second.path("state").asText() + " after " + second.path("cause").asText();
    scene
        .narrator()
        .found(
            "the second payment fails, and the reservation is undone",
            end.startsWith("compensated after pay:"),
            end);
    String stock = read(scene, "shelf", "reserved", "shipped");
    scene
        .narrator()
        .found("the stock adds up to 5", stock.equals("shelf 4, reserved 0, shipped 1"), stock);
    String money = read(scene.in(Scene.MONEY), "customer", "shop");
    scene.narrator().found("the money adds up to 100", money.equals("customer 30, shop 70"), money);
    scene.command("keyspace", "drop", Scene.MONEY);
  }

  private static void fill(Scene scene, String values) {
    post(
        scene.nodes().get(0),
        "/v1/keyspaces/" + scene.keyspace() + "/batch",
        "{\"updates\":" + values + "}");
  }

  private static JsonNode order(Scene scene, ClusterNode node) {
    String steps =
        String.join(
            ",",
            step("reserve", Scene.KEYSPACE, "shelf", "reserved", 1),
            step("pay", Scene.MONEY, "customer", "shop", PRICE),
            step("ship", Scene.KEYSPACE, "reserved", "shipped", 1));
    String id =
        post(node, "/v1/sagas", "{\"name\":\"moot-demo\",\"steps\":[" + steps + "]}")
            .path("id")
            .asText();
    // Ctrl-C does not end this wait: a saga whose keyspaces are dropped gets stuck.
    String[] words = {"saga", "show", id, "--wait", "30s"};
    scene.narrator().types(words);
    return scene.moot().run(words).result();
  }

  /** Repeats the request while a new keyspace has no leader yet. */
  private static JsonNode post(ClusterNode node, String path, String body) {
    try (RetryingClient client =
        new RetryingClient(List.of(node), 0, Scene.PATIENCE, "demo", perhapsApplied -> {})) {
      HttpAnswer answer = client.insist("POST", path, body.getBytes(UTF_8));
      if (!answer.ok()) throw Failure.unavailable("the demo cannot go on: " + answer.error());
      return answer.json();
    }
  }

  /** The action moves an amount if there is enough, and the compensation moves it back. */
  private static String step(String name, String keyspace, String from, String to, int amount) {
    return String.format(
        Locale.ROOT,
        """
        {"name":"%1$s",
         "action":{"txn":{"keyspace":"%2$s","compare":[{"key":"%3$s","op":"ge","value":%5$d}],
           "then":[{"increment":{"key":"%3$s","by":-%5$d}},{"increment":{"key":"%4$s","by":%5$d}}]}},
         "compensation":{"txn":{"keyspace":"%2$s",
           "then":[{"increment":{"key":"%4$s","by":-%5$d}},{"increment":{"key":"%3$s","by":%5$d}}]}}}
        """,
        name,
        keyspace,
        from,
        to,
        amount);
  }

  private static String read(Scene scene, String... keys) {
    return Stream.of(keys)
        .map(key -> key + " " + scene.strong(scene.nodes().get(2), key).orElse("unknown"))
        .collect(Collectors.joining(", "));
  }
}
