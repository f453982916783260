package orders;

import folkmoot.client.SortKey;
import folkmoot.entity.Activity;
import folkmoot.entity.Answer;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.time.Instant;

/** An order reserves its pieces, and then is paid. If the payment fails, the pieces go back. */
public final class Orders {
  public sealed interface Command {}

  /** It is charged at {@code payAt}, or at once if that is null. A guest has no customer. */
  public record Place(String customer, String sku, int count, Instant payAt) implements Command {}

  /** Only the stock, the timer and the payment provider can cause these. */
  public sealed interface Result extends Command {}

  public record Reserved() implements Result {}

  public record OutOfStock() implements Result {}

  public record Due(long cents) implements Result {}

  public record Paid() implements Result {}

  public record NotPaid() implements Result {}

  public record Voided() implements Result {}

  public record NotVoided() implements Result {}

  public enum Status {
    NEW,
    RESERVING,
    WAITING,
    PAYING,
    VOIDING,
    PAID,
    CANCELLED
  }

  /** Its note is the id of the payment, or says why there is none. */
  public record Order(
      Status status,
      String customer,
      Instant placedAt,
      String sku,
      int count,
      Instant payAt,
      String note) {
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
              new Order(Status.NEW, null, null, "", 0, null, ""),
              Orders::handle)
          .internal(Result.class)
          .events(Duration.ofDays(1))
          .index("open", order -> order.finished() ? null : "yes")
          .sortedIndex(
              "by-customer",
              order ->
                  order.customer() == null ? null : SortKey.of(order.customer(), order.placedAt()));

  static final Activity<Charge, Receipt> CHARGE =
      Activity.of("charge", Charge.class, Receipt.class);
  static final Activity<String, Void> VOID = Activity.of("void", String.class, Void.class);

  private static final Duration DEADLINE = Duration.ofSeconds(20);

  private Orders() {}

  private static Effect<Order, Order> handle(
      EntityContext<Command> context, Order order, Command command) {
    return switch (command) {
      case Place place -> place(context, order, place);
      case OutOfStock _ -> become(context, order, Status.CANCELLED, context.answer().reason());
      case Reserved _ -> {
        long cents =
            Math.multiplyExact(order.count(), context.answer().as(Stock.Article.class).cents());
        if (order.payAt() == null) yield charge(context, order, cents);
        // With schedule(), the due time and so the key would depend on when a replay runs.
        context.scheduleAt("pay", order.payAt(), new Due(cents));
        yield become(context, order, Status.WAITING, "");
      }
      case Due due -> charge(context, order, due.cents());
      case Paid _ -> become(context, order, Status.PAID, context.answer().as(Receipt.class).id());
      case NotPaid _ -> {
        context.send(Stock.TYPE, order.sku(), new Stock.Release(order.count()));
        yield context.answer().kind() == Answer.Kind.REJECTED
            ? become(context, order, Status.CANCELLED, context.answer().reason())
            : voidPayment(context, order);
      }
      case Voided _ -> become(context, order, Status.CANCELLED, "payment_timeout");
      case NotVoided _ -> voidPayment(context, order);
    };
  }

  private static Effect<Order, Order> voidPayment(EntityContext<Command> context, Order order) {
    // The provider may have taken the money.
    context.run(VOID, context.id(), Duration.ofDays(1), new Voided(), new NotVoided());
    return become(context, order, Status.VOIDING, "payment_timeout");
  }

  /**
   * Only an answer or a timer leads here, so a replay after a restore has the same idempotency key.
   * A charge in {@link #place} would get a random one, as all that a client's command asks for.
   */
  private static Effect<Order, Order> charge(
      EntityContext<Command> context, Order order, long cents) {
    context.run(CHARGE, new Charge(context.id(), cents), DEADLINE, new Paid(), new NotPaid());
    return become(context, order, Status.PAYING, "");
  }

  /** A customer may send an order twice. */
  private static Effect<Order, Order> place(
      EntityContext<Command> context, Order order, Place place) {
    if (order.status() != Status.NEW)
      return place.equals(new Place(order.customer(), order.sku(), order.count(), order.payAt()))
          ? Effect.reply(order)
          : Effect.reject("taken", "Another order has this id");
    if (place.sku() == null || place.count() < 1)
      return Effect.reject("empty", "An order needs a SKU and a count");
    // The value of an index has at most 128 bytes.
    if (place.customer() != null && !place.customer().matches("[\\w.@-]{1,50}"))
      return Effect.reject("customer", "A customer is 1 to 50 letters, digits, or any of _ . @ -");
    context.ask(
        Stock.TYPE,
        place.sku(),
        new Stock.Reserve(place.count()),
        new Reserved(),
        new OutOfStock());
    Order placed =
        new Order(
            Status.NEW,
            place.customer(),
            context.now(),
            place.sku(),
            place.count(),
            place.payAt(),
            "");
    return become(context, placed, Status.RESERVING, "");
  }

  private static Effect<Order, Order> become(
      EntityContext<Command> context, Order order, Status status, String note) {
    Order next =
        new Order(
            status,
            order.customer(),
            order.placedAt(),
            order.sku(),
            order.count(),
            order.payAt(),
            note);
    context.emit(next);
    return Effect.persist(next, next);
  }
}
