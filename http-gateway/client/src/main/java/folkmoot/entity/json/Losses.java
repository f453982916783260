package folkmoot.entity.json;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Names the fields that values lose in their JSON, each once. It is for the values of keys and for
 * replies. They are never refused, since another class or program may read them.
 */
public final class Losses {
  private static final int MAX_WARNINGS = 1000;

  /** A check takes about a hundredth of the time that it is charged. */
  private static final long NANOS_PER_CHECK = TimeUnit.MILLISECONDS.toNanos(1);

  private static final long NANOS_PER_BYTE = TimeUnit.MICROSECONDS.toNanos(2);
  private static final long MAX_CREDIT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ObjectMapper mapper;
  private final Set<String> warnings = ConcurrentHashMap.newKeySet();
  private final ClassValue<AtomicLong> nextCheckNanos =
      new ClassValue<>() {
        @Override
        protected AtomicLong computeValue(Class<?> type) {
          return new AtomicLong(System.nanoTime() - MAX_CREDIT_NANOS);
        }
      };

  Losses(ObjectMapper mapper) {
    this.mapper = mapper;
  }

  /** Reads a value back, unless too many of its class have been checked lately. It never throws. */
  public void check(Object value, byte[] json, Consumer<String> log) {
    if (isSafe(value) || !isDue(value.getClass(), json.length)) return;
    try {
      if (hasTypeArguments(value)) searchParts(value, log);
      else readBack(value, json, log);
    } catch (IOException | RuntimeException | StackOverflowError | LinkageError failed) {
      warn(value, Difference.here("cannot be read again: " + failed.getClass().getName()), log);
    }
  }

  private static boolean isSafe(Object value) {
    if (value == null || value instanceof String || value instanceof Enum) return true;
    if (value instanceof Map || value instanceof Collection || value instanceof Object[])
      return false;
    if (value instanceof Optional || value instanceof Date || value instanceof Calendar)
      return false;
    return value instanceof JsonSerializable || Shape.isOfTheJdk(value.getClass());
  }

  private boolean isDue(Class<?> type, int bytes) {
    AtomicLong next = nextCheckNanos.get(type);
    long now = System.nanoTime();
    long due = next.get();
    long credit = Math.min(now - due, MAX_CREDIT_NANOS);
    return credit >= 0
        && next.compareAndSet(due, now - credit + NANOS_PER_CHECK + bytes * NANOS_PER_BYTE);
  }

  private static boolean hasTypeArguments(Object value) {
    return value instanceof Map
        || value instanceof Collection
        || value instanceof Object[]
        || value.getClass().getTypeParameters().length > 0;
  }

  private void search(Object value, Consumer<String> log) throws IOException {
    if (isSafe(value)) return;
    if (hasTypeArguments(value)) searchParts(value, log);
    else readBack(value, mapper.writeValueAsBytes(value), log);
  }

  /** Only the reader knows the type arguments of a value, so its parts are checked one by one. */
  private void searchParts(Object value, Consumer<String> log) throws IOException {
    if (value instanceof Optional<?> some) search(some.orElse(null), log);
    else if (value instanceof Object[] items) search(Arrays.asList(items), log);
    else if (value instanceof Map<?, ?> map) searchContainer(map, map.values(), log);
    else if (value instanceof Collection<?> items) searchContainer(items, items, log);
    else searchFields(value, log);
  }

  private void searchContainer(Object container, Collection<?> items, Consumer<String> log)
      throws IOException {
    Difference.ofContainer(container).ifPresent(loss -> warn(container, loss, log));
    for (Object item : items) search(item, log);
  }

  private void searchFields(Object value, Consumer<String> log) throws IOException {
    Shape shape = Shape.of(value.getClass());
    for (Field field : shape.fields()) {
      if (shape.isWritten(field)) search(Shape.valueOf(field, value), log);
      else if (shape.writesOnlyProperties()) warn(value, Difference.notWritten(field), log);
    }
  }

  private void readBack(Object value, byte[] json, Consumer<String> log) throws IOException {
    try {
      Difference.evenIfTolerated(value, mapper.readValue(json, value.getClass()))
          .ifPresent(loss -> warn(value, loss, log));
    } catch (JsonMappingException failure) {
      warn(value, Difference.unreadable(failure), log);
    }
  }

  private void warn(Object value, Difference loss, Consumer<String> log) {
    once(value.getClass(), loss).ifPresent(log);
  }

  /** Returns the warning of a loss, unless it has been returned before. */
  Optional<String> once(Class<?> type, Difference loss) {
    return Optional.of(
            (type.isAnonymousClass() ? type.getName() : type.getSimpleName()) + loss.withoutData())
        .filter(warning -> warnings.size() < MAX_WARNINGS && warnings.add(warning));
  }
}
