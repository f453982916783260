package folkmoot.deploy.endtoend;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.List;

/**
 * This plug-in takes the place of the example bank below format 19, which the events of that bank
 * need. It uses only what the first release with entities had.
 */
public final class BankWithoutEvents implements EntityProvider {
  public sealed interface Command {}

  public record Deposit(long amount) implements Command {}

  public record Transfer(String to, long amount) implements Command {}

  public record Order(String reference, Transfer transfer, long delayMillis) implements Command {}

  public record Account(long balance, long bookings) {}

  static final EntityType<Command, Account, Account> TYPE =
      EntityType.of(
          "bank-account",
          Command.class,
          Account.class,
          Account.class,
          new Account(0, 0),
          BankWithoutEvents::handle);

  private static Effect<Account, Account> handle(
      EntityContext<Command> context, Account account, Command command) {
    if (command instanceof Deposit deposit) return book(account, deposit.amount());
    if (command instanceof Transfer transfer) {
      context.send(TYPE, transfer.to(), new Deposit(transfer.amount()));
      return book(account, -transfer.amount());
    }
    Order order = (Order) command;
    context.schedule(order.reference(), Duration.ofMillis(order.delayMillis()), order.transfer());
    return Effect.reply(account);
  }

  private static Effect<Account, Account> book(Account account, long amount) {
    Account next = new Account(account.balance() + amount, account.bookings() + 1);
    return Effect.persist(next, next);
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }
}
