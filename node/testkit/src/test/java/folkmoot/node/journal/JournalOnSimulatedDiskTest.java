package folkmoot.node.journal;

import folkmoot.node.simulation.machine.SimulatedDisk;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("long")
class JournalOnSimulatedDiskTest extends JournalContract {
  @Override
  Disk emptyDisk() {
    return new SimulatedDisk();
  }
}
