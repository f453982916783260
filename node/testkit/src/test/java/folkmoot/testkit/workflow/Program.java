package folkmoot.testkit.workflow;

import folkmoot.workflow.StepRejected;
import folkmoot.workflow.WorkflowContext;
import folkmoot.workflow.WorkflowType;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Is one statement of a random program. Its kind and its parts follow from its seed. */
record Program(long seed, String place, int depth) {
  enum Kind {
    STEP,
    STEP_WITH_UNDO,
    SLEEP,
    TIMEOUT,
    REJECTED_STEP,
    SEQUENCE,
    PARALLEL,
    LOOP,
    CATCH,
    FINALLY,
    CHILD
  }

  static final WorkflowType<Program, String> OLDER = type(1);

  /** It has a further entry before each statement. */
  static final WorkflowType<Program, String> NEWER = type(2);

  private static final List<Kind> LEAVES =
      List.of(
          Kind.STEP,
          Kind.STEP,
          Kind.STEP,
          Kind.STEP_WITH_UNDO,
          Kind.STEP_WITH_UNDO,
          Kind.STEP_WITH_UNDO,
          Kind.SLEEP,
          Kind.TIMEOUT,
          Kind.REJECTED_STEP);

  private static final List<Kind> COMPOUNDS = List.copyOf(EnumSet.range(Kind.SEQUENCE, Kind.CHILD));

  private static WorkflowType<Program, String> type(int version) {
    return WorkflowType.of(
            "program", Program.class, String.class, (flow, program) -> program.play(flow, version))
        .version(version)
        .signals(Flows.Order.class);
  }

  Kind kind() {
    SplittableRandom random = new SplittableRandom(seed);
    return depth == 0 || random.nextInt(6) == 0
        ? LEAVES.get(random.nextInt(LEAVES.size()))
        : COMPOUNDS.get(random.nextInt(COMPOUNDS.size()));
  }

  List<Program> parts() {
    SplittableRandom random = new SplittableRandom(~seed);
    return IntStream.range(0, 2 + random.nextInt(2))
        .mapToObj(number -> new Program(random.nextLong(), place + "." + number, depth - 1))
        .toList();
  }

  Program part(int number) {
    return parts().get(number);
  }

  /** Runs it as a workflow. The result has those of all its steps. */
  String play(WorkflowContext flow, int version) {
    if (version == 2 && flow.since(2)) flow.sleep("new", Duration.ZERO);
    return switch (kind()) {
      case STEP -> flow.run(Flows.WORK, place);
      case STEP_WITH_UNDO -> {
        String result = flow.run(Flows.WORK, place);
        flow.onFailure(Flows.WORK, "undo " + place);
        yield result;
      }
      case SLEEP -> {
        flow.sleep("pause", Duration.ofMillis(Math.floorMod(seed, 3000)));
        yield "slept";
      }
      case TIMEOUT -> flow.receive(Flows.Order.class, Duration.ofSeconds(1)).toString();
      case REJECTED_STEP -> flow.run(Flows.WORK, "no " + place);
      case SEQUENCE ->
          parts().stream().map(part -> part.play(flow, version)).collect(Collectors.joining(" "));
      case PARALLEL -> flow.parallel(parts(), part -> part.play(flow, version)).toString();
      case LOOP ->
          flow.loop(
                  "rounds",
                  Rounds.class,
                  new Rounds(0, ""),
                  state -> state.done() < parts().size(),
                  state ->
                      new Rounds(
                          state.done() + 1,
                          state.results() + part(state.done()).play(flow, version)))
              .results();
      case CATCH -> {
        try {
          yield part(0).play(flow, version);
        } catch (StepRejected rejected) {
          yield rejected.getMessage() + part(1).play(flow, version);
        }
      }
      case FINALLY -> {
        try {
          yield part(0).play(flow, version);
        } finally {
          flow.run(Flows.WORK, place);
        }
      }
      case CHILD -> flow.child(version == 2 ? NEWER : OLDER, place, part(0));
    };
  }

  record Rounds(int done, String results) {}
}
