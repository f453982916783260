package folkmoot.deploy.command;

import static folkmoot.deploy.command.EntityTables.text;
import static folkmoot.deploy.command.EntityTables.time;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.terminal.Table;
import folkmoot.deploy.terminal.Terminal;

/** Lays out the runs of workflows. No text has a control character. */
final class RunTables {
  private RunTables() {}

  /** Says in one sentence how far a run is. */
  static String sentence(JsonNode run) {
    JsonNode problem = run.path("problem");
    String place = text(problem, "path").isEmpty() ? "" : " at " + text(problem, "path");
    String why =
        problem.isMissingNode()
            ? ""
            : " with " + text(problem, "reason") + place + ": " + text(problem, "text");
    return switch (text(run, "phase")) {
      case "running" ->
          (run.has("cancelRequested") ? "is being cancelled, and " : "") + waits(run.path("waits"));
      case "stuck" -> "is stuck" + why;
      case "cancelled" -> "was cancelled" + why;
      default -> "has " + text(run, "phase") + why;
    };
  }

  private static String waits(JsonNode waits) {
    if (waits.isEmpty()) return "goes on at once";
    JsonNode first = waits.get(0);
    StringBuilder words =
        new StringBuilder("waits for " + text(first, "call").replaceFirst("^run ", ""));
    if (first.has("lastError"))
      words
          .append(", attempt ")
          .append(text(first, "attempts"))
          .append(", last error ")
          .append(text(first, "lastError"));
    if (first.has("nextAttempt")) words.append(", next at ").append(time(first, "nextAttempt"));
    if (first.has("until")) words.append(", until ").append(time(first, "until"));
    if (waits.size() > 1) words.append(", and for ").append(waits.size() - 1).append(" more");
    return words.toString();
  }

  static Table openCalls(JsonNode waits) {
    Table table =
        new Table("PATH", "CALL", "UNTIL", "ATTEMPTS", "NEXT ATTEMPT", "LAST ERROR", "INPUT");
    for (JsonNode call : waits)
      table.row(
          text(call, "path"),
          text(call, "call"),
          time(call, "until"),
          text(call, "attempts"),
          time(call, "nextAttempt"),
          text(call, "lastError"),
          json(call, "input"));
    return table;
  }

  static Table journal(JsonNode entries) {
    Table table = new Table("PATH", "CALL", "VERSION", "END", "VALUE");
    for (JsonNode entry : entries)
      table.row(
          text(entry, "path"),
          text(entry, "call"),
          text(entry, "version"),
          text(entry, "end"),
          json(entry, "value"));
    return table;
  }

  static Table history(JsonNode entries) {
    Table table = new Table("NUMBER", "TIME", "KIND", "PATH", "NAME", "TEXT", "VALUE");
    for (JsonNode entry : entries)
      table.row(
          text(entry, "number"),
          time(entry, "at"),
          text(entry, "kind"),
          text(entry, "path"),
          text(entry, "name"),
          text(entry, "text"),
          json(entry, "value"));
    return table;
  }

  static Table schedules(JsonNode schedules) {
    Table table = new Table("NAME", "CRON", "ZONE", "TYPE", "NEXT", "RUNNING");
    for (JsonNode each : schedules)
      table.row(
          text(each, "name"),
          text(each, "cron"),
          text(each, "zone"),
          text(each, "type"),
          time(each, "next"),
          text(each, "running"));
    return table;
  }

  static String json(JsonNode object, String field) {
    return object.hasNonNull(field) ? Terminal.plain(object.get(field).toString()) : "";
  }
}
