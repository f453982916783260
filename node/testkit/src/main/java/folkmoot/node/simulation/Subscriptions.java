package folkmoot.node.simulation;

import folkmoot.entity.Activity;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Defines entities that bill by timers, emit events and are erased. Version 2 adds two fields and
 * an index.
 */
final class Subscriptions {
  static final String NAME = "subscription";
  static final Activity<Long, Long> CHARGE = Activity.of("charge", Long.class, Long.class);
  private static final Duration DEADLINE = Duration.ofSeconds(20);
  private static final int PERIOD_MILLIS = 1500;

  enum Act {
    SUBSCRIBE,
    BILL,
    ADD_ITEM,
    REWARD,
    CHARGE_ANEW,
    NOTE,
    PESTER,
    REFUSE,
    BREAK,
    ERASE
  }

  /**
   * Is their only command.
   *
   * @param number of an item, of another subscription, or of the periods that are left
   * @param atMillis when a bill is due; 0 if each follows a period after the last
   */
  record Order(Act act, long number, long atMillis) {}

  record Noted(long number) {}

  record Item(long discount, long number) {}

  /** Jackson reads an unknown field in another way if a known one follows it. */
  record State(long bonus, long notes, List<Item> items) {}

  record OldItem(long number) {}

  record OldState(long notes, List<OldItem> items) {}

  final EntityType<Order, OldState, Long> older;
  final EntityType<Order, State, Long> newer;

  Subscriptions(Duration keep, boolean isCompatible) {
    older =
        EntityType.of(
                NAME,
                Order.class,
                OldState.class,
                Long.class,
                new OldState(0, List.of()),
                this::handleOld)
            .events(keep)
            .index("items", state -> "n" + state.items().size());
    newer =
        EntityType.of(
                NAME,
                Order.class,
                State.class,
                Long.class,
                new State(0, 0, List.of()),
                this::handleNew)
            .version(2)
            .compatibleWith(isCompatible ? 1 : 2)
            .events(keep)
            .index("items", state -> "n" + state.items().size())
            .index("bonus", state -> "b" + state.bonus());
  }

  private Effect<OldState, Long> handleOld(
      EntityContext<Order> context, OldState state, Order order) {
    List<OldItem> items = added(state.items(), order, new OldItem(order.number()));
    return act(
        older,
        context,
        order,
        items.stream().map(OldItem::number).toList(),
        new OldState(state.notes() + 1, items));
  }

  private Effect<State, Long> handleNew(EntityContext<Order> context, State state, Order order) {
    List<Item> items = added(state.items(), order, new Item(order.number() % 2, order.number()));
    long bonus = state.bonus() + (order.act() == Act.REWARD ? 1 : 0);
    return act(
        newer,
        context,
        order,
        items.stream().map(Item::number).toList(),
        new State(bonus, state.notes() + 1, items));
  }

  /** A new item moves the others, and pushes the third out. */
  private static <T> List<T> added(List<T> items, Order order, T item) {
    return order.act() == Act.ADD_ITEM
        ? Stream.concat(Stream.of(item), items.stream()).limit(2).toList()
        : items;
  }

  private static <S> Effect<S, Long> act(
      EntityType<Order, S, Long> type,
      EntityContext<Order> context,
      Order order,
      List<Long> items,
      S next) {
    Order note = new Order(Act.NOTE, order.number(), 0);
    String other = Long.toString(order.number());
    switch (order.act()) {
      case SUBSCRIBE -> billLater(context, order);
      case BILL -> {
        items.forEach(item -> context.run(CHARGE, item, DEADLINE, note, note));
        context.send(type, other, new Order(Act.ADD_ITEM, order.number(), 0));
        if (order.number() > 0) billLater(context, order);
      }
      case CHARGE_ANEW -> {
        context.cancelActivity("charge");
        context.run("charge", CHARGE, order.number(), DEADLINE, note, note);
      }
      case NOTE -> Collections.nCopies(2, new Noted(order.number())).forEach(context::emit);
      case PESTER -> {
        context.send(type, other, new Order(Act.REFUSE, 0, 0));
        context.ask(type, other, new Order(Act.BREAK, 0, 0), note, note);
      }
      case BREAK -> throw new IllegalStateException("broken");
      case ERASE -> context.erase();
      case ADD_ITEM, REWARD, REFUSE -> {}
    }
    if (order.act() == Act.REFUSE) return Effect.reject("closed", "The subscription is closed");
    return order.act() == Act.ERASE ? Effect.delete(0L) : Effect.persist(next, 0L);
  }

  private static void billLater(EntityContext<Order> context, Order last) {
    long at = last.atMillis() == 0 ? 0 : last.atMillis() + PERIOD_MILLIS;
    Order bill = new Order(Act.BILL, Math.max(0, last.number() - 1), at);
    if (at == 0) context.schedule("bill", Duration.ofMillis(PERIOD_MILLIS), bill);
    else context.scheduleAt("bill", Instant.ofEpochMilli(at), bill);
  }
}
