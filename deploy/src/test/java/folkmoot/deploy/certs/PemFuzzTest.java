package folkmoot.deploy.certs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.tls.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/** Fuzz target: a PEM file is read, or refused with its name. The input is text or one block. */
class PemFuzzTest {
  private static final Path NAME = Path.of("tls.pem");
  private static final List<String> LABELS =
      List.of("CERTIFICATE", "PRIVATE KEY", "EC PRIVATE KEY", "RSA PRIVATE KEY");

  static List<byte[]> seeds() throws Exception {
    Path folder = Files.createTempDirectory("pem");
    Authority.in(folder);
    PemFile certificate = PemFile.read(folder.resolve("ca.crt"));
    PemFile key = PemFile.read(folder.resolve("ca.key"));
    for (Path made : List.of(certificate.path(), key.path(), folder)) Files.delete(made);
    List<byte[]> seeds = new ArrayList<>();
    seeds.add((certificate.text() + key.text()).getBytes(UTF_8));
    seeds.add(certificate.certificates().get(0).getEncoded());
    for (String algorithm : List.of("EC", "Ed25519", "RSA"))
      seeds.add(
          KeyPairGenerator.getInstance(algorithm).generateKeyPair().getPrivate().getEncoded());
    return seeds;
  }

  static boolean read(byte[] input) {
    boolean accepted = accepts(new String(input, ISO_8859_1));
    for (String label : LABELS) accepted |= accepts(PemFile.encode(label, input));
    return accepted;
  }

  private static boolean accepts(String text) {
    PemFile file = new PemFile(NAME, text);
    boolean accepted = false;
    for (Callable<?> part : List.<Callable<?>>of(file::certificates, file::key)) {
      try {
        accepted |= part.call() != null;
      } catch (Exception refused) {
        assertThat(refused).isInstanceOf(IOException.class).hasMessageStartingWith(NAME + " ");
      }
    }
    return accepted;
  }

  @Test
  void theSeedsAreValid() throws Exception {
    for (byte[] seed : seeds()) assertThat(read(seed)).as(new String(seed, UTF_8)).isTrue();
  }
}
