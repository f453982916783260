package folkmoot.node;

import static folkmoot.node.Poll.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.util.Iterator;
import java.util.stream.Stream;

/** Sends requests to one of the {@link LocalNodes}. JSON has single quotes here. */
record JsonCalls(LocalNodes nodes, int node) {
  private static final ObjectMapper JSON = new ObjectMapper();

  JsonCalls at(int other) {
    return new JsonCalls(nodes, other);
  }

  HttpResponse<String> exchange(String request, String body, String... headers) {
    String[] parts = request.replace("{", "%7B").replace("}", "%7D").split(" ", -1);
    return nodes.send(parts[0], node, parts[1], body.replace('\'', '"'), headers);
  }

  JsonNode send(int status, String request, String body, String... headers) {
    HttpResponse<String> response = exchange(request, body, headers);
    assertThat(response.statusCode()).as(request + ": " + response.body()).isEqualTo(status);
    return parse(response.body());
  }

  JsonNode get(String path) {
    return send(200, "GET " + path, "");
  }

  /** Returns the sentence of the refusal. */
  String refused(int status, String code, String request, String body) {
    JsonNode refusal = send(status, request, body);
    assertThat(refusal.get("code").asText()).as(request + " " + body).isEqualTo(code);
    return refusal.get("error").asText();
  }

  /** Creates a keyspace, and returns its path. */
  String create(String name, String settings) {
    send(201, "POST /v1/keyspaces?timeout=30000", "{'name':'" + name + "'," + settings + "}");
    return "/v1/keyspaces/" + name;
  }

  /** Sends a request, and leaves the answer to the caller. */
  Socket open(String request, String body) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), nodes.http(node));
    socket.setSoTimeout((int) PATIENCE.toMillis());
    socket
        .getOutputStream()
        .write(
            (request
                    + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: "
                    + body.length()
                    + "\r\n\r\n"
                    + body.replace('\'', '"'))
                .getBytes(UTF_8));
    return socket;
  }

  /** Returns the Server-Sent Events of a connection, each as its type and its data. */
  static Iterator<String> events(Socket socket) throws IOException {
    Iterator<String> lines =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
            .lines()
            .filter(line -> line.matches("(event|data): .*"))
            .map(line -> line.split(" ", 2)[1].replace('"', '\''))
            .iterator();
    return Stream.generate(() -> lines.next() + " " + lines.next()).iterator();
  }

  static JsonNode json(String text) {
    return parse(text.replace('\'', '"'));
  }

  private static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (IOException invalid) {
      throw new UncheckedIOException(invalid);
    }
  }
}
