package folkmoot.deploy.distribution;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Copies a signed jar without its signature. A JVM keeps the digests of all entries of a signed jar
 * in its heap, which takes 5 MiB for Bouncy Castle, and leaves its classes out of an AOT cache.
 * Only a provider of the JCE needs that signature, and a node registers none.
 */
final class UnsignedJar {
  private static final Pattern SIGNATURE = Pattern.compile("META-INF/[^/]+\\.(SF|RSA|DSA|EC)");

  private UnsignedJar() {}

  /**
   * Writes the copy, unless that was done after the jar was made.
   *
   * @throws SecurityException if an entry does not fit the signature
   */
  static void copy(Path jar, Path target) throws IOException {
    if (isUpToDate(jar, target)) return;
    Path next = Changed.next(target);
    try (JarFile signed = new JarFile(jar.toFile(), true);
        OutputStream file = Files.newOutputStream(next);
        ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(file))) {
      for (JarEntry entry : Collections.list(signed.entries())) {
        if (entry.isDirectory() || SIGNATURE.matcher(entry.getName()).matches()) continue;
        ZipEntry copy = new ZipEntry(entry.getName());
        copy.setTime(entry.getTime());
        out.putNextEntry(copy);
        try (InputStream in = signed.getInputStream(entry)) {
          if (entry.getName().equals(JarFile.MANIFEST_NAME)) withoutDigests(in).write(out);
          else in.transferTo(out);
        }
        // The JDK takes an entry as unsigned if the signature omits it or cannot be read.
        if (entry.getName().endsWith(".class") && entry.getCodeSigners() == null)
          throw new IOException(jar + " has no valid signature for " + entry.getName());
      }
    }
    Changed.replace(next, target);
  }

  /** An earlier build may have left a plain copy, which has the size of the jar. */
  private static boolean isUpToDate(Path jar, Path target) throws IOException {
    return Files.exists(target)
        && Files.size(target) != Files.size(jar)
        && Files.getLastModifiedTime(target).compareTo(Files.getLastModifiedTime(jar)) > 0;
  }

  private static Manifest withoutDigests(InputStream in) throws IOException {
    Manifest manifest = new Manifest(in);
    manifest.getEntries().clear();
    return manifest;
  }
}
