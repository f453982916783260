package folkmoot.node.archive;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ServiceLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the {@link ArchiveTarget} that a user has named. */
public final class ArchiveTargets {
  private static final Pattern BUCKET =
      Pattern.compile("s3://([a-z0-9][a-z0-9._-]{1,61}[a-z0-9])((?:/[\\w.=-]+){0,32})/?");
  private static final Pattern NOT_PLAIN = Pattern.compile("(^|/)\\.{0,2}(/|$)|\\p{Cc}");

  /** The module {@code folkmoot-s3} provides this service. */
  public interface Buckets {
    /** Takes a prefix that is empty or ends with a slash. */
    ArchiveTarget open(String bucket, String prefix);
  }

  private ArchiveTargets() {}

  /**
   * Returns a folder or {@code s3://bucket/prefix}, and does not contact it yet.
   *
   * @throws IllegalArgumentException that never quotes the text, which may have a secret
   */
  public static ArchiveTarget open(String target) {
    Matcher url = BUCKET.matcher(target);
    if (url.matches() && !NOT_PLAIN.matcher(url.group(1) + url.group(2)).find())
      return ServiceLoader.load(Buckets.class, Buckets.class.getClassLoader())
          .findFirst()
          .orElseThrow(() -> new IllegalArgumentException("S3 needs the dependency folkmoot-s3"))
          .open(url.group(1), (url.group(2) + "/").substring(1));
    if (target.matches("(?s)[^/]*:.*[@?].*"))
      throw new IllegalArgumentException(
          "a target must have no credentials or parameters: set AWS_ACCESS_KEY_ID and the other AWS_ variables");
    if (target.isBlank() || target.matches("(?s)[^/]*:.*|.*(://|\\p{Cc}).*"))
      throw new IllegalArgumentException(
          "a target is a folder, or s3://bucket/prefix with letters, digits and . _ - = in its parts");
    return new FolderTarget(Path.of(target).toAbsolutePath(), FolderTarget.RESERVE_BYTES);
  }

  /** Returns the name of a file, unless it could lead out of its prefix. */
  public static String requirePlain(String name) throws IOException {
    if (NOT_PLAIN.matcher(name).find())
      throw new IOException(
          "no file of an archive has the name " + name.replaceAll("\\p{Cc}", "?"));
    return name;
  }
}
