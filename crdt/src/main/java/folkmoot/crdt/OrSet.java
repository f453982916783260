package folkmoot.crdt;

import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/**
 * A set of texts from which only what was observed is removed (Bieniusa et al., An Optimized
 * Conflict-free Replicated Set, 2012): an add that the remover had not seen stays.
 *
 * <p>Immutable. Not Pekko's OR-Set, though there is one: see docs/protocol-crdt.md.
 */
public final class OrSet extends DottedValue<OrSet, String> implements Divisible<OrSet> {
  public static final OrSet EMPTY = new OrSet(DotStore.empty(), Optional.empty());

  private static final CompactForm.Elements<String> COMPACT =
      new CompactForm.Elements<>() {
        @Override
        public String none() {
          return "";
        }

        @Override
        public void write(String element, String previous, ValueWriter into) {
          CompactForm.writeText(element, previous, into);
        }

        @Override
        public String read(Dot dot, String previous, ValueReader from) {
          return CompactForm.readText(previous, from);
        }
      };

  public static final Codec<OrSet> CODEC =
      new Codec<>() {
        @Override
        protected void write(OrSet set, ValueWriter into) {
          if (isCompact(set)) CompactForm.write(set.state(), COMPACT, into);
          else set.state().write(into, (element, to) -> to.text(element));
        }

        @Override
        protected boolean isCompact(OrSet set) {
          return set.state().isCompact();
        }

        @Override
        protected OrSet readCompact(ValueReader from) {
          return EMPTY.with(CompactForm.read(from, COMPACT), Optional.empty());
        }

        @Override
        protected OrSet read(ValueReader from) {
          return EMPTY.with(DotStore.read(from, ValueReader::text), Optional.empty());
        }
      };

  private OrSet(DotStore<String> state, Optional<DotStore<String>> change) {
    super(state, change);
  }

  @Override
  OrSet with(DotStore<String> state, Optional<DotStore<String>> change) {
    return new OrSet(state, change);
  }

  /**
   * Adds, also what is there already: whoever removes it without having seen this does not.
   *
   * @param by who adds; only this replica itself may use its name
   */
  public OrSet add(ReplicaId by, String element) {
    return changed(state().write(by, element, element::equals));
  }

  /** Removes the adds of this element that were seen here; nothing if there are none. */
  public OrSet remove(String element) {
    return without(state().remove(element::equals));
  }

  @Override
  public OrSet excerpt(Set<String> names) {
    return with(state().only(names::contains), Optional.empty());
  }

  /** Returns the same value in the compact form, which only nodes of level 7 read. */
  public OrSet compacted() {
    return changed(compaction());
  }

  /** In the order of their characters. */
  public SortedSet<String> elements() {
    return state().elements();
  }
}
