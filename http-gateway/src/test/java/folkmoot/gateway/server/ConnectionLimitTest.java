package folkmoot.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionLimitTest {
  @ParameterizedTest
  @CsvSource({
    "1024, 1048576, 1024",
    "9000,    8192, 5888",
    "1024,    1536, 1024",
    "1024,    1024,  512",
    " 100,    1024,  100",
    "1024,     600,  150",
    "1024,     256,   64",
    "1024,       3,    1",
    "1024, 9223372036854775807, 1024",
  })
  void httpLeavesDescriptorsToTheRestOfTheNode(int configured, long descriptors, int connections) {
    assertThat(ConnectionLimit.of(configured, descriptors)).isEqualTo(connections);
  }

  @ParameterizedTest
  @CsvSource({"1048576, 128", "1024, 32", "256, 8", "3, 4"})
  void sparePlacesFollowTheDescriptors(long descriptors, int spare) {
    assertThat(ConnectionLimit.spare(descriptors)).isEqualTo(spare);
  }
}
