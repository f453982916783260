package folkmoot.embedded;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.util.List;

/** The example of the README. */
public final class Accounts implements EntityProvider {
  public sealed interface Command {
    long amount();
  }

  public record Deposit(long amount) implements Command {}

  public record Transfer(String to, long amount) implements Command {}

  public record Account(long balance) {}

  public static final EntityType<Command, Account, Long> TYPE = // command, state, reply
      EntityType.of(
          "account", Command.class, Account.class, Long.class, new Account(0), Accounts::handle);

  static Effect<Account, Long> handle(
      EntityContext<Command> context, Account state, Command command) {
    long amount = command.amount();
    if (amount < 1) return Effect.reject("invalid_amount", "An amount is 1 or more");
    long next = Math.addExact(state.balance(), command instanceof Deposit ? amount : -amount);
    if (next < 0) return Effect.reject("no_funds", "The balance is too low");
    if (command instanceof Transfer t) context.send(TYPE, t.to(), new Deposit(amount));
    return Effect.persist(new Account(next), next);
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }
}
