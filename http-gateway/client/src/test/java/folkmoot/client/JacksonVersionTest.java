package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.Version;
import org.junit.jupiter.api.Test;

class JacksonVersionTest {
  @Test
  void anOldJacksonIsNamedWithTheLeastVersion() {
    Version old = new Version(2, 15, 4, null, "com.fasterxml.jackson.core", "jackson-core");

    assertThatThrownBy(() -> JacksonVersion.require(old, JacksonVersion.LEAST_MINOR))
        .hasMessageContainingAll("2.17", "jackson-core 2.15.4");
  }
}
