package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.NodeRules;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.store.StoreCommand;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A simulated node treats its states as a real node does. */
class SimulatedEnvironmentTest {
  @Test
  void damageThrowsAwayOnlyTheStateThatHasIt() {
    Machines.World world = Machines.World.of(1, Optional.empty());
    SimulatedMachine machine =
        new SimulatedMachine(new Voter("node-1", "disk-1"), 1, 0, world, null);
    var states = new SimulatedEnvironment(machine, world, NodeRules.STANDARD, false).states();
    for (String group : List.of("damaged", "sound")) {
      try (StateStore store = states.open(group)) {
        StoreCommand put = new StoreCommand.Put("key", new byte[] {'1'});
        store.apply(List.of(new StateStore.Change(1, 1, 0, Optional.of(put))));
        store.flush();
      }
    }
    machine.disk().medium("damaged").rot(choices -> choices - 1);

    try (StateStore damaged = states.open("damaged")) {
      assertThat(damaged.isRebuilding()).isTrue();
      assertThat(machine.disk().flushed("damaged")).isZero();
      assertThat(machine.disk().flushed("sound")).isEqualTo(1);
    }
  }
}
