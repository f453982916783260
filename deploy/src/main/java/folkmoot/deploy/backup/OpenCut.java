package folkmoot.deploy.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.Closeable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Keeps a cut open on the nodes, from a thread of its own, while a backup reads it. */
final class OpenCut implements Closeable {
  /** The nodes keep a cut for 30 s. */
  private static final int RENEW_SECONDS = 5;

  /** The cut cannot be read to its end, so the backup must begin again. */
  static final class Lost extends RuntimeException {
    private static final long serialVersionUID = 1;

    Lost(String reason) {
      super(reason);
    }
  }

  private final String id;
  private final String path;
  private final ClusterAccess cluster;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  @SuppressWarnings("FutureReturnValueIgnored") // The export notices a cut that was not renewed.
  OpenCut(ClusterAccess cluster, String keyspace, String id) {
    this.id = id;
    this.path = path(keyspace);
    this.cluster = cluster;
    timer.scheduleWithFixedDelay(
        () -> send("/renew"), RENEW_SECONDS, RENEW_SECONDS, TimeUnit.SECONDS);
  }

  static String path(String keyspace) {
    return ClusterAccess.path(keyspace) + "/cuts";
  }

  String id() {
    return id;
  }

  private void send(String verb) {
    byte[] body = JsonNodeFactory.instance.objectNode().put("cut", id).toString().getBytes(UTF_8);
    cluster.postUntilOneConfirms(path + verb + "?timeout=2s", body);
  }

  @Override
  public void close() {
    timer.shutdown();
    send("/close");
  }
}
