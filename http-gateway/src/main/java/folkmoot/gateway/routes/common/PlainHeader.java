package folkmoot.gateway.routes.common;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Locale;
import org.apache.pekko.http.impl.util.Rendering;
import org.apache.pekko.http.scaladsl.model.HttpHeader;

/**
 * A response header that is copied in one piece. Pekko HTTP renders its own headers character by
 * character, which took 5 % of the time of a leader. It still drops a header with a line break.
 */
public final class PlainHeader extends HttpHeader {
  private final String name;
  private final String value;
  private final byte[] line;

  public PlainHeader(String name, String value) {
    this.name = name;
    this.value = value;
    this.line = (name + ": " + value).getBytes(ISO_8859_1);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String value() {
    return value;
  }

  @Override
  public String lowercaseName() {
    return name.toLowerCase(Locale.ROOT);
  }

  @Override
  public boolean renderInRequests() {
    return false;
  }

  @Override
  public boolean renderInResponses() {
    return true;
  }

  @Override
  public <R extends Rendering> R render(R output) {
    output.$tilde$tilde(line);
    return output;
  }
}
