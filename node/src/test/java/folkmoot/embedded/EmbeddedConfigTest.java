package folkmoot.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class EmbeddedConfigTest {
  @Test
  void aShadedJarWithOneOfTheReferencesIsToldToMergeThem() throws IOException {
    List<URL> files = Collections.list(getClass().getClassLoader().getResources("reference.conf"));
    assertThat(files).hasSizeGreaterThan(5);
    for (URL file : files)
      assertThatThrownBy(() -> EmbeddedConfig.requireMerged(ConfigFactory.parseURL(file)))
          .hasMessageContaining("merge all files named reference.conf");
    EmbeddedConfig.requireMerged(ConfigFactory.parseResources("reference.conf"));
  }
}
