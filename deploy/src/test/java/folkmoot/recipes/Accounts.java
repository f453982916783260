package folkmoot.recipes;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import java.time.Duration;

/** Publishes events for another system, as shown in docs/recipes.md. */
final class Accounts {
  private Accounts() {}

  record Deposit(long cents) {}

  record Deposited(long cents) {}

  record Account(long balance) {}

  static final EntityType<Deposit, Account, Void> TYPE =
      EntityType.of(
              "account", Deposit.class, Account.class, Void.class, new Account(0), Accounts::handle)
          .events(Duration.ofDays(7));

  static Effect<Account, Void> handle(
      EntityContext<Deposit> context, Account state, Deposit deposit) {
    if (deposit.cents() < 1) return Effect.reject("invalid_amount", "An amount is 1 or more");
    if (deposit.cents() > Long.MAX_VALUE - state.balance())
      return Effect.reject("too_much", "The balance would overflow");
    context.emit(new Deposited(deposit.cents()));
    return Effect.persist(new Account(state.balance() + deposit.cents()), null);
  }
}
