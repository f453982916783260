package folkmoot.gateway.routes.admin;

import static folkmoot.gateway.routes.common.Responses.header;

import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpCharsets;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;

/**
 * The contract itself, as OpenAPI: what is served here is what the tests hold the routes against.
 */
public final class OpenApiRoute {
  private static final String RESOURCE = "/openapi.yaml";

  /** RFC 9512. */
  private static final ContentType.NonBinary YAML =
      MediaTypes.applicationWithFixedCharset("yaml", HttpCharsets.UTF_8).toContentType();

  private final Responses responses;
  private final byte[] contract;

  public OpenApiRoute(Responses responses) {
    this.responses = responses;
    try (InputStream in = OpenApiRoute.class.getResourceAsStream(RESOURCE)) {
      this.contract = in.readAllBytes();
    } catch (IOException unreadable) {
      throw new UncheckedIOException("cannot read " + RESOURCE, unreadable);
    }
  }

  public HttpResponse serve(RequestInfo request) {
    return responses.bytes(
        request, 200, YAML, contract, List.of(header("X-Served-By", responses.self())));
  }
}
