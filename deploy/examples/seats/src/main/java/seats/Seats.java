package seats;

import folkmoot.entity.*;
import java.time.Duration;

public final class Seats {
  public sealed interface Command {}

  public record Reserve(String customer) implements Command {}

  public record Buy(String customer) implements Command {}

  public record Expire() implements Command {}

  public enum Status {
    FREE,
    RESERVED,
    SOLD
  }

  public record Seat(Status status, String customer) {}

  static final Seat FREE = new Seat(Status.FREE, "");
  // The name, the classes of command, state and reply, the initial state, and the handler.
  static final EntityType<Command, Seat, Seat> TYPE =
      EntityType.of("seat", Command.class, Seat.class, Seat.class, FREE, Seats::handle)
          .internal(Expire.class); // Clients may not send it.
  // The name, and the classes of input and result.
  static final Activity<String, Void> MAIL = Activity.of("mail", String.class, Void.class);

  static Effect<Seat, Seat> handle(EntityContext<Command> context, Seat seat, Command command) {
    return switch (command) {
      case Reserve reserve -> {
        if (seat.status() != Status.FREE) yield Effect.reject("taken", "The seat is taken");
        context.schedule("expiry", Duration.ofMinutes(15), new Expire());
        Seat reserved = new Seat(Status.RESERVED, reserve.customer());
        yield Effect.persist(reserved, reserved);
      }
      case Buy buy -> {
        if (!seat.equals(new Seat(Status.RESERVED, buy.customer())))
          yield Effect.reject("not_reserved", "Reserve the seat first");
        context.cancel("expiry");
        context.run(MAIL, buy.customer(), Duration.ofHours(1));
        Seat sold = new Seat(Status.SOLD, buy.customer());
        yield Effect.persist(sold, sold);
      }
      case Expire _ -> Effect.delete(FREE);
    };
  }
}
