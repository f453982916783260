package folkmoot.node.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OpenTablesTest {
  @Test
  void onlyManySmallFamiliesGetMoreFilesAndOnlyIfTheProcessHasThem() {
    assertThat(OpenTables.limit(17, 16L << 30, 8192)).isEqualTo(2048);
    assertThat(OpenTables.limit(16, 0, 8192)).isEqualTo(256);
    assertThat(OpenTables.limit(17, 17L << 30, 8192)).isEqualTo(256);
    assertThat(OpenTables.limit(17, 0, 4096)).isEqualTo(256);
  }
}
