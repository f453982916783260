package folkmoot.node.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.gateway.RefusedSetting;
import folkmoot.node.settings.Resources.Hardware;
import folkmoot.node.store.rocks.RocksSettings;
import org.junit.jupiter.api.Test;

class ResourcesTest {
  private static final long MIB = 1 << 20;
  private static final long GIB = 1 << 30;
  private static final Hardware SERVER = new Hardware(64, 64 * GIB, 16 * GIB);

  private static Resources on(Hardware hardware, String settings) {
    Config defaults = ConfigFactory.defaultReference().getConfig("folkmoot");
    return Resources.read(ConfigFactory.parseString(settings).withFallback(defaults), hardware);
  }

  @Test
  void aServerGetsThreadsAndCachesThatFitIt() {
    assertThat(on(SERVER, ""))
        .isEqualTo(new Resources(SERVER, 64, 32, 16, new RocksSettings(32 * MIB, 8000 * MIB, 16)));
    assertThat(on(SERVER, "journal.reserve-bytes = 1 GiB").store().writeBufferBytes())
        .isEqualTo(512 * MIB);
  }

  @Test
  void aNodeWithASmallHeapStaysSmallOnAServer() {
    Hardware small = new Hardware(64, 64 * GIB, 384 * MIB);
    assertThat(on(small, "")).isEqualTo(new Resources(small, 8, 4, 2, RocksSettings.DEFAULT));
  }

  @Test
  void theCachesFitBesideAHeapThatFillsMostOfAContainer() {
    RocksSettings store = on(new Hardware(1, 8 * GIB, 7 * GIB), "").store();
    assertThat(store.blockCacheBytes() + store.writeBufferBytes()).isLessThan(GIB / 3);
  }

  @Test
  void settingsWin() {
    Resources set = on(SERVER, "resources { threads = 3, block-cache-bytes = 20 GiB }");
    assertThat(set.threads()).isEqualTo(3);
    assertThat(set.store().blockCacheBytes()).isEqualTo(20 * GIB);
  }

  @Test
  void aWrongValueIsRefusedWithWhatIsAllowed() {
    assertThatThrownBy(() -> on(SERVER, "resources.write-buffer-bytes = much"))
        .isInstanceOf(RefusedSetting.class)
        .hasMessageContainingAll("resources.write-buffer-bytes", "auto, or a size from 4 MiB");
  }

  @Test
  void theSizeOfTheSharesIsANumberOfMib() {
    assertThat(Resources.sharedBytes("248")).isEqualTo(248L << 20);
    for (String mistake : new String[] {"248m", "0", "", "-248"})
      assertThatThrownBy(() -> Resources.sharedBytes(mistake))
          .isInstanceOf(RefusedSetting.class)
          .hasMessageContaining("without a unit");
  }
}
