package folkmoot.node.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.node.catalog.ReleaseTooOldException;
import folkmoot.protocol.archive.ArchivedPartition;
import folkmoot.protocol.raft.LogPosition;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Names, writes and checks the files of one cluster's log archive. A file has a version byte, its
 * content, and a CRC32C of both and of its name. Its calls block.
 */
public record ArchiveFiles(ArchiveTarget target, String clusterId) {
  /** A file is missing, cut or changed. The message names it. */
  public static final class Damaged extends IOException {
    private static final long serialVersionUID = 1;

    /** Is the name of the file below the id of its cluster, or empty if no single file is meant. */
    final String file;

    Damaged(String message) {
      this(message, "");
    }

    Damaged(String message, String file) {
      super(message);
      this.file = file;
    }
  }

  /** A later release has written a file. */
  public static final class NewerFormat extends IOException {
    private static final long serialVersionUID = 1;

    NewerFormat(String file) {
      super(file + " has a newer format: read it with the release that has written it");
    }
  }

  static final String POINTS = "points/";
  static final String LOG = "log/";
  static final String IMAGES = "images/";

  /** Has the name of the last point of each term, whose loss nothing else would show. */
  static final String LATEST = "latest/";

  /** Has the {@link Claims}. */
  static final String TERMS = "terms/";

  static final String LAST_PART = "-last";

  private static final byte VERSION = 1;
  private static final int MOST_BYTES = 32 << 20;
  private static final Pattern NAME =
      Pattern.compile("[a-z]+/([0-9]{12,18})-([0-9]{12,18})(--?[0-9]+(-last|-all|-some)?|-fork)?");

  static String name(String folder, LogPosition id) {
    return String.format(Locale.ROOT, "%s%012d-%012d", folder, id.term(), id.index());
  }

  static String imagePart(LogPosition image, int part, boolean isLast) {
    return name(IMAGES, image) + "-" + part + (isLast ? LAST_PART : "");
  }

  /** Returns nothing for a file that no archiver has written. */
  static Optional<LogPosition> idOf(String file) {
    return Optional.of(NAME.matcher(file))
        .filter(Matcher::matches)
        .map(parts ->
            new LogPosition(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2))));
  }

  String path(String file) {
    return clusterId + "/" + file;
  }

  /** Visits the files of archivers, by their names below the id of the cluster. */
  void list(String folder, ArchiveTarget.Visitor visitor) throws IOException {
    target.list(path(folder), ofArchivers(visitor));
  }

  private ArchiveTarget.Visitor ofArchivers(ArchiveTarget.Visitor visitor) {
    return found -> {
      String file = found.name().substring(path("").length());
      if (idOf(file).isPresent())
        visitor.visit(new ArchiveTarget.Listed(file, found.bytes(), found.modifiedMillis()));
    };
  }

  /** Returns the points from an id on, the oldest first. */
  NavigableSet<PointName> pointsFrom(LogPosition first) throws IOException {
    NavigableSet<PointName> points = new TreeSet<>(Comparator.comparing(PointName::id));
    target.list(
        path(POINTS),
        path(name(POINTS, first)),
        ofArchivers(file ->
            PointName.parse(file.name())
                .filter(point -> point.id().compareTo(first) >= 0)
                .ifPresent(points::add)));
    return points;
  }

  /** Returns the points that {@link #LATEST} names, even if their files are missing. */
  List<PointName> namedPoints() throws IOException {
    List<PointName> named = new ArrayList<>();
    list(LATEST, file -> namedIn(file.name()).ifPresent(named::add));
    return named;
  }

  Optional<PointName> namedIn(String latest) throws IOException {
    try {
      return PointName.parse(new String(read(latest), UTF_8));
    } catch (Damaged damaged) {
      throw new Damaged(damaged.getMessage() + "; it has no data, so you may delete it");
    }
  }

  void delete(String file) throws IOException {
    target.delete(path(file));
  }

  /** Returns the size of the file. */
  int write(String file, List<byte[]> pieces) throws IOException {
    int size = 1 + pieces.stream().mapToInt(piece -> piece.length).sum() + Integer.BYTES;
    ByteBuffer bytes = ByteBuffer.allocate(size).put(VERSION);
    pieces.forEach(bytes::put);
    byte[] content = bytes.putInt(checksum(file, bytes.array())).array();
    try {
      target.put(path(file), content);
    } catch (ArchiveTarget.Transient failed) {
      throw failed;
    } catch (IOException refused) {
      // A store that forbids overwriting refuses the repetition of a write whose answer was lost.
      if (!has(file, content)) throw refused;
    }
    return size;
  }

  private boolean has(String file, byte[] content) {
    try {
      return Arrays.equals(fetch(file, content.length + 1), content);
    } catch (IOException absent) {
      return false;
    }
  }

  int write(ArchivePoint point) throws IOException {
    String file = point.name().file();
    int size = write(file, List.of(point.encode()));
    try {
      return size + write(latestOf(point.name().id().term()), List.of(file.getBytes(UTF_8)));
    } catch (IOException refused) {
      // Some stores forbid overwriting, or limit the versions of a name. Readers then warn.
      return size;
    }
  }

  static String latestOf(long term) {
    return name(LATEST, new LogPosition(term, 0));
  }

  byte[] read(String file) throws IOException {
    return checked(file, fetch(file, MOST_BYTES));
  }

  /** Returns nothing if the file has more than so many bytes. */
  Optional<byte[]> readIfSmall(String file, int mostBytes) throws IOException {
    byte[] bytes = fetch(file, mostBytes + 1);
    return bytes.length > mostBytes ? Optional.empty() : Optional.of(checked(file, bytes));
  }

  private byte[] fetch(String file, int mostBytes) throws IOException {
    try (InputStream content = target.open(path(file))) {
      return content.readNBytes(mostBytes);
    } catch (NoSuchFileException missing) {
      throw new Damaged(path(file) + " is missing", file);
    }
  }

  private byte[] checked(String file, byte[] bytes) throws IOException {
    int end = bytes.length - Integer.BYTES;
    if (end < 1 || ByteBuffer.wrap(bytes).getInt(end) != checksum(file, bytes))
      throw new Damaged(path(file) + " is cut or changed: its checksum is wrong", file);
    if (bytes[0] != VERSION) throw new NewerFormat(path(file));
    return Arrays.copyOfRange(bytes, 1, end);
  }

  public ArchivePoint read(PointName name) throws IOException {
    return decode(name, read(name.file()));
  }

  ArchivePoint decode(PointName name, byte[] content) throws IOException {
    try {
      return ArchivePoint.decode(name, content);
    } catch (ReleaseTooOldException newer) {
      throw new NewerFormat(path(name.file()));
    }
  }

  static Stream<String> partsOf(ArchivedPartition.Image image) {
    return IntStream.range(0, image.parts())
        .mapToObj(part -> imagePart(image.id(), part, part == image.parts() - 1));
  }

  Optional<ArchivePoint> readIfIntact(PointName name) throws IOException {
    try {
      return Optional.of(read(name));
    } catch (Damaged damaged) {
      return Optional.empty();
    }
  }

  /** Returns the last point that passes a test, which also gets the time of its file. */
  Optional<PointName> lastPoint(BiPredicate<PointName, Long> test) throws IOException {
    AtomicReference<PointName> last = new AtomicReference<>();
    list(
        POINTS,
        file ->
            PointName.parse(file.name())
                .filter(point -> test.test(point, file.modifiedMillis()))
                .ifPresent(point -> last.updateAndGet(point::orLater)));
    return Optional.ofNullable(last.get());
  }

  private int checksum(String file, byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(path(file).getBytes(UTF_8));
    crc.update(bytes, 0, bytes.length - Integer.BYTES);
    return (int) crc.getValue();
  }
}
