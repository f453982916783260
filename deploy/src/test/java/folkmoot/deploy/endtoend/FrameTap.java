package folkmoot.deploy.endtoend;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.NotSerializableException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/**
 * Wraps the serializer of a node of any release, and appends each frame that the node sends to a
 * file, as a line of Base64. It must need no other class of the tests.
 */
public final class FrameTap extends SerializerWithStringManifest {
  /** The setting that names the file. */
  static final String FILE = "frame-tap";

  private final SerializerWithStringManifest frames;
  private final Path file;

  public FrameTap(ExtendedActorSystem system) throws ReflectiveOperationException {
    Class<?> serializer = ofTransport(FrameTap.class.getClassLoader(), "FrameSerializer");
    frames = (SerializerWithStringManifest) serializer.getConstructor().newInstance();
    file = Path.of(system.settings().config().getString(FILE));
  }

  /** Loads a class of the transport, whose package had another name in the first release. */
  static Class<?> ofTransport(ClassLoader release, String name) throws ClassNotFoundException {
    boolean isFirst = release.getResource("folkmoot/node/links/Frame.class") != null;
    return release.loadClass("folkmoot.node." + (isFirst ? "links." : "transport.") + name);
  }

  @Override
  public int identifier() {
    return frames.identifier();
  }

  @Override
  public String manifest(Object frame) {
    return frames.manifest(frame);
  }

  @Override
  public synchronized byte[] toBinary(Object frame) {
    byte[] bytes = frames.toBinary(frame);
    try {
      Files.writeString(file, Base64.getEncoder().encodeToString(bytes) + "\n", CREATE, APPEND);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    return bytes;
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
    return frames.fromBinary(bytes, manifest);
  }
}
