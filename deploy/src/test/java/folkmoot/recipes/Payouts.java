package folkmoot.recipes;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/** Fans a payment out to many accounts, as shown in docs/recipes.md. */
final class Payouts {
  private Payouts() {}

  sealed interface Command {}

  record Pay(List<String> accounts, long cents) implements Command {}

  record Answered(int index, boolean paid) implements Command {}

  record Payout(Pay pay, int open, List<String> refused) {}

  static final EntityType<Command, Payout, Void> TYPE =
      EntityType.of(
              "payout",
              Command.class,
              Payout.class,
              Void.class,
              new Payout(null, 0, List.of()),
              Payouts::handle)
          .internal(Answered.class);

  static Effect<Payout, Void> handle(
      EntityContext<Command> context, Payout state, Command command) {
    return switch (command) {
      case Pay pay -> start(context, state, pay);
      case Answered a -> {
        var refused = new ArrayList<>(state.refused());
        if (!a.paid()) refused.add(state.pay().accounts().get(a.index()));
        credit(context, state.pay(), a.index() + 32);
        yield Effect.persist(new Payout(state.pay(), state.open() - 1, refused), null);
      }
    };
  }

  static Effect<Payout, Void> start(EntityContext<Command> context, Payout state, Pay pay) {
    if (state.pay() != null) return Effect.reject("started", "Use a new id");
    if (pay.cents() < 1) return Effect.reject("invalid_amount", "An amount is 1 or more");
    if (pay.accounts() == null
        || !pay.accounts().stream().allMatch(id -> id != null && id.matches("[!-~]{1,128}"))
        || new HashSet<>(pay.accounts()).size() < pay.accounts().size())
      return Effect.reject("bad_account", "Name each account once, by a valid id");
    for (int index = 0; index < 32; index++) credit(context, pay, index);
    return Effect.persist(new Payout(pay, pay.accounts().size(), List.of()), null);
  }

  static void credit(EntityContext<Command> context, Pay pay, int index) {
    if (index < pay.accounts().size())
      context.ask(
          Accounts.TYPE,
          pay.accounts().get(index),
          new Accounts.Deposit(pay.cents()),
          new Answered(index, true),
          new Answered(index, false));
  }
}
