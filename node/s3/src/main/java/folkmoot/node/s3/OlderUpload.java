package folkmoot.node.s3;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;

/** Ends a stalled upload of {@code HttpURLConnection}, which has timeouts only for reads. */
record OlderUpload(ExecutableHttpRequest request, Progress progress)
    implements ExecutableHttpRequest {
  @Override
  public HttpExecuteResponse call() throws IOException {
    progress.note();
    CountDownLatch answered = new CountDownLatch(1);
    Thread.ofVirtual().name("upload-watch").start(() -> abortOnSilence(answered));
    try {
      return request.call();
    } finally {
      answered.countDown();
    }
  }

  /** Once the answer has begun, the timeout of reads takes over. */
  private void abortOnSilence(CountDownLatch answered) {
    try {
      for (Duration left = progress.left(); left.isPositive(); left = progress.left())
        if (answered.await(left.toNanos(), TimeUnit.NANOSECONDS)) return;
      request.abort();
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void abort() {
    request.abort();
  }
}
