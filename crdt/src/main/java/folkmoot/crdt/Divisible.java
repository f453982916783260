package folkmoot.crdt;

import java.util.Set;

/**
 * A set or a map. An update of it concerns one element or field, so many updates can be made on a
 * small excerpt, and the whole value changes only once.
 *
 * @param <T> the type itself
 */
public interface Divisible<T> {
  /** Returns what the value has of these elements or fields, without a delta. */
  T excerpt(Set<String> names);

  /** Returns the value with the updates that were made on an excerpt of it. */
  T updatedLike(T excerpt);
}
