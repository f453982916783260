package folkmoot.deploy.certs;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import folkmoot.node.tls.PemFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MixedPemTest {
  @Test
  void aCertificateInAsciiBehindOneInUtf16IsNotSkipped(@TempDir Path folder) throws Exception {
    Authority.in(folder);
    String certificate = Files.readString(folder.resolve("ca.crt"));
    Path both = Files.writeString(folder.resolve("both.crt"), certificate, UTF_16);
    assertThat(PemFile.read(both).certificates()).hasSize(1);

    Files.writeString(both, certificate + "\n".repeat(certificate.length() % 2), APPEND);

    assertThatIOException()
        .isThrownBy(() -> PemFile.read(both).certificates())
        .withMessageContaining("save it as UTF-8");
  }
}
