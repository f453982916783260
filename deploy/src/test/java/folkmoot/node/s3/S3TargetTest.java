package folkmoot.node.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import folkmoot.deploy.S3Server;
import folkmoot.node.archive.ArchiveTarget;
import folkmoot.node.archive.ArchiveTargets;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("long")
class S3TargetTest {
  @TempDir static Path folder;
  private static S3Server server;
  private static Path large;
  private final ArchiveTarget target = ArchiveTargets.open("s3://archive/some/prefix/");
  private HttpServer faulty;

  @BeforeAll
  static void start() throws IOException {
    server = new S3Server(folder.resolve("server"));
    byte[] content = new byte[(16 << 20) + 1];
    new Random(1).nextBytes(content);
    large = Files.write(folder.resolve("large"), content);
  }

  @AfterAll
  static void stop() throws IOException {
    if (server != null) server.close();
  }

  @AfterEach
  void reset() {
    target.close();
    if (faulty != null) faulty.stop(0);
    S3Server.directSdkTo(server.port());
  }

  private void answerWith(HttpHandler handler) throws IOException {
    faulty = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    faulty.createContext("/", handler);
    faulty.start();
    S3Server.directSdkTo(faulty.getAddress().getPort());
  }

  private static void assertAllCallsFail(ArchiveTarget refusing, String cause) {
    for (ThrowingCallable call :
        List.<ThrowingCallable>of(
            () -> refusing.list("a/", file -> {}),
            () -> refusing.open("a/1"),
            () -> refusing.delete("a/1"),
            () -> refusing.put("a/1", new byte[1]),
            () -> refusing.put("a/1", new byte[4 << 20])))
      assertThatThrownBy(call)
          .isExactlyInstanceOf(IOException.class)
          .hasNoCause()
          .hasMessageContaining(cause)
          .hasMessageNotContainingAny("hunter2", S3Server.KEY_ID, S3Server.SECRET, "\n");
  }

  @Test
  void aLargeFileGoesInParts() throws IOException {
    List<Long> progress = new ArrayList<>();
    target.put("large/1", large, progress::add);
    assertThat(progress).hasSizeGreaterThan(1).endsWith(Files.size(large));
    try (InputStream in = target.open("large/1")) {
      assertThat(Arrays.mismatch(in.readAllBytes(), Files.readAllBytes(large))).isEqualTo(-1);
    }
    target.delete("large/1");
    target.delete("large/1");
    assertThatThrownBy(() -> target.open("large/1")).isInstanceOf(NoSuchFileException.class);
  }

  @Test
  void aListHasSeveralPagesAndOnlyItsPrefix() throws IOException {
    List<String> names = IntStream.rangeClosed(0, 1000).mapToObj(each -> "b/log/" + each).toList();
    for (String name : names) target.put(name, new byte[0]);
    target.put("bb/log/1", new byte[1]);
    List<String> listed = new ArrayList<>();
    target.list("b/", file -> listed.add(file.name()));
    assertThat(listed).containsExactlyInAnyOrderElementsOf(names);
    target.folders(listed::add);
    assertThat(listed).contains("b", "bb");
    assertThatThrownBy(() -> target.delete("b/../bb/log/1")).hasMessageStartingWith("no file");
  }

  @Test
  void aReadAndAListCanBeginInTheMiddle() throws IOException {
    for (String name : List.of("c/1", "c/2", "c/3")) target.put(name, "abcdef".getBytes(UTF_8));
    try (InputStream in = target.open("c/1", 4)) {
      assertThat(in).hasContent("ef");
    }
    List<String> listed = new ArrayList<>();
    target.list("c/", "c/1", file -> listed.add(file.name()));
    assertThat(listed).containsExactly("c/2", "c/3");
  }

  @Test
  void aWrongSecretIsNamedButNotQuoted() {
    System.setProperty("aws.secretAccessKey", "hunter2");
    assertAllCallsFail(target, "AWS_SECRET_ACCESS_KEY");
  }

  @Test
  void aKeyWithALineBreakIsNotQuoted() {
    System.setProperty("aws.accessKeyId", "hunter2\nx");
    assertAllCallsFail(target, "AWS_");
  }

  @Test
  void aMissingBucketIsNoMissingFile() {
    try (ArchiveTarget absent = ArchiveTargets.open("s3://absent")) {
      assertThatThrownBy(() -> absent.open("a/1")).hasMessageContaining("NoSuchBucket");
      assertThatThrownBy(() -> absent.folders(name -> {})).hasMessageContaining("NoSuchBucket");
    }
  }

  @Test
  void aSilentStoreTimesOut() throws IOException {
    answerWith(exchange -> {});
    try (ArchiveTarget impatient =
        new S3Target(
            "archive",
            "",
            Duration.ofMillis(100),
            System::nanoTime,
            new S3Variables(name -> null))) {
      assertAllCallsFail(impatient, "Timeout");
    }
  }

  @Test
  void aBrokenDownloadIsNoShortFile() throws IOException {
    answerWith(exchange -> {
      exchange.sendResponseHeaders(200, 2);
      exchange.getResponseBody().write(1);
      exchange.getResponseBody().flush();
      throw new IOException("this ends the connection");
    });
    try (InputStream in = target.open("a/1")) {
      assertThatThrownBy(in::readAllBytes).hasMessageContaining("the connection has failed");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anUploadThatTheStoreNoLongerKnowsCountsIfItsFileIsThere(boolean isThere) throws IOException {
    answerWith(exchange -> {
      exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
      String query = String.valueOf(exchange.getRequestURI().getQuery());
      if (exchange.getRequestMethod().equals("HEAD")) {
        exchange.getResponseHeaders().set("Content-Length", Long.toString(Files.size(large)));
        exchange.sendResponseHeaders(isThere ? 200 : 404, -1);
      } else {
        boolean completes =
            exchange.getRequestMethod().equals("POST") && query.contains("uploadId");
        String body =
            completes
                ? "<Error><Code>NoSuchUpload</Code></Error>"
                : "<R><UploadId>1</UploadId></R>";
        exchange.sendResponseHeaders(completes ? 404 : 200, body.length());
        exchange.getResponseBody().write(body.getBytes(UTF_8));
      }
      exchange.close();
    });
    if (isThere) target.put("a/1", large, done -> {});
    else
      assertThatThrownBy(() -> target.put("a/1", large, done -> {}))
          .hasMessageContaining("404 NoSuchUpload");
  }

  @Test
  void aFailedUploadIsAborted() throws IOException {
    List<String> methods = new CopyOnWriteArrayList<>();
    answerWith(exchange -> {
      methods.add(exchange.getRequestMethod());
      exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
      boolean isPart = exchange.getRequestMethod().equals("PUT");
      String body =
          isPart ? "<Error><Code>QuotaExceeded</Code></Error>" : "<R><UploadId>1</UploadId></R>";
      exchange.sendResponseHeaders(isPart ? 400 : 200, body.length());
      exchange.getResponseBody().write(body.getBytes(UTF_8));
      exchange.close();
    });
    assertThatThrownBy(() -> target.put("a/1", large, done -> {}))
        .hasMessageEndingWith("400 QuotaExceeded");
    assertThat(methods).containsExactly("POST", "PUT", "DELETE");
  }
}
