package folkmoot.workflow.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Objects;
import java.util.function.Function;

/** Declares an index of the status of a workflow type. */
public record StatusIndex<S>(
    String name, Class<S> statusClass, Function<? super S, String> value, boolean isSorted) {
  private static final int MOST_BYTES = 128;

  public StatusIndex {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(value, "value");
  }

  /**
   * Returns the value for a status, or null to leave the run out.
   *
   * @throws IllegalArgumentException if the status does not fit, or the value is too long
   */
  String of(RunValues values, Json status) {
    String text = status.isNull() ? null : value.apply(values.readSkipping(status, statusClass));
    if (text != null && text.getBytes(UTF_8).length > MOST_BYTES)
      throw new IllegalArgumentException(
          "The index " + name + " has a value of more than " + MOST_BYTES + " bytes");
    return text;
  }
}
