package folkmoot.protocol.checker;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Operations in words. */
public final class Wording {
  private Wording() {}

  /** Such as {@code #3 (c1 reads k: "x")}. */
  public static String of(Operation operation) {
    return String.format(
        Locale.ROOT,
        "#%d (%s %s %s: %s)",
        operation.index(),
        operation.client(),
        asked(operation.action()),
        operation.target(),
        answer(operation));
  }

  /** Several, with commas. */
  public static String all(List<Operation> operations) {
    return operations.stream().map(Wording::of).collect(Collectors.joining(", "));
  }

  /** The verb, up to the key. */
  public static String asked(Action action) {
    return switch (action) {
      case Action.Read _ -> "reads";
      case Action.Write write -> "writes " + write.value() + " to";
      case Action.Delete _ -> "deletes";
      case Action.CompareAndSet swap ->
          String.format(
              Locale.ROOT, "swaps %s for %s in", swap.expected().orElse("nothing"), swap.value());
      case Action.Increment increment -> "adds " + increment.by() + " to";
    };
  }

  /** What the client was told. */
  public static String answer(Operation operation) {
    Outcome outcome = operation.outcome();
    return switch (outcome) {
      case Outcome.Saw saw -> saw.value().orElse("nothing");
      case Outcome.Did did -> did.effect() ? "done" : "no effect";
      case Outcome.Failed _ -> "failed";
      case Outcome.Unknown _ -> "unknown";
    };
  }
}
