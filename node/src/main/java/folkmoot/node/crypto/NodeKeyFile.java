package folkmoot.node.crypto;

import folkmoot.node.journal.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32C;

/**
 * Keeps the key pair of a node in the file {@value #NAME}, which only its owner may read: a version
 * byte, the secret seed 32, the public key 32, and the CRC32C of everything before it 4. The pair
 * is drawn once and never changes.
 *
 * <p>The public key follows from the seed. It is in the file because to compute it loads all of the
 * cryptography, which takes a start 0.3 s longer, also where nothing is ever signed.
 */
public final class NodeKeyFile {
  /** Name of the file in the data folder. */
  public static final String NAME = "node.key";

  private static final byte VERSION = 1;
  private static final int CHECKSUM_BYTES = 4;

  private NodeKeyFile() {}

  /**
   * Reads the key pair; if there is no file yet, draws a pair and stores it durably.
   *
   * @param folder the data folder of the node
   * @param random draws the seed; to be unpredictable in production
   * @throws IOException if the file is damaged or cannot be used; the message names it
   */
  public static Ed25519 open(Path folder, RandomGenerator random) throws IOException {
    Path file = folder.toAbsolutePath().resolve(NAME);
    try {
      return decode(Files.readAllBytes(file), file);
    } catch (NoSuchFileException first) {
      byte[] seed = new byte[Ed25519.SEED_BYTES];
      random.nextBytes(seed);
      Ed25519 drawn = Ed25519.of(seed);
      DurableFiles.replace(file, encode(drawn), ownerOnly(file));
      DurableFiles.syncFolder(file.getParent());
      return drawn;
    }
  }

  private static byte[] encode(Ed25519 pair) {
    int length = 1 + Ed25519.SEED_BYTES + Ed25519.PUBLIC_KEY_BYTES;
    ByteBuffer bytes = ByteBuffer.allocate(length + CHECKSUM_BYTES);
    bytes.put(VERSION).put(pair.seed()).put(pair.publicKey());
    return bytes.putInt(checksum(bytes.array(), length)).array();
  }

  private static Ed25519 decode(byte[] bytes, Path file) throws IOException {
    int length = bytes.length - CHECKSUM_BYTES;
    if (length < 1 || ByteBuffer.wrap(bytes).getInt(length) != checksum(bytes, length))
      throw new IOException(
          String.format(
              Locale.ROOT,
              "the key of this node is damaged: restore %s from a backup, or remove it to get a new"
                  + " key",
              file));
    if (bytes[0] != VERSION)
      throw new IOException(
          String.format(
              Locale.ROOT,
              "%s is written in version %d, known here is only version %d",
              file,
              bytes[0],
              VERSION));
    int publicKey = 1 + Ed25519.SEED_BYTES;
    return new Ed25519(
        Arrays.copyOfRange(bytes, 1, publicKey), Arrays.copyOfRange(bytes, publicKey, length));
  }

  private static int checksum(byte[] bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, length);
    return (int) crc.getValue();
  }

  /** The permissions of a secret, where the file system has any. */
  private static FileAttribute<?>[] ownerOnly(Path file) {
    if (!file.getFileSystem().supportedFileAttributeViews().contains("posix"))
      return new FileAttribute<?>[0];
    return new FileAttribute<?>[] {
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
    };
  }
}
