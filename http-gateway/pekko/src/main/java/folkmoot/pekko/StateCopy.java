package folkmoot.pekko;

import static folkmoot.pekko.CopiedPart.require;

import com.fasterxml.jackson.databind.node.TextNode;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.apache.pekko.serialization.Serialization;

/**
 * Copies a durable state with its revision and its tag.
 *
 * @param tags gives the tag of a state, since Pekko's interface shows none. Folkmoot needs none
 * @param overEarlierCopy the target may have an earlier revision with another value
 */
record StateCopy(
    DurableStateUpdateStore<Object> source,
    DurableStateUpdateStore<Object> target,
    Serialization serialization,
    Optional<BiFunction<String, Object, String>> tags,
    boolean overEarlierCopy)
    implements CopiedPart {
  /** The largest value that a node takes by default, without the fields around the bytes. */
  private static final int MAX_JSON_BYTES = (1 << 20) - 64;

  private static final int MAX_TAG_BYTES = 1024;

  private static GetObjectResult<Object> read(DurableStateUpdateStore<Object> store, String id) {
    GetObjectResult<Object> state = Stages.await(store.getObject(id));
    // That plug-in removes the row of a deleted state, and shows an unreadable one as deleted.
    require(
        state.value().isPresent()
            || state.revision() == 0
            || !store.getClass().getName().contains(".jdbc."),
        "the state in the SQL database cannot be deserialized");
    return state;
  }

  private boolean hasSameValue(GetObjectResult<Object> one, GetObjectResult<Object> other) {
    return one.value().isPresent() == other.value().isPresent()
        && (one.value().isEmpty()
            || CopiedPart.isSame(one.value().get(), other.value().get(), serialization));
  }

  /** Other stores need not keep the revision of a deleted state. */
  private boolean isCopy(GetObjectResult<Object> wanted, GetObjectResult<Object> found) {
    return hasSameValue(wanted, found)
        && (wanted.revision() == found.revision()
            || (wanted.value().isEmpty() && !(target instanceof FolkmootStateStore)));
  }

  private String tag(String id, GetObjectResult<Object> state) {
    Optional<String> given = tags.flatMap(of -> state.value().map(value -> of.apply(id, value)));
    if (!(source instanceof FolkmootStateStore<Object> ours)) return given.orElse("");
    String stored = Stages.await(ours.states().read(id)).tag();
    require(
        given.orElse(stored).equals(stored),
        String.format(
            Locale.ROOT,
            "the state has the tag \"%s\", but JournalCopier.stateTag gives \"%s\"",
            stored,
            given.orElse("")));
    return stored;
  }

  @Override
  public void check(String id, LongConsumer counter) {
    GetObjectResult<Object> wanted = read(source, id);
    GetObjectResult<Object> found = read(target, id);
    // A copy that counts up has the last value in all its revisions.
    boolean isEarlier =
        found.revision() < wanted.revision()
            && (found.revision() == 0 || overEarlierCopy || hasSameValue(wanted, found));
    require(
        isEarlier || isCopy(wanted, found),
        "the target has another state, with the revision " + found.revision());
    if (wanted.value().isEmpty()) return;
    String tag = tag(id, wanted);
    if (target instanceof FolkmootStateStore<Object> ours) {
      requireFits(Payload.of(wanted.value().get(), serialization), tag);
      require(
          isEarlier || tag.equals(Stages.await(ours.states().read(id)).tag()),
          "the state has another tag in the target");
    }
    counter.accept(1);
  }

  private static void requireFits(Payload value, String tag) {
    int ofTag = TextNode.valueOf(tag).toString().getBytes(StandardCharsets.UTF_8).length;
    require(
        ofTag <= MAX_TAG_BYTES,
        "the tag has " + ofTag + " bytes, and allowed are " + MAX_TAG_BYTES);
    int bytes = ofTag + value.toJson().toString().getBytes(StandardCharsets.UTF_8).length;
    require(
        bytes <= MAX_JSON_BYTES,
        "the state has " + bytes + " bytes in JSON and base64, and allowed are " + MAX_JSON_BYTES);
  }

  @Override
  @SuppressWarnings("deprecation") // Stores differ in the revision that a deletion must name.
  public void copy(String id, LongConsumer counter) {
    GetObjectResult<Object> wanted = read(source, id);
    GetObjectResult<Object> found = read(target, id);
    if (isCopy(wanted, found)) return;
    if (target instanceof FolkmootStateStore<Object> ours)
      Stages.await(
          ours.states()
              .restore(
                  id,
                  wanted.revision(),
                  wanted.value().map(value -> Payload.of(value, serialization)),
                  tag(id, wanted)));
    else if (wanted.value().isEmpty()) Stages.await(target.deleteObject(id));
    else countUp(id, wanted, tag(id, wanted));
    if (wanted.value().isPresent()) counter.accept(1);
  }

  /** Writes the revision at once, or each one up to it if the store takes only the next. */
  private void countUp(String id, GetObjectResult<Object> wanted, String tag) {
    Object value = wanted.value().orElseThrow();
    Stages.await(
        target.upsertObject(id, wanted.revision(), value, tag).exceptionally(refused -> null));
    for (long next = read(target, id).revision() + 1; next <= wanted.revision(); next++)
      Stages.await(target.upsertObject(id, next, value, tag));
  }

  @Override
  public void compare(String id, LongConsumer counter) {
    GetObjectResult<Object> wanted = read(source, id);
    require(isCopy(wanted, read(target, id)), "the states differ");
    if (wanted.value().isPresent()) counter.accept(1);
  }
}
