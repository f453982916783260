package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonFormat;
import folkmoot.entity.json.TypeJson;
import java.time.LocalDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;

class DroppedZonesTest {
  record Visit(
      LocalDateTime from,
      List<LocalDateTime> breaks,
      @JsonFormat(pattern = "dd.MM.yyyy HH:mm") LocalDateTime until) {}

  private static List<String> warningsOf(String field, String time) {
    String json = "{\"" + field + "\":" + time.replace('\'', '"') + "}";
    return Warnings.of(() ->
        assertThat(new Values(TypeJson.DEFAULT.stored()).read(json, Visit.class).toString())
            .contains("2026-03-01T10:00"));
  }

  @Test
  void eachFieldThatDropsItsZoneIsLoggedOnce() {
    assertThat(warningsOf("from", "'2026-03-01T10:00:00'")).isEmpty();
    assertThat(warningsOf("from", "[2026,3,1,10,0]")).isEmpty();
    assertThat(warningsOf("until", "'01.03.2026 10:00'")).isEmpty();
    assertThat(warningsOf("from", "'2026-03-01T10:00:00Z'"))
        .singleElement()
        .asString()
        .contains("Visit.from drops the Z");
    assertThat(warningsOf("from", "'2026-03-01T10:00:01Z'")).isEmpty();
    assertThat(warningsOf("breaks", "['2026-03-01T10:00:00Z','2026-03-01T11:00:00Z']"))
        .singleElement()
        .asString()
        .contains("Visit.breaks");
  }
}
