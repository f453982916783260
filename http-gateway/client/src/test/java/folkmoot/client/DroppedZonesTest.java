package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.entity.json.TypeJson;
import folkmoot.entity.json.ValueJson;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import org.junit.jupiter.api.Test;

class DroppedZonesTest {
  record Visit(
      LocalDateTime from,
      List<LocalDateTime> breaks,
      @JsonFormat(pattern = "dd.MM.yyyy HH:mm'Z'") LocalDateTime until,
      LocalDate day,
      LocalTime hour) {}

  private static Visit read(ObjectMapper mapper, String field, String time) {
    String json = "{\"" + field + "\":" + time.replace('\'', '"') + "}";
    return new Values(mapper).read(json, Visit.class);
  }

  @Test
  void aTimeWithAZoneIsNoLocalDateTime() {
    for (ObjectMapper mapper : List.of(TypeJson.DEFAULT.stored(), ValueJson.MAPPER)) {
      LocalDateTime ten = LocalDateTime.of(2026, 3, 1, 10, 0);
      assertThat(read(mapper, "from", "'2026-03-01T10:00:00'").from()).isEqualTo(ten);
      assertThat(read(mapper, "from", "[2026,3,1,10,0]").from()).isEqualTo(ten);
      assertThat(read(mapper, "until", "'01.03.2026 10:00Z'").until()).isEqualTo(ten);
      assertThatThrownBy(() -> read(mapper, "from", "'2026-03-01T10:00:00Z'"))
          .hasMessageContainingAll("at from", "use an Instant");
      assertThatThrownBy(() -> read(mapper, "breaks", "['2026-03-01T10:00:00Z']"))
          .hasMessageContaining("at breaks[0]");
    }
  }

  @Test
  void anAnswerLosesNeitherItsDayNorItsHour() {
    for (String field : List.of("day", "hour"))
      assertThatThrownBy(() -> read(TypeJson.DEFAULT.growing(), field, "'2026-03-01T10:00:00'"))
          .hasMessageContaining("would lose");
  }
}
