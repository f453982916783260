package folkmoot.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.tracing.TraceContext;
import io.opentelemetry.api.trace.Span;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;

class W3cTest {
  private static final String PARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

  @Test
  void a_stored_context_keeps_its_state_and_its_baggage() {
    TraceContext context = new TraceContext(PARENT, "a=1, b=2", "c=3;d,e=4");

    assertThat(Span.fromContext(W3c.read(context)).getSpanContext())
        .matches(read -> read.isSampled() && read.getTraceState().size() == 2);
    assertThat(TraceContext.of(context.text())).isEqualTo(context);
  }

  @Test
  void baggage_drops_the_members_with_a_broken_escape() {
    assertThat(new TraceContext(PARENT, "", "a=%C3%a4,b=va%lue,c=5%,d=1;p=%2,e%=2").baggage())
        .isEqualTo("a=%C3%a4,e%=2");
  }

  @Test
  void baggage_keeps_the_whole_members_that_fit() {
    String large = "a=" + "x".repeat(2042);

    assertThat(new TraceContext(PARENT, "", large + ",bb=2,ä=1,,\n, c=3,d=4").baggage())
        .isEqualTo(large + ",c=3");
  }

  @Test
  void no_baggage_makes_opentelemetry_log_a_warning() {
    Logger logger = Logger.getLogger("io.opentelemetry.api.baggage");
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    Handler handler = new StreamHandler(log, new SimpleFormatter());
    logger.addHandler(handler);
    try {
      String alphabet = "a=;, %\"\\";
      // The octal digits behind the leading 1 give all texts of four of these characters.
      for (int number = 4096; number < 8192; number++) {
        StringBuilder rest = new StringBuilder();
        for (int digits = number; digits > 1; digits /= 8) rest.append(alphabet.charAt(digits % 8));
        for (String start : List.of("", "a=", "a=1;", "a=1;p=%22")) {
          var _ = W3c.write(W3c.read(new TraceContext(PARENT, "", start + rest)));
          handler.flush();
          assertThat(log.size()).as("%s%s", start, rest).isZero();
        }
      }
    } finally {
      logger.removeHandler(handler);
    }
  }
}
