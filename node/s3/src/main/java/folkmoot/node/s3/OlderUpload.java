package folkmoot.node.s3;

import java.io.IOException;
import java.time.Duration;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;

/** Ends a stalled upload of {@code HttpURLConnection}, which has timeouts only for reads. */
record OlderUpload(ExecutableHttpRequest request, Progress progress)
    implements ExecutableHttpRequest {
  @Override
  public HttpExecuteResponse call() throws IOException {
    progress.note();
    Thread watch = Thread.ofVirtual().name("upload-watch").start(this::abortOnSilence);
    try {
      return request.call();
    } finally {
      watch.interrupt();
    }
  }

  private void abortOnSilence() {
    try {
      for (Duration left = progress.left(); left.isPositive(); left = progress.left())
        Thread.sleep(left);
      request.abort();
    } catch (InterruptedException answered) {
      // The timeout of reads guards the rest of the answer.
    }
  }

  @Override
  public void abort() {
    request.abort();
  }
}
