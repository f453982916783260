package folkmoot.deploy.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.jar.JarFile;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class UnsignedJarTest {
  @Test
  void theCopyHasTheClassesWithoutTheirDigestsAndIsWrittenOnce(@TempDir Path folder)
      throws Exception {
    assertThat(Ed25519.class.getSigners()).isNotEmpty();
    Path jar = Path.of(Ed25519.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path copy = Files.copy(jar, folder.resolve("bcprov.jar"));

    UnsignedJar.copy(jar, copy);
    FileTime written = Files.getLastModifiedTime(copy);
    UnsignedJar.copy(jar, copy);

    assertThat(Files.getLastModifiedTime(copy)).isEqualTo(written);
    try (JarFile unsigned = new JarFile(copy.toFile());
        URLClassLoader loader = new URLClassLoader(new URL[] {copy.toUri().toURL()}, null)) {
      assertThat(unsigned.getManifest().getEntries()).isEmpty();
      assertThat(unsigned.isMultiRelease()).isTrue();
      assertThat(loader.loadClass(Ed25519.class.getName()).getSigners()).isNull();
    }
  }
}
