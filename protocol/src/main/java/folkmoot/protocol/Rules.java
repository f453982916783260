package folkmoot.protocol;

import java.lang.reflect.RecordComponent;
import java.util.Locale;

/** Replaces single rules in records of rules, so that a test can break one and see it found. */
public final class Rules {
  private final Object rule;
  private int replaced;

  private Rules(Object rule) {
    this.rule = rule;
  }

  /**
   * Copies a record with one rule replaced. Rules are the components whose type is an interface, in
   * the record itself and in the records that it contains.
   *
   * @param rules a public record
   * @param rule takes the place of the component whose type it has, for example a {@code
   *     CommitRule}
   * @throws IllegalArgumentException if no component has a type of the rule, or several have
   */
  public static <R extends Record> R replace(R rules, Object rule) {
    Rules replacement = new Rules(rule);
    R copy = replacement.copy(rules);
    if (replacement.replaced == 1) return copy;
    throw new IllegalArgumentException(
        String.format(
            Locale.ROOT,
            "%s must be one rule of %s, but fits %d",
            rule,
            rules.getClass().getSimpleName(),
            replacement.replaced));
  }

  private <R extends Record> R copy(R rules) {
    RecordComponent[] components = rules.getClass().getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    Object[] values = new Object[components.length];
    try {
      for (int i = 0; i < components.length; i++) {
        types[i] = components[i].getType();
        values[i] = value(types[i], components[i].getAccessor().invoke(rules));
      }
      @SuppressWarnings("unchecked")
      R copy = (R) rules.getClass().getConstructor(types).newInstance(values);
      return copy;
    } catch (ReflectiveOperationException notPublic) {
      throw new IllegalArgumentException(rules.getClass() + " must be a public record", notPublic);
    }
  }

  private Object value(Class<?> type, Object old) {
    if ((type.isInterface() || type.isRecord()) && type.isInstance(rule)) {
      replaced++;
      return rule;
    }
    return type.isRecord() ? copy((Record) old) : old;
  }
}
