package folkmoot.deploy.check;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.protocol.checker.Action;
import folkmoot.protocol.checker.Fault;
import folkmoot.protocol.checker.History;
import folkmoot.protocol.checker.Operation;
import folkmoot.protocol.checker.Outcome;
import folkmoot.protocol.checker.Verdict;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** One HTML file that needs nothing else: verdicts, and operations and faults over time. */
final class Page {
  private static final String TEMPLATE = "page.html";
  private static final String PLACE_OF_DATA = "@DATA@";

  private Page() {}

  /**
   * @param setting one sentence on what was run
   */
  static String of(History history, CheckReport checkReport, String setting) throws IOException {
    ObjectNode data = JsonNodeFactory.instance.objectNode();
    data.put("title", "moot check: " + checkReport.word());
    data.put("summary", checkReport.sentence());
    data.put("setting", setting);
    data.put("end", end(history) / 1000);
    ArrayNode verdicts = data.putArray("verdicts");
    checkReport.verdicts().forEach(verdict -> add(verdicts.addObject(), verdict));
    ArrayNode faults = data.putArray("faults");
    history.faults().forEach(fault -> add(faults.addObject(), fault));
    ArrayNode operations = data.putArray("operations");
    history.operations().forEach(operation -> add(operations.addArray(), operation));
    // Within <script> only a "<" could end the data.
    return template().replace(PLACE_OF_DATA, data.toString().replace("<", "\\u003c"));
  }

  private static String template() throws IOException {
    try (InputStream template = Page.class.getResourceAsStream(TEMPLATE)) {
      return new String(template.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static long end(History history) {
    long end = 1000;
    for (Operation operation : history.operations()) {
      end = Math.max(end, operation.invoked());
      if (operation.returned() != Operation.NEVER) end = Math.max(end, operation.returned());
    }
    return end;
  }

  private static void add(ObjectNode row, Verdict verdict) {
    row.put("promise", verdict.promise());
    row.put("verdict", CheckReport.word(verdict));
    row.put("text", CheckReport.text(verdict));
    ArrayNode operations = row.putArray("operations");
    if (verdict instanceof Verdict.Violation violation) {
      row.put("smallest", String.join("\n", CheckReport.drawn(violation)));
      violation.smallest().operations().forEach(each -> operations.add(each.index()));
    }
  }

  private static void add(ObjectNode row, Fault fault) {
    row.put("kind", fault.kind());
    fault.nodes().forEach(row.putArray("nodes")::add);
    row.put("from", fault.from() / 1000);
    row.put("until", micros(fault.until()));
  }

  /** In the order in which the page reads it. */
  private static void add(ArrayNode row, Operation operation) {
    row.add(operation.client());
    row.add(operation.target().toString());
    row.add(kind(operation.action()));
    row.add(operation.action() instanceof Action.Write write ? write.value() : "");
    row.add(operation.invoked() / 1000);
    row.add(micros(operation.returned()));
    row.add(word(operation.outcome()));
    row.add(answer(operation.outcome()));
    row.add(operation.served().level().orElse(""));
    row.add(operation.served().node().orElse(""));
    row.add(operation.index());
  }

  private static Long micros(long nanos) {
    return nanos == Operation.NEVER ? null : Long.valueOf(nanos / 1000);
  }

  private static String kind(Action action) {
    return switch (action) {
      case Action.Read _ -> "read";
      case Action.Write _ -> "write";
      case Action.Delete _ -> "delete";
      case Action.Increment _ -> "increment";
      case Action.CompareAndSet _ -> "compare-and-set";
    };
  }

  private static String word(Outcome outcome) {
    if (outcome.isOk()) return "ok";
    return outcome instanceof Outcome.Unknown ? "unknown" : "failed";
  }

  private static String answer(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Saw saw -> saw.value().orElse("nothing there");
      case Outcome.Did did -> did.effect() ? "" : "without effect";
      case Outcome.Failed failed -> failed.reason();
      case Outcome.Unknown unknown -> unknown.reason();
    };
  }
}
