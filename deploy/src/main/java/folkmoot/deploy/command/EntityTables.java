package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.terminal.Table;
import folkmoot.deploy.terminal.Terminal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Lays out what entities wait for, their events and the consumers. No cell has a control character.
 */
final class EntityTables {
  private EntityTables() {}

  static Table calls(Iterable<JsonNode> calls) {
    Table table =
        new Table(
            "ID",
            "TYPE",
            "ENTITY",
            "TARGET",
            "SINCE",
            "DEADLINE",
            "ATTEMPTS",
            "WAITS FOR",
            "LAST ERROR");
    for (JsonNode call : calls)
      table.row(
          text(call, "id"),
          text(call, "type"),
          text(call, "entity"),
          target(call) + (call.has("name") ? " as " + text(call, "name") : ""),
          time(call, "since"),
          time(call, "deadline"),
          text(call, "attempts"),
          text(call, "waitsFor"),
          text(call, "lastError"));
    return table;
  }

  private static String target(JsonNode call) {
    return call.has("activity")
        ? "activity " + text(call, "activity")
        : text(call, "participant") + " " + text(call, "path");
  }

  static Table parked(Iterable<JsonNode> commands) {
    Table table = new Table("ID", "TYPE", "ENTITY", "COMMAND", "ERROR");
    for (JsonNode parked : commands)
      table.row(
          text(parked, "id"),
          text(parked, "type"),
          text(parked, "entity"),
          parked.has("activity") ? "activity " + text(parked, "activity") : text(parked, "command"),
          text(parked, "error"));
    return table;
  }

  static Table timers(Iterable<JsonNode> timers) {
    Table table = new Table("NAME", "TIME", "COMMAND", "FIELDS");
    for (JsonNode timer : timers)
      table.row(
          text(timer, "name"),
          time(timer, "time"),
          text(timer, "command"),
          Terminal.plain(timer.path("body").toString()));
    return table;
  }

  static Table asks(Iterable<JsonNode> asks) {
    Table table = new Table("DEADLINE");
    for (JsonNode ask : asks) table.row(time(ask, "deadline"));
    return table;
  }

  static Table events(Iterable<JsonNode> events) {
    Table table = new Table("NUMBER", "TIME", "KIND", "NAME", "FIELDS");
    for (JsonNode event : events)
      table.row(
          text(event, "number"),
          time(event, "at"),
          text(event, "kind"),
          text(event, "name"),
          Terminal.plain(event.path("body").toString()));
    return table;
  }

  static Table consumers(Iterable<JsonNode> consumers) {
    Table table = new Table("NAME", "LAG MS");
    for (JsonNode each : consumers) table.row(text(each, "name"), text(each, "lagMillis"));
    return table;
  }

  static String text(JsonNode object, String field) {
    return Terminal.plain(object.path(field).asText());
  }

  static String time(JsonNode object, String field) {
    return object.has(field)
        ? Instant.ofEpochMilli(object.get(field).asLong())
            .truncatedTo(ChronoUnit.SECONDS)
            .toString()
        : "";
  }
}
