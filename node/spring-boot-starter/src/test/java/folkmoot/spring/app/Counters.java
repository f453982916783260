package folkmoot.spring.app;

import folkmoot.client.KeyspaceClient;
import folkmoot.entity.Activity;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** An application that gives its own classes to all parts of Folkmoot that map JSON. */
@Configuration
@EnableAutoConfiguration
public class Counters {
  public sealed interface Command {}

  public record Add(Set<Count> counts) implements Command {}

  public record Stored() implements Command {}

  public record Count(long value) {}

  static final Activity<Count, Count> STORE = Activity.of("store", Count.class, Count.class);
  static final EntityType<Command, Count, Count> PLAIN = type("plain");
  static final EntityType<Command, Count, Count> ALIASED = type("aliased").alias("Old", Add.class);

  private static EntityType<Command, Count, Count> type(String name) {
    return EntityType.of(
        name, Command.class, Count.class, Count.class, new Count(0), Counters::handle);
  }

  private static Effect<Count, Count> handle(
      EntityContext<Command> context, Count count, Command command) {
    if (command instanceof Stored) return Effect.persist(context.answer().as(Count.class), count);
    context.run(STORE, new Count(1), Duration.ofMinutes(3), new Stored(), new Stored());
    return Effect.reply(count);
  }

  @Bean
  EntityType<?, ?, ?> plain() {
    return PLAIN;
  }

  @Bean
  EntityType<?, ?, ?> aliased() {
    return ALIASED;
  }

  @Bean
  ActivityWorker<?, ?> store(KeyspaceClient keys) {
    return STORE.with((attempt, count) -> {
      keys.put("count", count).join();
      keys.put("counts", Map.of("one", count)).join();
      return keys.get("count", Count.class).join().orElseThrow().value();
    });
  }

  /** This class has taken the name of the keyspace. */
  @Bean
  ApplicationRunner work(KeyspaceClient countersKeyspace) {
    return arguments -> {
      for (var type : Set.of(PLAIN, ALIASED)) {
        var counter = countersKeyspace.entity(type, "a");
        counter.ask(new Add(Set.of(new Count(1), new Count(2)))).join();
        counter.await(count -> count.value() == 1, Duration.ofMinutes(3)).join();
      }
    };
  }
}
