package folkmoot.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;

/**
 * Finds the default methods that a wrapper does not pass on. The compiler does not ask for them,
 * and the default then hides what the wrapped object would answer.
 */
final class Wrappers extends ArchCondition<JavaClass> {
  private Wrappers() {
    super("override each default method of an interface that they wrap");
  }

  /**
   * The simulation wraps clocks and rules in order to change what their defaults do. The example
   * plug-in is not on the class path, so reflection cannot see it.
   */
  static ArchRule passOnDefaultMethods() {
    return classes()
        .that()
        .resideOutsideOfPackages("folkmoot.node.simulation", "folkmoot.pow..")
        .should(new Wrappers())
        .as("a wrapper passes on the default methods of its interface");
  }

  @Override
  public void check(JavaClass candidate, ConditionEvents events) {
    Class<?> type = candidate.reflect();
    for (Method method : type.getMethods())
      if (method.isDefault() && wraps(type, method.getDeclaringClass()))
        events.add(SimpleConditionEvent.violated(candidate, type.getName() + " lacks " + method));
  }

  /** A message of a sealed family may contain another one, but does not stand for it. */
  private static boolean wraps(Class<?> type, Class<?> implemented) {
    return !implemented.isSealed()
        && Arrays.stream(type.getDeclaredFields())
            .filter(field -> !Modifier.isStatic(field.getModifiers()))
            .map(Field::getType)
            .anyMatch(implemented::isAssignableFrom);
  }
}
