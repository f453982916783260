package folkmoot.workflow.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import folkmoot.entity.EntityEvent;
import folkmoot.workflow.HistoryEntry;
import java.util.Objects;

/** Is the event by which a run keeps one entry of its history. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Happening(HistoryEntry.Kind kind, String path, String name, Json value, String text) {
  public Happening {
    path = Objects.requireNonNullElse(path, "");
    name = Objects.requireNonNullElse(name, "");
    value = Json.orNull(value);
    text = Objects.requireNonNullElse(text, "");
  }

  static Happening ofRun(HistoryEntry.Kind kind, Json value, String text) {
    return new Happening(kind, "", "", value, text);
  }

  /**
   * Reads any event of a run, also one of an operator who has treated it as a plain entity. The
   * form of its body does not depend on the version of the workflow.
   */
  public static HistoryEntry read(EntityEvent event, String body) {
    Happening told =
        event.kind() == EntityEvent.Kind.EMITTED
            ? RunValues.readPlain(body, Happening.class)
            : ofRun(HistoryEntry.Kind.REPAIRED, Json.NULL, event.name());
    return new HistoryEntry(
        event.at(), told.kind(), told.path(), told.name(), told.value().text(), told.text());
  }
}
