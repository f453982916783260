package folkmoot.crdt;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Writes and reads version 2 of a {@link DotStore}, which does not repeat replica ids. It has the
 * versions of the context, the dots of the cloud, the standing dots, and then the elements in the
 * order of their dots.
 *
 * <p>Dots are the number of replicas, and for each its id, the number of its dots, and the distance
 * of each count from the one before.
 */
final class CompactForm {
  /** A longer prefix would let few bytes fill much memory. */
  private static final int PREFIXES = 16;

  private static final int MOST_DIGITS = 18;

  /** Writes an element, and may refer to the one before it. */
  interface Elements<E> {
    /** Returns what stands before the first element. */
    E none();

    void write(E element, E previous, ValueWriter into);

    E read(Dot dot, E previous, ValueReader from);
  }

  private CompactForm() {}

  static <E> void write(DotStore<E> store, Elements<E> elements, ValueWriter into) {
    into.versions(store.context().versions());
    writeDots(store.context().cloud(), into);
    writeDots(store.standing().keySet(), into);
    E previous = elements.none();
    for (E element : store.standing().values()) {
      elements.write(element, previous, into);
      previous = element;
    }
  }

  static <E> DotStore<E> read(ValueReader from, Elements<E> elements) {
    DotContext context = new DotContext(from.versions(), new TreeSet<>(readDots(from)));
    SortedMap<Dot, E> standing = new TreeMap<>();
    E previous = elements.none();
    for (Dot dot : readDots(from)) {
      ValueReader.check(context.has(dot), "a write that was not seen");
      previous = elements.read(dot, previous, from);
      standing.put(dot, previous);
    }
    return new DotStore<>(standing, context, true);
  }

  private static void writeDots(Collection<Dot> sorted, ValueWriter into) {
    SortedMap<ReplicaId, List<Dot>> byReplica = new TreeMap<>();
    for (Dot dot : sorted)
      byReplica.computeIfAbsent(dot.replica(), id -> new ArrayList<>()).add(dot);
    into.number(byReplica.size());
    byReplica.forEach((replica, dots) -> {
      into.replica(replica).number(dots.size());
      long count = 0;
      for (Dot dot : dots) {
        into.number(dot.count() - count);
        count = dot.count();
      }
    });
  }

  private static List<Dot> readDots(ValueReader from) {
    List<Dot> dots = new ArrayList<>();
    for (int replicas = from.count(); replicas > 0; replicas--) {
      ReplicaId replica = from.replica();
      long count = 0;
      for (int left = from.count(); left > 0; left--) {
        count += from.number();
        ValueReader.check(count > 0 && count < ValueReader.MOST, "updates are counted from 1");
        dots.add(new Dot(replica, count));
      }
    }
    return dots;
  }

  /**
   * Writes a text. The digits of a natural number n become the number 2n + 1. Any other text shares
   * p bytes with the previous one and has r more: it becomes 2(16r + p), followed by these r bytes.
   */
  static void writeText(String text, String previous, ValueWriter into) {
    if (isNatural(text)) {
      into.number(2 * Long.parseLong(text) + 1);
      return;
    }
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    int mismatch = Arrays.mismatch(bytes, previous.getBytes(StandardCharsets.UTF_8));
    int shared = Math.min(mismatch < 0 ? bytes.length : mismatch, PREFIXES - 1);
    into.number(2 * ((long) PREFIXES * (bytes.length - shared) + shared));
    into.raw(Arrays.copyOfRange(bytes, shared, bytes.length));
  }

  static String readText(String previous, ValueReader from) {
    long head = from.number();
    if (head % 2 == 1) return Long.toString(head / 2);
    int shared = (int) (head / 2 % PREFIXES);
    byte[] rest = from.raw(head / 2 / PREFIXES);
    byte[] before = previous.getBytes(StandardCharsets.UTF_8);
    ValueReader.check(shared <= before.length, "more is shared than there was");
    byte[] bytes = Arrays.copyOf(before, shared + rest.length);
    System.arraycopy(rest, 0, bytes, shared, rest.length);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static boolean isNatural(String text) {
    if (text.isEmpty() || text.length() > MOST_DIGITS) return false;
    for (int i = 0; i < text.length(); i++)
      if (text.charAt(i) < '0' || text.charAt(i) > '9') return false;
    return text.length() == 1 || text.charAt(0) != '0';
  }

  /** Writes the distance d of a time from the previous one: 2d forwards, 2d - 1 backwards. */
  static void writeTime(long time, long previous, ValueWriter into) {
    into.number(time >= previous ? 2 * (time - previous) : 2 * (previous - time) - 1);
  }

  static long readTime(long previous, ValueReader from) {
    long distance = from.number();
    long time = distance % 2 == 0 ? previous + distance / 2 : previous - distance / 2 - 1;
    ValueReader.check(time >= 0 && time < ValueReader.MOST, "no time of any clock");
    return time;
  }
}
