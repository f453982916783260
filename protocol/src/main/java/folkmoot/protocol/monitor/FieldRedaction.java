package folkmoot.protocol.monitor;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Copies the records of reports without the texts that a reader may not see. It finds their fields
 * by reflection, so a new text is hidden until somebody declares it public.
 *
 * @param mayRead takes the name of a keyspace
 * @param readableTexts those that are known to belong to a keyspace of the reader
 */
record FieldRedaction(Predicate<String> mayRead, Set<String> readableTexts) {
  /** These fields hold only figures, fixed words, and names of nodes, keyspaces and code. */
  static final List<String> PUBLIC =
      """
      Availability.content Availability.keyspace Availability.strategy Checks.lostWrite
      Entities.stuckActivities Entities.stuckTypes Groups.replicas Health.clockSkew
      Health.hangingCall Health.slowBecause Health.stalledGroups Host.receivedBytes
      Host.waitingForRoom
      InjectedFault.id InjectedFault.text Links.hears Links.reaches Links.slow Moving.group
      Moving.phase NodeReport.acknowledged NodeView.datacenter NodeView.disk NodeView.id
      NodeView.region NodeView.url Peer.node RepairReport.node RepairReport.phase
      RepairReport.volunteer ReplicaReport.group ReplicaReport.leader Series.keyspace Series.level
      Stage.name
      """
          .lines()
          .flatMap(line -> Arrays.stream(line.split(" ", -1)))
          .toList();

  /** Most of a report is about replicas and traffic, and need not be copied for each viewer. */
  private static final ClassValue<Boolean> IS_ALL_PUBLIC =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return !KeyspaceData.class.isAssignableFrom(type)
              && Arrays.stream(type.getRecordComponents())
                  .allMatch(field -> isAllPublic(field.getGenericType(), isDeclared(field)));
        }
      };

  private static boolean isAllPublic(Type type, boolean isDeclared) {
    if (type instanceof ParameterizedType container)
      return Arrays.stream(container.getActualTypeArguments())
          .allMatch(item -> isAllPublic(item, isDeclared));
    if (!(type instanceof Class<?> plain) || plain.isInterface()) return false;
    return plain.isRecord() ? IS_ALL_PUBLIC.get(plain) : plain != String.class || isDeclared;
  }

  private static boolean isDeclared(RecordComponent field) {
    return PUBLIC.contains(field.getDeclaringRecord().getSimpleName() + "." + field.getName());
  }

  @SuppressWarnings("unchecked") // A record is copied by its own constructor.
  <T extends Record> T apply(T original) {
    if (IS_ALL_PUBLIC.get(original.getClass())
        || (original instanceof KeyspaceData data && mayRead.test(data.keyspace())))
      return original;
    RecordComponent[] fields = original.getClass().getRecordComponents();
    Class<?>[] types = new Class<?>[fields.length];
    Object[] values = new Object[fields.length];
    try {
      for (int at = 0; at < fields.length; at++) {
        types[at] = fields[at].getType();
        values[at] = redact(fields[at].getAccessor().invoke(original), isDeclared(fields[at]));
      }
      return (T) original.getClass().getDeclaredConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException failed) {
      throw new IllegalStateException("cannot copy " + original.getClass(), failed);
    }
  }

  private Object redact(Object value, boolean isDeclared) {
    if (value instanceof String text)
      return isDeclared || readableTexts.contains(text) ? text : Redaction.HIDDEN;
    if (value instanceof Record inner) return apply(inner);
    if (value instanceof Optional<?> maybe) return maybe.map(item -> redact(item, isDeclared));
    if (value instanceof Collection<?> items) {
      List<Object> kept =
          items.stream()
              .filter(item -> !(item instanceof KeyspaceData data) || mayRead.test(data.keyspace()))
              .map(item -> redact(item, isDeclared))
              .toList();
      return value instanceof Set ? new TreeSet<>(kept) : kept;
    }
    if (!(value instanceof Map<?, ?> entries)) return value;
    Map<Object, Object> kept = new TreeMap<>();
    entries.forEach((key, item) -> kept.put(redact(key, isDeclared), redact(item, isDeclared)));
    return kept;
  }
}
