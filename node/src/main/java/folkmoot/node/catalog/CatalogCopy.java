package folkmoot.node.catalog;

import folkmoot.node.journal.DurableFiles;
import folkmoot.protocol.FlippedBit;
import folkmoot.protocol.catalog.Catalog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Keeps a spare copy of the catalog in a file, since no keyspace can be restored without its
 * settings. The file has the bytes of {@link CatalogCodec}, and their CRC32C 4. A power failure may
 * bring back an earlier copy, since the folder is not synced. Only a backup of a damaged data
 * folder reads it.
 */
public final class CatalogCopy {
  public static final String FILE = "catalog.copy";

  private CatalogCopy() {}

  /** Creates an actor that writes each catalog that it gets. It blocks on the disk. */
  public static Behavior<Catalog> writer(Path dataDir) {
    return Behaviors.receive((context, catalog) -> {
      try {
        write(dataDir, CatalogCodec.encode(catalog));
      } catch (IOException failed) {
        context.getLog().warn("cannot write {}: {}", FILE, failed.getMessage());
      }
      return Behaviors.same();
    });
  }

  private static void write(Path dataDir, byte[] catalog) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(catalog.length + Integer.BYTES);
    bytes.put(catalog).putInt(FlippedBit.checksum(ByteBuffer.wrap(catalog)));
    DurableFiles.replace(dataDir.resolve(FILE), bytes.array());
  }

  /** Returns nothing if the file is missing or damaged. */
  public static Optional<Catalog> read(Path dataDir) throws IOException {
    if (!Files.exists(dataDir.resolve(FILE))) return Optional.empty();
    byte[] bytes = Files.readAllBytes(dataDir.resolve(FILE));
    int length = bytes.length - Integer.BYTES;
    boolean isIntact =
        length > 0
            && ByteBuffer.wrap(bytes).getInt(length)
                == FlippedBit.checksum(ByteBuffer.wrap(bytes, 0, length));
    return isIntact
        ? Optional.of(CatalogCodec.decode(Arrays.copyOf(bytes, length)))
        : Optional.empty();
  }
}
