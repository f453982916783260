package orders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Builds the jar of version 2, in which an order also has loyalty points. */
final class NextVersion {
  private NextVersion() {}

  static Path build(Path oldJar, Path folder) throws IOException {
    String source = Files.readString(Path.of("src/main/java/orders/Orders.java"));
    source =
        replaced(
            source,
            "    String note) {",
            """
        String note, int points) {
          Order(Status status, String customer, Instant placedAt, String sku, int count,
              Instant payAt, String note) {
            this(status, customer, placedAt, sku, count, payAt, note, 10 * count);
          }""");
    source = replaced(source, ".internal(", ".version(2).compatibleWith(1).internal(");
    Path file = Files.writeString(folder.resolve("Orders.java"), source);
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-d", folder.toString(), file.toString()));
    Path jar = Files.copy(oldJar, folder.resolve("orders-2.jar"));
    try (FileSystem zip = FileSystems.newFileSystem(jar);
        Stream<Path> classes = Files.list(folder.resolve("orders"))) {
      for (Path each : classes.toList())
        Files.copy(
            each,
            zip.getPath("BOOT-INF/classes/orders/" + each.getFileName()),
            StandardCopyOption.REPLACE_EXISTING);
    }
    return jar;
  }

  private static String replaced(String source, String old, String next) {
    assertTrue(source.contains(old), old);
    return source.replace(old, next);
  }
}
