package bank;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Accounts with transfers, now or by a timer. No money is lost or made, whichever node fails. */
public final class Bank implements EntityProvider {
  public sealed interface Command {}

  public record Deposit(long amount) implements Command {}

  public record Transfer(String to, long amount) implements Command {}

  /** Makes a transfer later. An order with the same reference replaces this one. */
  public record Order(String reference, Transfer transfer, long delayMillis) implements Command {
    /** Nobody waits for the answer when the timer fires, so a wrong transfer is refused now. */
    private boolean isValid() {
      return transfer != null
          && transfer.amount() >= 1
          && transfer.to() != null
          && transfer.to().matches("[^\\p{Cc}\\p{Cs}]+")
          && transfer.to().getBytes(StandardCharsets.UTF_8).length <= 128;
    }
  }

  public record Cancel(String reference) implements Command {}

  /** The state and the reply. Each deposit and each transfer is a booking. */
  public record Account(long balance, long bookings) {}

  /** The event of a booking. The amount of a transfer is negative. */
  public record Booked(long amount, long balance) {}

  public static final EntityType<Command, Account, Account> TYPE =
      EntityType.of(
              "bank-account",
              Command.class,
              Account.class,
              Account.class,
              new Account(0, 0),
              Bank::handle)
          .events(Duration.ofDays(1))
          .expect("no_funds"); // An order is dropped if the money is missing when it is due.

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }

  private static Effect<Account, Account> handle(
      EntityContext<Command> context, Account account, Command command) {
    return switch (command) {
      case Deposit deposit -> book(context, account, deposit.amount(), 1);
      case Transfer transfer -> {
        // A rejection drops this message, too.
        context.send(TYPE, transfer.to(), new Deposit(transfer.amount()));
        yield book(context, account, transfer.amount(), -1);
      }
      case Order order when !order.isValid() ->
          Effect.reject("invalid_order", "Name an account and an amount of 1 or more");
      case Order order -> {
        context.schedule(
            order.reference(), Duration.ofMillis(order.delayMillis()), order.transfer());
        yield Effect.reply(account);
      }
      case Cancel cancel -> {
        context.cancel(cancel.reference());
        yield Effect.reply(account);
      }
    };
  }

  private static Effect<Account, Account> book(
      EntityContext<Command> context, Account account, long amount, int sign) {
    if (amount < 1) return Effect.reject("invalid_amount", "An amount is 1 or more");
    long balance = Math.addExact(account.balance(), sign * amount);
    if (balance < 0) return Effect.reject("no_funds", "The balance is too low");
    Account next = new Account(balance, account.bookings() + 1);
    context.emit(new Booked(sign * amount, balance));
    return Effect.persist(next, next);
  }
}
