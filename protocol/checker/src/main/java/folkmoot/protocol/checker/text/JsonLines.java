package folkmoot.protocol.checker.text;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.protocol.checker.Action;
import folkmoot.protocol.checker.Fault;
import folkmoot.protocol.checker.History;
import folkmoot.protocol.checker.Operation;
import folkmoot.protocol.checker.Outcome;
import folkmoot.protocol.checker.Served;
import folkmoot.protocol.checker.Target;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A history as lines of JSON: first {@code {"format":"folkmoot-history","version":1}}, then, in any
 * order, one object per operation and per fault.
 *
 * <table>
 * <caption>Members of an operation</caption>
 * <tr><td>{@code index, client, key, invoked}</td><td>always; {@code keyspace} unless it is
 *     {@code default}</td></tr>
 * <tr><td>{@code returned}</td><td>left out if it never ended</td></tr>
 * <tr><td>{@code op}</td><td>{@code read}, {@code write} with {@code value}, {@code delete}, {@code
 *     cas} with {@code expected} (null: nothing) and {@code value}, {@code add} with {@code by}</td></tr>
 * <tr><td>{@code outcome}</td><td>{@code ok}, {@code failed} or {@code unknown}; the latter two with
 *     {@code reason}</td></tr>
 * <tr><td>{@code found}</td><td>of an ok read (null: nothing) and add</td></tr>
 * <tr><td>{@code effect}</td><td>of an ok delete and cas: true or false</td></tr>
 * <tr><td>{@code level, version, node}</td><td>as far as they are known</td></tr>
 * </table>
 *
 * <p>A fault has {@code fault} (its kind), {@code nodes}, {@code from} and, if it ended, {@code
 * until}. Values are strings that hold the text of the value, so that every text comes back.
 */
public final class JsonLines {
  private static final String HEADER = "{\"format\":\"folkmoot-history\",\"version\":1}";

  private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]");

  private JsonLines() {}

  /** Gives the lines, without their ends, one after the other. */
  public static void write(History history, Consumer<String> lines) {
    lines.accept(HEADER);
    history.faults().forEach(fault -> lines.accept(line(fault)));
    history.operations().forEach(operation -> lines.accept(line(operation)));
  }

  private static String line(Fault fault) {
    ObjectNode line = JsonNodeFactory.instance.objectNode().put("fault", fault.kind());
    fault.nodes().forEach(line.putArray("nodes")::add);
    line.put("from", fault.from());
    if (fault.until() != Operation.NEVER) line.put("until", fault.until());
    return escaped(line);
  }

  private static String line(Operation operation) {
    ObjectNode line = JsonNodeFactory.instance.objectNode();
    line.put("index", operation.index()).put("client", operation.client());
    if (!operation.target().keyspace().equals(Target.DEFAULT_KEYSPACE)) {
      line.put("keyspace", operation.target().keyspace());
    }
    line.put("key", operation.target().key());
    action(line, operation.action());
    line.put("invoked", operation.invoked());
    if (operation.returned() != Operation.NEVER) line.put("returned", operation.returned());
    outcome(line, operation);
    Served served = operation.served();
    served.level().ifPresent(level -> line.put("level", level));
    if (served.version() > 0) line.put("version", served.version());
    served.node().ifPresent(node -> line.put("node", node));
    return escaped(line);
  }

  /** Jackson leaves half a surrogate pair and some line separators as they are. */
  private static String escaped(ObjectNode line) {
    return UNSAFE
        .matcher(line.toString())
        .replaceAll(
            found -> String.format(Locale.ROOT, "\\\\u%04x", (int) found.group().charAt(0)));
  }

  private static void action(ObjectNode line, Action action) {
    switch (action) {
      case Action.Read _ -> line.put("op", "read");
      case Action.Write write -> line.put("op", "write").put("value", write.value());
      case Action.Delete _ -> line.put("op", "delete");
      case Action.CompareAndSet swap ->
          line.put("op", "cas")
              .put("expected", swap.expected().orElse(null))
              .put("value", swap.value());
      case Action.Increment add -> line.put("op", "add").put("by", add.by());
    }
  }

  private static void outcome(ObjectNode line, Operation operation) {
    Outcome outcome = operation.outcome();
    switch (outcome) {
      case Outcome.Failed failed -> line.put("outcome", "failed").put("reason", failed.reason());
      case Outcome.Unknown unknown ->
          line.put("outcome", "unknown").put("reason", unknown.reason());
      case Outcome.Saw saw -> line.put("outcome", "ok").put("found", saw.value().orElse(null));
      case Outcome.Did did -> {
        line.put("outcome", "ok");
        if (!(operation.action() instanceof Action.Write)) line.put("effect", did.effect());
      }
    }
  }

  /**
   * Reads what {@link #write} wrote; blank lines are skipped.
   *
   * @throws MalformedHistory at the first line that is not as it must be
   */
  public static History read(Iterator<String> lines) {
    List<Operation> operations = new ArrayList<>();
    List<Fault> faults = new ArrayList<>();
    boolean begun = false;
    int number = 0;
    while (lines.hasNext()) {
      String line = lines.next();
      number++;
      if (line.isBlank()) continue;
      try {
        Members members = new Members(line);
        if (!begun) {
          header(members);
          begun = true;
        } else if (members.has("fault")) {
          faults.add(fault(members));
        } else {
          operations.add(operation(members));
        }
        members.checkAllTaken();
      } catch (IllegalArgumentException wrong) {
        throw new MalformedHistory(number, wrong.getMessage(), wrong);
      }
    }
    if (!begun) throw new MalformedHistory(number + 1, "the first line must be " + HEADER, null);
    operations.sort(Comparator.comparingInt(Operation::index));
    return new History(operations, faults);
  }

  private static void header(Members members) {
    boolean known =
        members.text("format").equals("folkmoot-history") && members.number("version") == 1;
    if (!known) throw new IllegalArgumentException("the first line must be " + HEADER);
  }

  private static Fault fault(Members members) {
    return new Fault(
        members.text("fault"),
        members.texts("nodes"),
        members.number("from"),
        members.number("until", Operation.NEVER));
  }

  private static Operation operation(Members members) {
    Action action = action(members);
    Served served =
        new Served(
            members.optionalText("level"),
            members.number("version", 0),
            members.optionalText("node"));
    Target target =
        new Target(
            members.optionalText("keyspace").orElse(Target.DEFAULT_KEYSPACE), members.text("key"));
    return new Operation(
        members.index("index"),
        members.text("client"),
        target,
        action,
        members.number("invoked"),
        members.number("returned", Operation.NEVER),
        outcome(members, action),
        served);
  }

  private static Action action(Members members) {
    String op = members.text("op");
    return switch (op) {
      case "read" -> Action.READ;
      case "write" -> new Action.Write(members.text("value"));
      case "delete" -> Action.DELETE;
      case "cas" -> new Action.CompareAndSet(members.textOrNull("expected"), members.text("value"));
      case "add" -> new Action.Increment(members.number("by"));
      default ->
          throw new IllegalArgumentException(
              String.format(
                  Locale.ROOT, "op is \"%s\"; allowed are read, write, delete, cas, add", op));
    };
  }

  private static Outcome outcome(Members members, Action action) {
    String outcome = members.text("outcome");
    switch (outcome) {
      case "failed":
        return new Outcome.Failed(members.text("reason"));
      case "unknown":
        return new Outcome.Unknown(members.text("reason"));
      case "ok":
        break;
      default:
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT, "outcome is \"%s\"; allowed are ok, failed, unknown", outcome));
    }
    return switch (action) {
      case Action.Write _ -> Outcome.DONE;
      case Action.Read _ -> new Outcome.Saw(members.textOrNull("found"));
      case Action.Increment _ -> new Outcome.Saw(Optional.of(members.text("found")));
      case Action.Delete _, Action.CompareAndSet _ -> new Outcome.Did(members.truth("effect"));
    };
  }
}
