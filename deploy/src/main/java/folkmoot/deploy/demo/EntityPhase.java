package folkmoot.deploy.demo;

import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.protocol.entity.EntityRefusals;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The example bank makes a transfer now, and one by a timer whose host is killed meanwhile. */
final class EntityPhase implements Phase {
  private static final String TYPE = "bank-account";

  @Override
  public String name() {
    return "entities";
  }

  @Override
  public void play(Scene scene) {
    scene
        .narrator()
        .say(
            "An entity is an actor with your code and a replicated state. These are the accounts of deploy/examples/bank.");
    scene.command("keyspace", "create", Scene.BANK, "--content", "entities");
    if (lacksExample(scene)) {
      scene.narrator().say("These nodes run without that example, so this phase is left out.");
      return;
    }
    ask(scene, "Deposit", "{\"amount\":100}");
    ask(scene, "Transfer", "{\"to\":\"bob\",\"amount\":30}");
    String reason =
        scene
            .moot()
            .run(
                "entity",
                "ask",
                Scene.BANK,
                TYPE,
                "ann",
                "Transfer",
                "{\"to\":\"bob\",\"amount\":71}")
            .result()
            .path("reason")
            .asText();
    scene.narrator().found("a transfer of 71 is rejected", reason.equals("no_funds"), reason);

    ClusterNode host = scene.in(Scene.BANK).awaitLeader(scene.nodes());
    ask(
        scene,
        "Order",
        "{\"reference\":\"rent\",\"transfer\":{\"to\":\"bob\",\"amount\":50},\"delayMillis\":2000}");
    scene
        .narrator()
        .say("That timer is due in 2 s. Its host, " + host.id() + ", will not live so long.");
    scene.command("kill", host.id());
    scene.await(() -> balances(scene).equals("ann 20, bob 80"));
    scene.command("restart", host.id());
    String balances = balances(scene);
    scene
        .narrator()
        .found(
            "the timer has fired once, and each transfer has arrived once",
            balances.equals("ann 20, bob 80"),
            balances);
    scene.command("keyspace", "drop", Scene.BANK);
  }

  /** A node that has the type refuses an unknown command with another code. */
  private static boolean lacksExample(Scene scene) {
    return scene
        .moot()
        .run("entity", "ask", Scene.BANK, TYPE, "ann", "None", "{}")
        .result()
        .path("code")
        .asText()
        .equals(EntityRefusals.UNKNOWN_TYPE);
  }

  private static void ask(Scene scene, String command, String fields) {
    scene.command("entity", "ask", Scene.BANK, TYPE, "ann", command, fields);
  }

  private static String balances(Scene scene) {
    return Stream.of("ann", "bob")
        .map(id ->
            id
                + " "
                + scene
                    .moot()
                    .run("entity", "get", Scene.BANK, TYPE, id)
                    .result()
                    .at("/state/balance")
                    .asText("unknown"))
        .collect(Collectors.joining(", "));
  }
}
