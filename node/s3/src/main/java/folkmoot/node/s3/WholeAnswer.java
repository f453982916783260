package folkmoot.node.s3;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;

/**
 * Reads an answer to its end, before the SDK parses it. {@code HttpURLConnection} ends a broken
 * body quietly, and only an {@code IOException} of the call makes the SDK repeat it.
 */
record WholeAnswer(ExecutableHttpRequest request) implements ExecutableHttpRequest {
  @Override
  public HttpExecuteResponse call() throws IOException {
    HttpExecuteResponse answer = request.call();
    byte[] body;
    try (InputStream content =
        answer
            .responseBody()
            .map(InputStream.class::cast)
            .orElseGet(InputStream::nullInputStream)) {
      body = content.readAllBytes();
    }
    long announced =
        answer.httpResponse().firstMatchingHeader("Content-Length").map(Long::parseLong).orElse(0L);
    if (body.length < announced) throw new EOFException("the answer broke off");
    // A busy store sends spaces, and the parser refuses them before the declaration of XML.
    int start = 0;
    while (start < body.length && Character.isWhitespace(body[start])) start++;
    return HttpExecuteResponse.builder()
        .response(answer.httpResponse())
        .responseBody(
            AbortableInputStream.create(new ByteArrayInputStream(body, start, body.length - start)))
        .build();
  }

  @Override
  public void abort() {
    request.abort();
  }
}
