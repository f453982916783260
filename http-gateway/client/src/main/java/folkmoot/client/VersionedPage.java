package folkmoot.client;

import java.util.List;
import java.util.Optional;

/**
 * Holds one page of a list.
 *
 * @param items are as many as the limit asks for, unless the list ends with them
 * @param cursor with which the next page is read; it can stand in a URL as it is. It is empty at
 *     the end of the list
 * @param <T> the values or states
 */
public record VersionedPage<T>(List<Versioned<T>> items, Optional<String> cursor) {
  public VersionedPage {
    items = List.copyOf(items);
  }
}
