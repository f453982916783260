package orders;

import folkmoot.entity.Activity;
import folkmoot.entity.Answer;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import java.time.Duration;

/** An order reserves its pieces, and then is paid. If the payment fails, the pieces go back. */
public final class Orders {
  public sealed interface Command {}

  public record Place(String sku, int count) implements Command {}

  /** Only the stock and the payment provider can cause these. */
  public sealed interface Result extends Command {}

  public record Reserved() implements Result {}

  public record OutOfStock() implements Result {}

  public record Paid() implements Result {}

  public record NotPaid() implements Result {}

  public record Voided() implements Result {}

  public record NotVoided() implements Result {}

  public enum Status {
    NEW,
    RESERVING,
    PAYING,
    VOIDING,
    PAID,
    CANCELLED
  }

  /** Its note is the id of the payment, or says why there is none. */
  public record Order(Status status, String sku, int count, String note) {
    public boolean finished() {
      return status == Status.PAID || status == Status.CANCELLED;
    }
  }

  public record Charge(String order, long cents) {}

  public record Receipt(String id) {}

  public static final EntityType<Command, Order, Order> TYPE =
      EntityType.of(
              "order",
              Command.class,
              Order.class,
              Order.class,
              new Order(Status.NEW, "", 0, ""),
              Orders::handle)
          .internal(Result.class)
          .index("open", order -> order.finished() ? null : "yes");

  static final Activity<Charge, Receipt> CHARGE =
      Activity.of("charge", Charge.class, Receipt.class);
  static final Activity<String, Void> VOID = Activity.of("void", String.class, Void.class);

  private static final Duration DEADLINE = Duration.ofSeconds(20);

  private Orders() {}

  private static Effect<Order, Order> handle(
      EntityContext<Command> context, Order order, Command command) {
    if (command instanceof Place place) return place(context, order, place);
    if (command instanceof OutOfStock)
      return become(order, Status.CANCELLED, context.answer().reason());
    if (command instanceof Reserved) {
      long cents =
          Math.multiplyExact(order.count(), context.answer().as(Stock.Article.class).cents());
      context.run(CHARGE, new Charge(context.id(), cents), DEADLINE, new Paid(), new NotPaid());
      return become(order, Status.PAYING, "");
    }
    if (command instanceof Paid)
      return become(order, Status.PAID, context.answer().as(Receipt.class).id());
    if (command instanceof Voided) return become(order, Status.CANCELLED, "payment_timeout");
    if (command instanceof NotPaid) {
      context.send(Stock.TYPE, order.sku(), new Stock.Release(order.count()));
      if (context.answer().kind() == Answer.Kind.REJECTED)
        return become(order, Status.CANCELLED, context.answer().reason());
    }
    // The provider may have taken the money.
    context.run(VOID, context.id(), Duration.ofDays(1), new Voided(), new NotVoided());
    return become(order, Status.VOIDING, "payment_timeout");
  }

  /** A customer may send an order twice. */
  private static Effect<Order, Order> place(
      EntityContext<Command> context, Order order, Place place) {
    if (order.status() != Status.NEW)
      return place.equals(new Place(order.sku(), order.count()))
          ? Effect.reply(order)
          : Effect.reject("taken", "Another order has this id");
    if (place.sku() == null || place.count() < 1)
      return Effect.reject("empty", "An order needs a SKU and a count");
    context.ask(
        Stock.TYPE,
        place.sku(),
        new Stock.Reserve(place.count()),
        new Reserved(),
        new OutOfStock());
    return become(new Order(Status.NEW, place.sku(), place.count(), ""), Status.RESERVING, "");
  }

  private static Effect<Order, Order> become(Order order, Status status, String note) {
    Order next = new Order(status, order.sku(), order.count(), note);
    return Effect.persist(next, next);
  }
}
