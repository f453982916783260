package values;

import com.fasterxml.jackson.databind.Module;
import folkmoot.entity.Activity;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.Random;
import java.util.function.BiFunction;

/**
 * Is an entity type that takes a generated value along one way, and keeps what arrives. The id of
 * an entity names the way and the seed. Commands, states and replies are of the value's class.
 */
final class Relay<V> {
  enum Way {
    COMMAND,
    STATE,
    REPLY,
    EVENT,
    TIMER,
    MESSAGE,
    ANSWER,
    ACTIVITY
  }

  final Class<V> valueClass;
  final EntityType<V, V, V> type;
  final Activity<V, V> echo;

  /** Stands where no generated value is under way. */
  final V blank;

  private final BiFunction<Random, Boolean, Object> samples;

  Relay(
      String name,
      Class<V> valueClass,
      BiFunction<Random, Boolean, Object> samples,
      Module... modules) {
    this.valueClass = valueClass;
    this.samples = samples;
    blank = valueClass.cast(samples.apply(new Random(1), true));
    V empty = valueClass.cast(samples.apply(new Random(2), true));
    echo = Activity.of(name, valueClass, valueClass);
    type =
        EntityType.of(name, valueClass, valueClass, valueClass, empty, this::handle)
            .modules(modules)
            .events(Duration.ofDays(1));
  }

  /** A value of any other seed has something that JSON may lose. */
  static boolean isSound(long seed) {
    return seed % 3 != 0;
  }

  V value(long seed) {
    return valueClass.cast(samples.apply(new Random(new Random(seed).nextLong()), isSound(seed)));
  }

  private Effect<V, V> handle(EntityContext<V> context, V state, V command) {
    String[] id = context.id().split(" ", -1);
    V value = value(Long.parseLong(id[1]));
    if (id.length > 2) return answer(context, command);
    Way way = Way.valueOf(id[0]);
    if (state.equals(blank)) {
      boolean isAnswer = way == Way.ANSWER || way == Way.ACTIVITY;
      return Effect.persist(isAnswer ? context.answer().as(valueClass) : command, blank);
    }
    switch (way) {
      case EVENT -> context.emit(value);
      case TIMER -> context.schedule("timer", Duration.ZERO, value);
      case MESSAGE -> context.send(type, context.id() + " forwards", value);
      case ANSWER -> context.ask(type, context.id() + " replies", value, blank, blank);
      case ACTIVITY -> context.run(echo, value, Duration.ofHours(1), blank, blank);
      case COMMAND, STATE, REPLY -> {}
    }
    V next = way == Way.COMMAND ? command : way == Way.STATE ? value : blank;
    return Effect.persist(next, way == Way.REPLY ? value : blank);
  }

  /** Gives a value back to the entity that has sent it. */
  private Effect<V, V> answer(EntityContext<V> context, V value) {
    if (context.id().endsWith(" forwards"))
      context.send(type, context.id().replace(" forwards", ""), value);
    return Effect.reply(value);
  }
}
