package folkmoot.protocol.data;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import folkmoot.protocol.Internal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Several steps, all or none, by what several keys are: if all comparisons hold, which are made of
 * the state before, then one list of steps is done, else the other. A step sees what those before
 * it did.
 *
 * @param mostResultBytes most bytes of values that its steps may read; it stands here, and is no
 *     setting of the replicas, since two of them could differ
 * @param window at another log time, it is refused and takes neither list of steps
 */
public record Transaction(
    List<Comparison> compare,
    List<Step> then,
    List<Step> otherwise,
    int mostResultBytes,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<TimeWindow> window) {

  /** One of its steps. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes({
    @JsonSubTypes.Type(value = Step.Put.class, name = "put"),
    @JsonSubTypes.Type(value = Step.Delete.class, name = "delete"),
    @JsonSubTypes.Type(value = Step.Get.class, name = "get"),
    @JsonSubTypes.Type(value = Step.PutFor.class, name = "put-for"),
    @JsonSubTypes.Type(value = Step.Extend.class, name = "extend"),
    @JsonSubTypes.Type(value = Step.Increment.class, name = "increment"),
    @JsonSubTypes.Type(value = Step.Append.class, name = "append"),
    @JsonSubTypes.Type(value = Step.Marker.class, name = "marker")
  })
  public sealed interface Step {
    String key();

    /** Sets a key; value is JSON in UTF-8. */
    record Put(String key, byte[] value) implements Step {}

    /** Removes a key, if it is there. */
    record Delete(String key) implements Step {}

    /** Reads a key. */
    record Get(String key) implements Step {}

    /** Sets a key for so long, in log time. */
    record PutFor(String key, byte[] value, long ttlMillis) implements Step {
      public PutFor {
        requireTtl(ttlMillis);
      }
    }

    /**
     * Lets a key live for so long from now. Its value and version stay, and watchers see nothing.
     */
    record Extend(String key, long ttlMillis) implements Step {
      public Extend {
        requireTtl(ttlMillis);
      }
    }

    /** Adds to a key. If that is impossible, the whole transaction changes nothing. */
    record Increment(String key, long by) implements Step {}

    /**
     * Appends events to a stream, and numbers them when it is applied. Its result has the new
     * version of the stream. Only the services use it.
     *
     * @param key the name of the stream
     */
    record Append(String key, List<byte[]> events) implements Step {
      public Append {
        events = List.copyOf(events);
      }
    }

    /**
     * As the first step of {@code then}, lets the transaction run only if a hidden record has the
     * expected number; 0 stands for no record. Otherwise the transaction fails, and its only result
     * has the present number as its version. Only sagas use it.
     *
     * @param key the name of the record, which is no key of a user
     * @param next is stored if the transaction succeeds
     * @param ifAbsent is stored if a record was expected and there is none
     */
    record Marker(String key, long expected, long next, long ifAbsent, long ttlMillis)
        implements Step {
      public Marker {
        requireTtl(ttlMillis);
      }
    }

    private static void requireTtl(long millis) {
      if (millis < 1 || millis > MAX_TTL_MILLIS)
        throw new IllegalArgumentException("a TTL of " + millis + " ms");
    }
  }

  /** Ten years. */
  public static final long MAX_TTL_MILLIS = Duration.ofDays(3650).toMillis();

  public Transaction {
    compare = List.copyOf(compare);
    then = List.copyOf(then);
    otherwise = List.copyOf(otherwise);
  }

  /** Creates one that may run at any time. */
  public Transaction(
      List<Comparison> compare, List<Step> then, List<Step> otherwise, int mostResultBytes) {
    this(compare, then, otherwise, mostResultBytes, Optional.empty());
  }

  @Internal
  public Transaction within(Optional<TimeWindow> times) {
    return new Transaction(compare, then, otherwise, mostResultBytes, times);
  }

  @Internal
  public boolean readsValues() {
    return Stream.concat(then.stream(), otherwise.stream()).anyMatch(Step.Get.class::isInstance);
  }

  /** Every key that it names, on whichever side. */
  public SortedSet<String> keys() {
    SortedSet<String> keys = new TreeSet<>();
    compare.forEach(each -> keys.add(each.key()));
    then.forEach(step -> keys.add(step.key()));
    otherwise.forEach(step -> keys.add(step.key()));
    return keys;
  }

  /** The steps that are done if all comparisons hold, or those if not. */
  public List<Step> steps(boolean succeeded) {
    return succeeded ? then : otherwise;
  }
}
