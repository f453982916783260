package folkmoot.node.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.crdt.Peers.Peer;
import folkmoot.protocol.merge.Shown;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads one node with many clients and many keys. {@link CrdtBenchmark} times the same work. */
@Tag("slow")
@Tag("long")
class CrdtNumbersTest {
  @TempDir Path folder;

  @Test
  void noIncrementOfManyClientsIsLost() throws Exception {
    try (Peers peers = new Peers(folder, 1, CrdtSettings.DEFAULT)) {
      Peer one = peers.start("a");
      new CrdtLoad(one).incrementByClients(50);
      long total = 0;
      for (int i = 0; i < CrdtLoad.COUNTERS; i++) {
        if (one.shown(CrdtLoad.key(i)) instanceof Shown.Number n)
          total += n.number().longValueExact();
      }
      assertThat(total).isEqualTo(CrdtLoad.CLIENTS * 50L);
    }
  }

  @Test
  void manyKeysAreReadFromDiskAfterAKill() throws IOException {
    int keys = 5000;
    try (Peers peers = new Peers(folder, 1, CrdtSettings.DEFAULT)) {
      Peer one = peers.start("a");
      new CrdtLoad(one).incrementKeys(keys);
      one.kill();
      assertThat(peers.start("a").shown(CrdtLoad.key(keys - 1)))
          .isEqualTo(new Shown.Number(BigInteger.ONE));
    }
  }
}
