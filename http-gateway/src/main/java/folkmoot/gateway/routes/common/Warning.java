package folkmoot.gateway.routes.common;

import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Tells a client in the header {@code Warning} what it may not expect. Our clients log that. */
public final class Warning {
  private Warning() {}

  /** Returns the header with one sentence. */
  public static HttpHeader header(String sentence) {
    return Responses.header("Warning", value(sentence));
  }

  /** A character that does not fit into the header becomes "?". */
  private static String value(String sentence) {
    return "299 - \"" + sentence.replaceAll("[^ -~]|[\"\\\\]", "?") + '"';
  }

  /** Adds a sentence behind any earlier ones. */
  public static HttpResponse add(HttpResponse response, String sentence) {
    String warning = value(sentence);
    String all =
        response
            .getHeader("Warning")
            .map(earlier -> earlier.value() + ", " + warning)
            .orElse(warning);
    return response.removeHeader("Warning").addHeader(Responses.header("Warning", all));
  }
}
