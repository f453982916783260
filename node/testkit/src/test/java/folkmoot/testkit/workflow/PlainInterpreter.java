package folkmoot.testkit.workflow;

import folkmoot.workflow.StepRejected;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs a program once from its start to its end, with no journal and no faults. */
final class PlainInterpreter {
  /** For each effect, those that must come just before it. */
  final Map<String, Set<String>> effects = new HashMap<>();

  private Set<String> latest = Set.of();
  private List<String> undos = new ArrayList<>();

  /** Returns the result, or the text of the failure. */
  String outcome(Program program) {
    latest = Set.of();
    try {
      return withUndos(() -> play(program));
    } catch (StepRejected rejected) {
      return "failed: " + rejected.getMessage();
    }
  }

  private String withUndos(Supplier<String> code) {
    List<String> outer = undos;
    undos = new ArrayList<>();
    try {
      return code.get();
    } catch (StepRejected rejected) {
      undos.reversed().forEach(this::step);
      throw rejected;
    } finally {
      undos = outer;
    }
  }

  private String step(String input) {
    effects.put(input, latest);
    latest = Set.of(input);
    return input.toUpperCase(Locale.ROOT);
  }

  private String play(Program program) {
    return switch (program.kind()) {
      case STEP -> step(program.place());
      case STEP_WITH_UNDO -> {
        undos.add("undo " + program.place());
        yield step(program.place());
      }
      case SLEEP -> "slept";
      case TIMEOUT -> "Optional.empty";
      case REJECTED_STEP -> throw new StepRejected("declined", "It says no " + program.place());
      case SEQUENCE -> program.parts().stream().map(this::play).collect(Collectors.joining(" "));
      case PARALLEL -> branches(program.parts());
      case LOOP ->
          program.parts().stream()
              .map(round -> withUndos(() -> play(round)))
              .collect(Collectors.joining());
      case CATCH -> {
        try {
          yield play(program.part(0));
        } catch (StepRejected rejected) {
          yield rejected.getMessage() + play(program.part(1));
        }
      }
      case FINALLY -> {
        try {
          yield play(program.part(0));
        } finally {
          step(program.place());
        }
      }
      case CHILD -> withUndos(() -> play(program.part(0)));
    };
  }

  private String branches(List<Program> parts) {
    Set<String> before = latest;
    Set<String> ends = new HashSet<>();
    List<String> results = new ArrayList<>();
    List<StepRejected> failures = new ArrayList<>();
    for (Program part : parts) {
      latest = before;
      try {
        results.add(play(part));
      } catch (StepRejected rejected) {
        failures.add(rejected);
      }
      ends.addAll(latest);
    }
    latest = ends;
    if (!failures.isEmpty()) throw failures.getFirst();
    return results.toString();
  }
}
