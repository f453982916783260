package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.Transport;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test plays the node, or a proxy in front of it, byte by byte. */
@Timeout(600)
class SocketNodesTest {
  private static final Request GET = new Request("GET", "/key/a", Map.of(), "", true);
  private static final String OK = "HTTP/1.1 200 OK~Content-Length: 2~~ok";

  private final Threads threads = new Threads(Optional.empty());
  private ServerSocket server;
  private SocketNodes nodes;

  @BeforeEach
  void open() throws IOException {
    server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    server.setSoTimeout(180_000);
    nodes =
        new SocketNodes(
            List.of(URI.create("http://127.0.0.1:" + server.getLocalPort() + "/base")),
            () -> "secret",
            Optional.empty(),
            Duration.ofMinutes(3),
            threads);
  }

  @AfterEach
  void close() throws IOException {
    nodes.close();
    threads.close();
    server.close();
  }

  /** Reads a request without a body, and returns its lines. A tilde in the answer ends a line. */
  private static List<String> answer(Socket socket, String answer) throws IOException {
    socket.setSoTimeout(180_000);
    List<String> head =
        new BufferedReader(
                new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
            .lines()
            .takeWhile(line -> !line.isEmpty())
            .toList();
    socket.getOutputStream().write(answer.replace("~", "\r\n").getBytes(StandardCharsets.UTF_8));
    return head;
  }

  /** Only this transport takes a host with an underscore, which spans must name, too. */
  @Test
  void itTellsItsUrls() {
    assertThat(nodes.urls())
        .containsExactly(URI.create("http://127.0.0.1:" + server.getLocalPort() + "/base"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP/1.1 100 Continue~~HTTP/1.1 103 Early Hints~Link: </a>~~HTTP/1.1 200 OK~Content-Length: 3~~aж",
        "HTTP/1.1 200 OK~Via: a,~ b~Content-Length: 3, 3~~aж",
        "HTTP/1.1 200 OK~content-length: 3~~aж",
        "HTTP/1.1 200~Transfer-Encoding: chunked~~1;name=value~a~2~ж~0~Trailer: t~~"
      })
  void aConnectionServesAgainAfterAWholeAnswer(String first) throws IOException {
    CompletableFuture<Response> answered = nodes.send(0, GET);
    try (Socket socket = server.accept()) {
      assertThat(answer(socket, first))
          .containsExactly(
              "GET /base/key/a HTTP/1.1",
              "Host: 127.0.0.1:" + server.getLocalPort(),
              "Authorization: Bearer secret");
      assertThat(answered.join().body()).isEqualTo("aж");
      answered = nodes.send(0, GET);
      answer(socket, OK);
      assertThat(answered.join().body()).isEqualTo("ok");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        OK,
        "HTTP/1.1 200 OK~~ok",
        "HTTP/1.1 200 OK~Connection: close~Content-Length: 2~~ok"
      })
  void aConnectionThatTheNodeHasClosedIsNotUsedAgain(String each) throws IOException {
    for (int call = 0; call < 2; call++) {
      CompletableFuture<Response> answered = nodes.send(0, GET);
      try (Socket socket = server.accept()) {
        answer(socket, each);
      }
      assertThat(answered.join().body()).isEqualTo("ok");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "SSH-2.0-other~",
        "HTTP/1.1 200 OK~Content-Length: 1~Content-Length: 2~~ok",
        "HTTP/1.1 200 OK~Content-Length: +2~~ok",
        "HTTP/1.1 2000 OK~Content-Length: 2~~ok",
        "HTTP/1.1 200 OK~Transfer-Encoding: gzip, chunked~~2~ok~0~~",
        "HTTP/1.1 200 OK~Transfer-Encoding: chunked~~1~o0~~0~~",
        "HTTP/1.1 200 OK~Content-Length: -1~~",
        "HTTP/1.1 200 OK~Content-Length: 9~~short",
        "HTTP/1.1 200 OK~Transfer-Encoding: chunked~~2~ok~",
        "HTTP/1.1 200 OK~no header~~"
      })
  void aBrokenAnswerFailsAsOneThatMayHaveBeenApplied(String broken) throws IOException {
    CompletableFuture<Response> answered = nodes.send(0, GET);
    try (Socket socket = server.accept()) {
      answer(socket, broken);
    }
    assertThatThrownBy(answered::join)
        .cause()
        .isInstanceOfAny(ProtocolException.class, EOFException.class);
  }

  @Test
  void aCallThatIsGivenUpClosesItsConnection() throws IOException {
    CompletableFuture<Response> answered = nodes.send(0, GET);
    try (Socket socket = server.accept()) {
      answer(socket, "");
      answered.cancel(false);
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void aClosedClientSendsNothing() {
    nodes.close();
    assertThatThrownBy(nodes.send(0, GET)::join).cause().isInstanceOf(Transport.NotSent.class);
  }
}
