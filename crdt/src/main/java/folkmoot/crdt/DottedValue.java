package folkmoot.crdt;

import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.cluster.ddata.AbstractDeltaReplicatedData;
import org.apache.pekko.cluster.ddata.ReplicatedDelta;

/** Implements what all types with a {@link DotStore} have in common: a delta is a small value. */
abstract class DottedValue<T extends DottedValue<T, E>, E> extends AbstractDeltaReplicatedData<T, T>
    implements ReplicatedDelta {
  private final DotStore<E> state;
  private final Optional<DotStore<E>> change;

  DottedValue(DotStore<E> state, Optional<DotStore<E>> change) {
    this.state = state;
    this.change = change;
  }

  abstract T with(DotStore<E> state, Optional<DotStore<E>> change);

  final DotStore<E> state() {
    return state;
  }

  final T changed(DotStore<E> by) {
    return with(state.merge(by), Optional.of(change.map(before -> before.merge(by)).orElse(by)));
  }

  /** Implements {@link Divisible#updatedLike} for sets and maps. */
  public final T updatedLike(T excerpt) {
    return ((DottedValue<T, E>) excerpt)
        .change
        .map(this::changed)
        .orElseGet(() -> with(state, change));
  }

  /** Returns the change that moves a value into the compact form. */
  final DotStore<E> compaction() {
    return new DotStore<>(new TreeMap<>(), DotContext.EMPTY, true);
  }

  final T without(DotStore<E> removed) {
    return removed.context().equals(DotContext.EMPTY) ? with(state, change) : changed(removed);
  }

  @Override
  public final T mergeData(T other) {
    return with(state.merge(other.state()), Optional.empty());
  }

  @Override
  public final Optional<T> deltaData() {
    return change.map(told -> with(told, Optional.empty()));
  }

  @Override
  public final T mergeDeltaData(T delta) {
    return mergeData(delta);
  }

  @Override
  public final T resetDelta() {
    return with(state, Optional.empty());
  }

  @Override
  public final T zero() {
    return with(DotStore.empty(), Optional.empty());
  }

  @Override
  public final boolean equals(Object other) {
    return other != null
        && other.getClass() == getClass()
        && ((DottedValue<?, ?>) other).state.equals(state);
  }

  @Override
  public final int hashCode() {
    return state.hashCode();
  }

  @Override
  public final String toString() {
    return getClass().getSimpleName() + state;
  }
}
