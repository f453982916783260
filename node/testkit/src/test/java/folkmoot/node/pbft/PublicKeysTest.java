package folkmoot.node.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.node.crypto.Signatures;
import folkmoot.node.simulation.machine.SimulatedSignatures;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.pbft.PbftStrategy;
import folkmoot.protocol.raft.Voter;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class PublicKeysTest {
  private static final byte[] MESSAGE = {1};
  private static final Signatures LOST = new SimulatedSignatures("lost");
  private static final Signatures PRESENT = new SimulatedSignatures("present");

  private static String key(Signatures of) {
    return HexFormat.of().formatHex(of.publicKey());
  }

  @Test
  void theKeyOfALostDiskCountsForItsNodeAlone() {
    Voter replaced = new Voter("n10", "new");
    KeyspaceCache directory = new KeyspaceCache(new EngineTypes(List.of(PbftStrategy.PBFT)));
    directory.become(
        Catalog.EMPTY
            .withKey(new Voter("n1", "disk"), "aa")
            .withKey(new Voter("n10", "old"), key(LOST))
            .onDisk(replaced)
            .withKey(replaced, key(PRESENT)));
    PublicKeys keys = new PublicKeys("g", PRESENT, directory, new KnownSignatures());

    assertThat(keys.verify("n10", MESSAGE, PRESENT.sign(MESSAGE))).isTrue();
    assertThat(keys.verify("n10", MESSAGE, LOST.sign(MESSAGE))).isTrue();
    assertThat(keys.verify("n1", MESSAGE, LOST.sign(MESSAGE))).isFalse();
    assertThat(keys.verify("n10/old", MESSAGE, LOST.sign(MESSAGE))).isFalse();
  }
}
