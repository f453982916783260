package folkmoot.protocol.faults;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Whether a fault can be had as it was asked for. */
public final class OrderRule {
  private static final Pattern SHORT = Pattern.compile("n(\\d{1,9})");

  private final FaultOrder order;
  private final SortedSet<String> known;
  private final Collection<Fault> present;

  private OrderRule(FaultOrder order, SortedSet<String> known, Collection<Fault> present) {
    this.order = order;
    this.known = known;
    this.present = present;
  }

  /** What was decided. */
  public sealed interface Verdict {}

  public record Accepted(Fault fault) implements Verdict {}

  /**
   * @param field of the order, as the contract names it
   * @param reason what is allowed, half a sentence
   */
  public record Refused(String field, String reason) implements Verdict {}

  /** A field that is not as it must be: control flow within this class. */
  private static final class Wrong extends Exception {
    private static final long serialVersionUID = 1;
    private final transient Refused refused;

    Wrong(String field, String reason) {
      super(reason, null, false, false);
      refused = new Refused(field, reason);
    }
  }

  /**
   * @param id of the fault that it becomes
   * @param known the nodes there are
   * @param present the faults that are in force or about to begin
   */
  public static Verdict check(
      FaultOrder order, String id, SortedSet<String> known, Collection<Fault> present) {
    try {
      return new Accepted(new OrderRule(order, known, present).fault(id));
    } catch (Wrong wrong) {
      return wrong.refused;
    }
  }

  /** The node of that name: exactly, or {@code n2} for {@code node-2}. */
  public static Optional<String> resolve(String name, SortedSet<String> known) {
    if (known.contains(name)) return Optional.of(name);
    Matcher brief = SHORT.matcher(name);
    return brief.matches()
        ? Optional.of("node-" + brief.group(1)).filter(known::contains)
        : Optional.empty();
  }

  private Fault fault(String id) throws Wrong {
    FaultKind kind = order.kind();
    boolean isByzantine = kind == FaultKind.BYZANTINE;
    List<SortedSet<String>> groups = isByzantine ? faultyNodes() : groups();
    if (isByzantine) requireFit("oneWay", order.oneWay(), false);
    if (order.oneWay() && groups.isEmpty()) throw new Wrong("oneWay", "it needs groups");
    boolean chance = kind == FaultKind.LOSS || kind == FaultKind.DUPLICATE;
    requireFit("probability", order.probability().isPresent(), chance);
    requireFit("delayMs", order.delayMillis().isPresent(), kind == FaultKind.DELAY);
    if (kind != FaultKind.DELAY) requireFit("jitterMs", order.jitterMillis().orElse(0) != 0, false);
    requireMode(isByzantine);
    return new Fault(
        id,
        kind,
        groups,
        order.oneWay(),
        duration(),
        chance ? probability() : 0,
        millis("delayMs", order.delayMillis().orElse(0), kind == FaultKind.DELAY ? 1 : 0),
        millis("jitterMs", order.jitterMillis().orElse(0), 0),
        order.mode(),
        bandwidth());
  }

  private Optional<Long> bandwidth() throws Wrong {
    requireFit(
        "bitsPerSecond", order.bitsPerSecond().isPresent(), order.kind() == FaultKind.THROTTLE);
    if (order.bitsPerSecond().isEmpty()) return Optional.empty();
    long bits = order.bitsPerSecond().getAsLong();
    if (Fault.isBandwidth(bits)) return Optional.of(bits);
    throw new Wrong(
        "bitsPerSecond",
        String.format(
            Locale.ROOT,
            "allowed is a whole number from %d to %d",
            Fault.LEAST_BITS_PER_SECOND,
            Fault.MOST_BITS_PER_SECOND));
  }

  private void requireMode(boolean isByzantine) throws Wrong {
    if (!isByzantine) requireFit("mode", order.mode().isPresent(), false);
    else if (order.mode().flatMap(ByzantineMode::named).isEmpty())
      throw new Wrong("mode", "one of " + String.join(", ", ByzantineMode.labels()));
  }

  /** The only group of a byzantine fault. PBFT keyspaces bear f faulty nodes of 3f + 1. */
  private List<SortedSet<String>> faultyNodes() throws Wrong {
    if (order.groups().size() != 1)
      throw new Wrong("groups", "a byzantine fault needs exactly one, of the nodes that lie");
    List<SortedSet<String>> groups = resolved();
    SortedSet<String> faultyNodes = new TreeSet<>(groups.get(0));
    for (Fault fault : present) faultyNodes.addAll(fault.faultyNodes());
    int most = (known.size() - 1) / 3;
    if (faultyNodes.size() <= most) return groups;
    throw new Wrong(
        "groups",
        String.format(
            Locale.ROOT,
            "at most %d of %d nodes may be byzantine at a time (f of 3f + 1), and this makes it %d:"
                + " %s",
            most,
            known.size(),
            faultyNodes.size(),
            String.join(", ", faultyNodes)));
  }

  private List<SortedSet<String>> groups() throws Wrong {
    if (order.groups().isEmpty() && order.kind() == FaultKind.PARTITION) {
      throw new Wrong("groups", "a partition needs at least one");
    }
    if (order.groups().size() > Fault.MOST_GROUPS) {
      throw new Wrong(
          "groups", String.format(Locale.ROOT, "at most %d are allowed", Fault.MOST_GROUPS));
    }
    List<SortedSet<String>> groups = resolved();
    if (groups.size() == 1 && groups.get(0).containsAll(known)) {
      throw new Wrong("groups", "one group of all nodes leaves nobody to be cut from");
    }
    return groups;
  }

  /** The groups with the full names of the nodes. */
  private List<SortedSet<String>> resolved() throws Wrong {
    List<SortedSet<String>> groups = new ArrayList<>();
    TreeSet<String> named = new TreeSet<>();
    for (List<String> names : order.groups()) {
      if (names.isEmpty()) throw new Wrong("groups", "a group needs a node");
      SortedSet<String> group = new TreeSet<>();
      for (String name : names) group.add(node(name, named));
      groups.add(group);
    }
    return groups;
  }

  private String node(String name, TreeSet<String> named) throws Wrong {
    String node =
        resolve(name, known)
            .orElseThrow(() ->
                new Wrong(
                    "groups",
                    String.format(
                        Locale.ROOT,
                        "no node \"%s\": there are %s",
                        name,
                        String.join(", ", known))));
    if (!named.add(node)) throw new Wrong("groups", node + " is named twice");
    return node;
  }

  private long duration() throws Wrong {
    long millis = order.durationMillis().orElse(Fault.DEFAULT_DURATION_MILLIS);
    if (millis >= Fault.LEAST_DURATION_MILLIS && millis <= Fault.MOST_DURATION_MILLIS) {
      return millis;
    }
    throw new Wrong(
        "durationSeconds",
        String.format(
            Locale.ROOT,
            "allowed are %s to %d",
            Fault.LEAST_DURATION_MILLIS / 1000.0,
            Fault.MOST_DURATION_MILLIS / 1000));
  }

  private double probability() throws Wrong {
    double probability = order.probability().getAsDouble();
    if (probability > 0 && probability <= 1) return probability;
    throw new Wrong("probability", "allowed is what is above 0, up to 1");
  }

  private long millis(String field, long millis, long least) throws Wrong {
    if (millis >= least && millis <= Fault.MOST_DELAY_MILLIS) return millis;
    throw new Wrong(
        field,
        String.format(
            Locale.ROOT,
            "allowed is a whole number from %d to %d",
            least,
            Fault.MOST_DELAY_MILLIS));
  }

  private void requireFit(String field, boolean given, boolean needed) throws Wrong {
    if (given == needed) return;
    String kind = order.kind().label();
    throw new Wrong(field, needed ? kind + " needs it" : kind + " has none");
  }
}
