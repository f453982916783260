package folkmoot.gateway.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.Answer;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.EntityKeys;
import java.util.List;
import java.util.function.Consumer;

/**
 * Pauses and resumes the timers, messages and calls of a keyspace. Each call ends with its callback
 * or with {@code onFailure}, and may be repeated.
 */
public record EntitySuspension(
    StoreClient store, Keyspace keyspace, RequestOptions options, Consumer<Answer> onFailure) {
  public void set(boolean isPaused, Runnable then) {
    String key = EntityKeys.SUSPENDED;
    Step step = isPaused ? new Step.Put(key, "true".getBytes(UTF_8)) : new Step.Delete(key);
    all().write((calls, done) -> calls.write(List.of(), List.of(step), done), any -> then.run());
  }

  /** Tells for each partition whether it is paused. */
  public void read(Consumer<List<Boolean>> then) {
    all()
        .read(
            (calls, done) ->
                calls.read(EntityKeys.SUSPENDED, key -> done.accept(key.version() > 0)),
            then);
  }

  private PartitionCalls.All all() {
    return new PartitionCalls.All(store, keyspace, options, onFailure);
  }
}
