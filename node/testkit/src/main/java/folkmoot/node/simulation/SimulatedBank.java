package folkmoot.node.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.Random;

/**
 * The entities of the simulation: accounts that use messages, timers, calls and chance, in two
 * versions.
 */
final class SimulatedBank {
  static final String PARTICIPANT = "auditor";

  sealed interface Command {}

  record Deposit(long amount) implements Command {}

  /** Sends the amount in several messages. */
  record Transfer(String to, long amount) implements Command {}

  record Balance() implements Command {}

  /** A repetition may decide otherwise. */
  record Apply() implements Command {}

  record StandingOrder(String to, long delayMillis) implements Command {}

  record CancelOrder() implements Command {}

  record Audit() implements Command {}

  /** Sends all money away, and deletes the account. */
  record Close(String to) implements Command {}

  /** Fails now, or by a timer, which is parked. */
  record Break(boolean isLater) implements Command {}

  /**
   * The state.
   *
   * @param migrations 0 in version 1
   */
  record Account(long balance, int migrations) {}

  static final EntityType<Command, Account, Long> FIRST = type(1);
  static final EntityType<Command, Account, Long> SECOND = type(2);

  private SimulatedBank() {}

  private static EntityType<Command, Account, Long> type(int version) {
    return EntityType.of(
            "account",
            Command.class,
            Account.class,
            Long.class,
            new Account(0, version - 1),
            (context, state, command) ->
                handle(version == 1 ? FIRST : SECOND, context, state, command))
        .version(version)
        .migrate(
            (stored, state) ->
                ((ObjectNode) state).put("migrations", state.path("migrations").asInt() + 1));
  }

  private static Effect<Account, Long> handle(
      EntityType<Command, Account, Long> type,
      EntityContext<Command> context,
      Account state,
      Command command) {
    if (command instanceof Deposit deposit) return change(state, deposit.amount());
    if (command instanceof Transfer transfer) {
      for (int part = 0; part < transfer.amount(); part++)
        context.send(type, transfer.to(), new Deposit(1));
      return state.balance() < transfer.amount()
          ? Effect.reject("no_funds", "The balance is too low")
          : change(state, -transfer.amount());
    }
    if (command instanceof Close close) {
      context.send(type, close.to(), new Deposit(state.balance()));
      return Effect.delete(0L);
    }
    if (command instanceof Apply && context.random().nextBoolean())
      return Effect.reject("declined", "Not today");
    if (command instanceof StandingOrder order)
      context.schedule(
          "order", Duration.ofMillis(order.delayMillis()), new Transfer(order.to(), 1));
    if (command instanceof CancelOrder) context.cancel("order");
    if (command instanceof Audit)
      context.call(PARTICIPANT, "/audits", state, new Balance(), new Apply());
    if (command instanceof Break broken) {
      if (!broken.isLater()) throw new IllegalStateException("broken");
      context.schedule("break", Duration.ofMillis(100), new Break(false));
    }
    return Effect.reply(state.balance());
  }

  private static Effect<Account, Long> change(Account state, long amount) {
    return Effect.persist(
        new Account(state.balance() + amount, state.migrations()), state.balance() + amount);
  }

  static Command draw(Random chance, String other) {
    return switch (chance.nextInt(20)) {
      case 0, 1, 2 -> new Deposit(1 + chance.nextInt(10));
      case 3, 4, 5, 6, 7 -> new Transfer(other, 1 + chance.nextInt(3));
      case 8, 9 -> new Balance();
      case 10, 11 -> new Apply();
      case 12, 13, 14, 15 ->
          new StandingOrder(other, chance.nextInt(chance.nextBoolean() ? 100 : 2000));
      case 16, 17 -> new CancelOrder();
      case 18 -> new Audit();
      default -> chance.nextBoolean() ? new Close(other) : new Break(chance.nextInt(4) == 0);
    };
  }
}
