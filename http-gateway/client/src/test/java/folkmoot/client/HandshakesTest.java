package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.Transport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.security.cert.CertificateExpiredException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class HandshakesTest {
  @Test
  void aCallThatEndsDuringAHandshakeIsNotApplied() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
        FolkmootClient client =
            FolkmootClient.builder("https://127.0.0.1:" + silent.getLocalPort())
                .timeout(Duration.ofMillis(300))
                .build()) {
      KeyspaceClient keys = client.keyspace("default");
      for (CompletableFuture<?> call :
          List.<CompletableFuture<?>>of(
              keys.put("a", 1),
              keys.put("b", 1),
              keys.increment("c", 1),
              client.createKeyspace("other", Map.of())))
        assertThatThrownBy(call::join)
            .cause()
            .isInstanceOfSatisfying(
                FolkmootException.class,
                failed ->
                    assertThat(failed.outcome()).isEqualTo(FolkmootException.Outcome.NOT_APPLIED));
    }
  }

  @Test
  void onlyARequestThatHasLeftMayBeApplied() {
    Request request = new Request("PUT", "/key/a", Map.of(), "1", false);
    List<CompletableFuture<Response>> probes = new ArrayList<>();
    List<CompletableFuture<Response>> sent = new ArrayList<>();
    Transport node =
        new Transport() {
          @Override
          public int nodes() {
            return 1;
          }

          @Override
          public CompletableFuture<Response> send(int number, Request any) {
            return next(sent);
          }

          @Override
          public CompletableFuture<Feed> open(int number, Request any) {
            throw new UnsupportedOperationException();
          }

          @Override
          public void close() {}
        };
    Transport guarded =
        new HandshakeFirst(node, List.of(URI.create("https://a:1")), any -> next(probes), "ours");
    SSLException expired = new SSLException("refused", new CertificateExpiredException());

    CompletableFuture<Response> first = guarded.send(0, request);
    probes.get(0).completeExceptionally(expired);
    CompletableFuture<Response> late = guarded.send(0, request);
    CompletableFuture<Response> released = guarded.send(0, request);
    late.completeExceptionally(new TimeoutException());
    for (CompletableFuture<Response> refused : List.of(first, late))
      assertThatThrownBy(refused::join)
          .hasCauseInstanceOf(Transport.NotSent.class)
          .hasMessageContaining("its certificate has expired");
    assertThat(sent).isEmpty();

    probes.get(1).complete(new Response(200, Map.of(), "{}"));
    released.completeExceptionally(new TimeoutException());
    assertThatThrownBy(released::join).hasCauseInstanceOf(TimeoutException.class);
    assertThat(sent).singleElement().matches(CompletableFuture::isDone);

    guarded.send(0, request).completeExceptionally(expired);
    assertThat(guarded.send(0, request)).isNotDone();
    assertThat(List.of(sent.size(), probes.size())).containsExactly(2, 3);
  }

  /**
   * Both have the same timeout. The attempt ends here while the probe's failure is put in words.
   */
  @Test
  void aRequestThatEndsTogetherWithItsProbeIsNotSent() {
    CompletableFuture<Response> probe = new CompletableFuture<>();
    Transport guarded =
        new HandshakeFirst(null, List.of(URI.create("https://a:1")), any -> probe, "ours");
    CompletableFuture<Response> held =
        guarded.send(0, new Request("PUT", "/key/a", Map.of(), "1", false));
    probe.completeExceptionally(
        new TimeoutException() {
          @Override
          public String getMessage() {
            held.completeExceptionally(new TimeoutException());
            return "the probe has no answer";
          }
        });
    assertThatThrownBy(held::join).hasCauseInstanceOf(Transport.NotSent.class);
  }

  private static CompletableFuture<Response> next(List<CompletableFuture<Response>> all) {
    all.add(new CompletableFuture<>());
    return all.get(all.size() - 1);
  }
}
