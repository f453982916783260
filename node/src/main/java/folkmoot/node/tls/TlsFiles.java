package folkmoot.node.tls;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Holds the content of the folder {@code TLS_DIR}, whose names are those of a secret of
 * cert-manager.
 */
record TlsFiles(PemFile chain, PemFile key, PemFile authorities) {
  static TlsFiles read(Path folder) throws IOException {
    return new TlsFiles(
        PemFile.read(folder.resolve("tls.crt")),
        PemFile.read(folder.resolve("tls.key")),
        PemFile.read(folder.resolve("ca.crt")));
  }
}
