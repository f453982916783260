package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.entity.Activity;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.node.entity.ActivityThreads;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedConnections;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class EndedCallsTest {
  record Begin() {}

  private static final Activity<Void, Void> HANG = Activity.of("hang", Void.class, Void.class);

  private static final EntityType<Begin, String, String> TYPE =
      EntityType.of(
          "job",
          Begin.class,
          String.class,
          String.class,
          "",
          (context, state, begin) -> {
            context.run(HANG, null, Duration.ofDays(1));
            return Effect.reply("");
          });

  private final List<String> events = new ArrayList<>();

  private final ActivityThreads hanging =
      new ActivityThreads() {
        @Override
        public void run(
            CallRequest request, Supplier<CallResult> attempt, Consumer<CallResult> then) {
          events.add("begun");
        }

        @Override
        public void interrupt(CallRequest request) {
          events.add("interrupted");
        }
      };

  /** A former host is not told when its call ends. */
  @Test
  void anAttemptIsInterruptedWhenItsCallIsGone() {
    Machines.World world = Machines.World.of(1, Optional.empty());
    EntityNodes nodes =
        new EntityNodes(
            world,
            new Machines.Settings(1, 0, 0, SimulatedConnections.Kind.PROMPT),
            new EntityNodes.Parts(
                "raft",
                1,
                List.of(new EntityCode<>(TYPE)),
                new TreeMap<>(),
                100,
                EntityRules.STANDARD,
                false));
    try (nodes.cluster) {
      nodes.installActivities(List.of(HANG.with((attempt, input) -> null)), hanging);
      nodes.startAll();
      EntityId job = new EntityId("job", "1");
      new EntityCalls(nodes).ask(job, "Begin", "{}".getBytes(UTF_8), Optional.empty(), any -> {});
      pass(world, 20);
      assertThat(events).containsExactly("begun");

      ScanRange.Item item = nodes.storedInAll("e/" + EntityKeys.CALLS).get(0);
      Due due = Due.ofEvent(item, data -> Call.decode(data).onFailure());
      nodes
          .cluster
          .running(nodes.cluster.members().get(0))
          .actors
          .client
          .submit(
              nodes.groupOf(job),
              ServiceClient.write(new Transaction(List.of(), due.deletion(), List.of(), 0)),
              RequestOptions.of(Duration.ofSeconds(1)),
              answer -> {});
      pass(world, 6);
      assertThat(events).containsExactly("begun", "interrupted");
    }
  }

  private static void pass(Machines.World world, int seconds) {
    world.time().runUntil(world.time().nowNanos() + seconds * 1_000_000_000L, () -> true);
  }
}
