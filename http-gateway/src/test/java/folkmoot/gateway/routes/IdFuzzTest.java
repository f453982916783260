package folkmoot.gateway.routes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.WebHost;
import folkmoot.gateway.WebOrigin;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Cursors;
import folkmoot.gateway.routes.common.EntityTags;
import folkmoot.gateway.routes.common.PercentDecoding;
import folkmoot.gateway.routes.common.TraceParent;
import folkmoot.gateway.routes.data.EventIds;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.watch.WatchId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Fuzz target: cursors, event ids, entity tags and the other texts of a request. */
class IdFuzzTest {
  private static final EventIds IDS = new EventIds("0123abcd");

  private interface Parser {
    boolean accepts(String text) throws BadRequest;
  }

  private static final List<Parser> PARSERS =
      List.of(
          IdFuzzTest::cursor,
          IdFuzzTest::eventId,
          text -> EntityTags.strong(text) != null,
          text -> EntityTags.weak(text) != null,
          text -> !PercentDecoding.decode(text).equals(text),
          text -> TraceParent.parse(text).isPresent(),
          text -> ExportRequest.parse(text).isPresent(),
          text -> WebOrigin.parse(text).isPresent(),
          text -> WebHost.parse(text).isPresent());

  static List<byte[]> seeds() {
    return Stream.of(
            Cursors.written("größe/1"),
            "0123abcd:shop.2.0-17-1,1-9-0",
            "\"7\", W/\"8\"",
            "gr%C3%B6%C3%9Fe",
            "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
            new ExportRequest(-1, 9, "00ff").text(),
            "https://[::1]:8443")
        .map(text -> text.getBytes(UTF_8))
        .toList();
  }

  static boolean read(byte[] input) {
    String text = new String(input, UTF_8);
    boolean accepted = false;
    for (Parser parser : PARSERS) {
      try {
        accepted |= parser.accepts(text);
      } catch (BadRequest refused) {
        assertThat(refused.status()).isBetween(400, 499);
      }
    }
    return accepted;
  }

  private static boolean cursor(String text) throws BadRequest {
    String key = Cursors.read(text);
    assertThat(Cursors.read(Cursors.written(key))).isEqualTo(key);
    return true;
  }

  private static boolean eventId(String text) throws BadRequest {
    WatchId id = IDS.read(text, "from", "invalid_from");
    assertThat(IDS.read(IDS.text(id), "from", "invalid_from")).isEqualTo(id);
    return true;
  }

  @Test
  void theSeedsAreValid() throws Exception {
    for (byte[] seed : seeds()) assertThat(read(seed)).as(new String(seed, UTF_8)).isTrue();
  }

  @Test
  void anEventIdDoesNotMixGroupsWithAndWithoutDots() {
    assertThat(WatchId.parse("s-17-1,a.2.0-9-0")).isEmpty();
  }
}
