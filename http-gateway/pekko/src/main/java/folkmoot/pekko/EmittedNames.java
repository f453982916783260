package folkmoot.pekko;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;

/** Remembers the names that live queries have emitted, within one limit for all of them. */
final class EmittedNames {
  static final EmittedNames OF_PROCESS = new EmittedNames(Runtime.getRuntime().maxMemory() / 4);

  /** A string and its entry in a set take so much, beside the characters. */
  private static final int ENTRY_BYTES = 80;

  private final long maxBytes;
  private final AtomicLong bytes = new AtomicLong();

  EmittedNames(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Leaves out repeated names. It fails at the limit, since it could not notice them any more. */
  Source<String, NotUsed> distinct(Source<String, NotUsed> names) {
    return names
        .statefulMap(
            HashSet<String>::new,
            (emitted, name) ->
                Pair.create(emitted, add(emitted, name) ? List.of(name) : List.<String>of()),
            emitted -> {
              bytes.addAndGet(-emitted.stream().mapToLong(EmittedNames::bytesOf).sum());
              emitted.clear();
              return Optional.empty();
            })
        .mapConcat(name -> name);
  }

  private boolean add(Set<String> emitted, String name) {
    if (!emitted.add(name)) return false;
    if (bytes.addAndGet(bytesOf(name)) <= maxBytes) return true;
    throw new IllegalStateException(
        "The live queries of persistence ids remember more than "
            + maxBytes
            + " bytes, a quarter of the heap: use currentPersistenceIds");
  }

  private static long bytesOf(String name) {
    return (long) ENTRY_BYTES + name.length();
  }
}
