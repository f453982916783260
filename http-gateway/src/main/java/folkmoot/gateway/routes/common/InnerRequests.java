package folkmoot.gateway.routes.common;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethod;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.headers.RawRequestURI;
import org.apache.pekko.util.ByteString;

/** Makes requests that come from no socket. No client can set the attributes of a request. */
public final class InnerRequests {
  /** Marks a request that needs no token, since it comes from the process of the node. */
  public static final AttributeKey<Boolean> IS_TRUSTED =
      AttributeKey.create("is-trusted", Boolean.class);

  /** Marks a line of a multi request. */
  public static final AttributeKey<Boolean> IS_LINE = AttributeKey.create("is-line", Boolean.class);

  private InnerRequests() {}

  /** Makes a request with the headers and attributes of {@code sender}, too. */
  public static HttpRequest of(
      HttpRequest sender, HttpMethod method, String target, List<HttpHeader> headers, String body) {
    List<HttpHeader> all = new ArrayList<>(headers);
    sender.getHeaders().forEach(all::add);
    all.add(RawRequestURI.create(target));
    HttpRequest request = sender.withMethod(method).withHeaders(all);
    return body.isEmpty()
        ? request
        : request.withEntity(
            ContentTypes.APPLICATION_JSON,
            ByteString.fromArrayUnsafe(body.getBytes(StandardCharsets.UTF_8)));
  }
}
