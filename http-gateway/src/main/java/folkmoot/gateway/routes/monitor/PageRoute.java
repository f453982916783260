package folkmoot.gateway.routes.monitor;

import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Serves the files of the dashboard from the class path. */
public final class PageRoute {
  public static final String INDEX = "index.html";

  private static final Pattern FILE = Pattern.compile("[a-z-]+\\.(html|css|js|svg)");
  private static final Pattern SOURCE = Pattern.compile("https?://[\\w.-]+:\\d+");
  private static final String LIBRARY = "lit-html.js";

  private final Responses responses;
  private final Supplier<List<String>> peerUrls;
  private final Map<String, byte[]> files = new ConcurrentHashMap<>();

  public PageRoute(Supplier<List<String>> peerUrls, Responses responses) {
    this.responses = responses;
    this.peerUrls = peerUrls;
  }

  private List<HttpHeader> headers() {
    // A policy cannot name an IPv6 address. The page gets the reports of such nodes from this one.
    String peers =
        peerUrls.get().stream()
            .filter(SOURCE.asMatchPredicate())
            .map(url -> " " + url)
            .collect(Collectors.joining());
    return List.of(
        Responses.header("X-Served-By", responses.self()),
        Responses.header("X-Content-Type-Options", "nosniff"),
        Responses.header(
            "Content-Security-Policy",
            "default-src 'self'; connect-src 'self'"
                + peers
                + "; frame-ancestors 'none'; base-uri 'none'; form-action 'none'"));
  }

  public HttpResponse serve(RequestInfo request, String name) throws BadRequest {
    Matcher file = FILE.matcher(name);
    byte[] content = file.matches() ? files.computeIfAbsent(name, PageRoute::read) : null;
    if (content == null) throw BadRequest.notFound();
    return responses.bytes(request, 200, type(file.group(1)), content, headers());
  }

  private static ContentType type(String extension) {
    return ContentTypes.parse(
        switch (extension) {
          case "svg" -> "image/svg+xml";
          case "js" -> "text/javascript; charset=UTF-8";
          default -> "text/" + extension + "; charset=UTF-8";
        });
  }

  /**
   * Returns null if there is no such file, so that the cache keeps no name that a client has made
   * up.
   */
  private static byte[] read(String name) {
    try (InputStream in =
        PageRoute.class.getResourceAsStream(name.equals(LIBRARY) ? libraryPath() : "/ui/" + name)) {
      return in == null ? null : in.readAllBytes();
    } catch (IOException unreadable) {
      throw new UncheckedIOException("cannot read " + name, unreadable);
    }
  }

  /** The path of a file in a WebJar contains its version. */
  private static String libraryPath() throws IOException {
    Properties pom = new Properties();
    try (InputStream in =
        PageRoute.class.getResourceAsStream(
            "/META-INF/maven/org.webjars.npm/lit-html/pom.properties")) {
      pom.load(in);
    }
    return "/META-INF/resources/webjars/lit-html/" + pom.getProperty("version") + "/" + LIBRARY;
  }
}
