package folkmoot.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import folkmoot.node.FreePorts;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import software.amazon.awssdk.services.s3.S3Client;

/** Runs SeaweedFS on the loopback address, with the bucket {@code archive}. */
public final class S3Server implements AutoCloseable {
  public static final String KEY_ID = "key-of-the-tests";
  public static final String SECRET = "secret-of-the-tests";

  private static final Path PROGRAM = Path.of("../target/seaweedfs/bin/weed").toAbsolutePath();
  private static final List<String> PARTS = List.of("s3", "master", "volume", "filer");

  /** The server ends with its standard input, and so with this JVM at the latest. */
  private static final String SCRIPT =
      """
      "$0" -logtostderr server -dir=. -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.peers=none \
        -master.telemetry=false -master.telemetry.url= -master.volumeSizeLimitMB=64 \
        -volume.max=32 -volume.minFreeSpace=0 -s3 -s3.port.iceberg=0 \
        -s3.localSocket=s3.sock -filer.localSocket=filer.sock "$@" &
      read -r line; kill -9 $!; wait
      """;

  private final int port = FreePorts.row(PARTS.size());
  private final Map<String, String> variables;
  private final Process process;

  /** Skips the test if SeaweedFS is not installed, unless {@code REQUIRE_TOOLS} is set. */
  public S3Server(Path folder) throws IOException {
    assumeTrue(
        Files.exists(PROGRAM) || System.getenv("REQUIRE_TOOLS") != null,
        "SeaweedFS is not installed");
    assertThat(PROGRAM).as(".ci/tools installs it with micromamba").isExecutable();
    variables = directSdkTo(port);
    List<String> line = new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, PROGRAM.toString()));
    for (String part : PARTS) line.add("-" + part + ".port=" + (port + PARTS.indexOf(part)));
    ProcessBuilder builder =
        new ProcessBuilder(line).directory(Files.createDirectories(folder).toFile());
    // An inherited SENTRY_DSN would make it send reports.
    builder.environment().clear();
    builder.environment().putAll(variables);
    builder.environment().put("HOME", folder.toString());
    Path log = Path.of("target", "seaweedfs-" + port + ".log");
    process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Poll.until(
        "SeaweedFS, which logs to " + log,
        () -> Files.readString(log).contains("Start Seaweed S3 API Server"));
    try (S3Client client = S3Client.create()) {
      client.createBucket(request -> request.bucket("archive"));
    }
  }

  /** Makes the SDK of this JVM ask only that port, and returns the same as variables. */
  public static Map<String, String> directSdkTo(int port) {
    assertThat(System.getenv("AWS_EC2_METADATA_DISABLED")).as("Maven sets it").isEqualTo("true");
    String[][] settings = {
      {"AWS_ENDPOINT_URL", "aws.endpointUrl", "http://127.0.0.1:" + port},
      {"AWS_ENDPOINT_URL_S3", "aws.endpointUrlS3", "http://127.0.0.1:" + port},
      {"AWS_EC2_METADATA_DISABLED", "aws.disableEc2Metadata", "true"},
      {"AWS_REGION", "aws.region", "us-east-1"},
      {"AWS_ACCESS_KEY_ID", "aws.accessKeyId", KEY_ID},
      {"AWS_SECRET_ACCESS_KEY", "aws.secretAccessKey", SECRET},
      {"AWS_CONFIG_FILE", "aws.configFile", "/dev/null"},
      {"AWS_SHARED_CREDENTIALS_FILE", "aws.sharedCredentialsFile", "/dev/null"}
    };
    Map<String, String> variables = new TreeMap<>();
    for (String[] setting : settings) {
      variables.put(setting[0], setting[2]);
      System.setProperty(setting[1], setting[2]);
    }
    return variables;
  }

  public int port() {
    return port;
  }

  public Map<String, String> variables() {
    return variables;
  }

  @Override
  public void close() throws IOException {
    process.getOutputStream().close();
    process.onExit().join();
    for (String part : PARTS) {
      int grpc = port + PARTS.indexOf(part) + FreePorts.REMOTE_OFFSET;
      Files.deleteIfExists(Path.of("/tmp/seaweedfs-" + part + "-grpc-" + grpc + ".sock"));
    }
  }
}
