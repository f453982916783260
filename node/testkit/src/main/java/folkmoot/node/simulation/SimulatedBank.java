package folkmoot.node.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.entity.Activity;
import folkmoot.entity.ActivityRejected;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.EntityJson;
import folkmoot.protocol.entity.IndexKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * The entities of the simulation: accounts that use messages, asks, timers, calls, activities and
 * chance, in three versions. The second adds an index, and the third replaces it.
 */
final class SimulatedBank {
  static final String NAME = "account";

  /** Its values are decimal, so that some are prefixes of others. */
  static final String BY_BALANCE = "by-balance";

  /** The account with this id rejects all deposits. */
  static final String CLOSED = "closed";

  /** A message or an answer that is rejected for this reason is dropped. */
  static final String EXPECTED = "declined";

  static final String PARTICIPANT = "auditor";

  static final Activity<Account, Long> STATEMENT =
      Activity.of("statement", Account.class, Long.class);

  sealed interface Command {}

  record Deposit(long amount) implements Command {}

  /** Sends the amount in several messages. */
  record Transfer(String to, long amount) implements Command {}

  record Balance() implements Command {}

  /** A repetition may decide otherwise. */
  record Apply() implements Command {}

  record StandingOrder(String to, long amount, long delayMillis) implements Command {}

  record CancelOrder() implements Command {}

  /** Has a deadline unless that is 0. */
  record Audit(long deadlineMillis) implements Command {}

  /** Runs an activity, with or without result commands. */
  record Print(long deadlineMillis, boolean hasResult) implements Command {}

  record Printed(long balance) implements Command {}

  /** Asks for the balance of another account, with a deadline. */
  record Inquire(String of, long deadlineMillis) implements Command {}

  /** Asks another account for money, which travels in the answer. */
  record Borrow(String from, long amount) implements Command {}

  record Lend(long amount) implements Command {}

  record Lent(long amount) implements Command {}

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

  private static final List<EntityType<Command, Account, Long>> VERSIONS =
      List.of(define(1), define(2), define(3));

  private SimulatedBank() {}

  static EntityType<Command, Account, Long> type(int version) {
    return VERSIONS.get(version - 1);
  }

  private static EntityType<Command, Account, Long> define(int version) {
    EntityType<Command, Account, Long> type =
        EntityType.of(
                NAME,
                Command.class,
                Account.class,
                Long.class,
                new Account(0, version - 1),
                (context, state, command) -> handle(type(version), context, state, command))
            .expect(EXPECTED);
    for (int next = 2; next <= version; next++)
      type =
          type.migrateTo(
              next,
              (stored, state) ->
                  ((ObjectNode) state).put("migrations", state.path("migrations").asInt() + 1));
    String index = indexOf(version);
    return version == 1 ? type : type.index(index, state -> indexValue(index, state.balance()));
  }

  /** Does the same. If it sorts, each version above 1 also has {@link #BY_BALANCE}. */
  static EntityType<Command, Account, Long> type(int version, boolean sorts) {
    return sorts && version > 1
        ? type(version)
            .sortedIndex(
                BY_BALANCE, state -> indexValue(IndexKeys.sorted(BY_BALANCE), state.balance()))
        : type(version);
  }

  /** The index of a version has the rest of the balance by that version. */
  static String indexOf(int version) {
    return "rest-" + version;
  }

  private static String indexValue(String index, long balance) {
    if (IndexKeys.isSorted(index)) return balance == 0 ? null : Long.toString(balance);
    return balance == 0
        ? null
        : Long.toString(balance % Integer.parseInt(index.substring("rest-".length())));
  }

  /** Returns null for a state that is not in the index. */
  static String indexValue(String index, byte[] state) {
    return indexValue(index, field(state, "balance"));
  }

  static long field(byte[] json, String name) {
    try {
      return EntityJson.MAPPER.readTree(json).path(name).asLong();
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }

  private static Effect<Account, Long> handle(
      EntityType<Command, Account, Long> type,
      EntityContext<Command> context,
      Account state,
      Command command) {
    if (command instanceof Deposit && context.id().equals(CLOSED))
      return Effect.reject("closed", "The account is closed");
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
    if (command instanceof Borrow borrow)
      context.ask(
          type, borrow.from(), new Lend(borrow.amount()), new Lent(borrow.amount()), new Balance());
    if (command instanceof Lend lend)
      return state.balance() < lend.amount()
          ? Effect.reject("no_funds", "The balance is too low")
          : Effect.persist(
              new Account(state.balance() - lend.amount(), state.migrations()), lend.amount());
    if (command instanceof Lent) return change(state, context.answer().as(Long.class));
    if (command instanceof Apply && context.random().nextBoolean())
      return Effect.reject(EXPECTED, "Not today");
    if (command instanceof StandingOrder order)
      context.schedule(
          "order",
          Duration.ofMillis(order.delayMillis()),
          new Transfer(order.to(), order.amount()));
    if (command instanceof CancelOrder) context.cancel("order");
    if (command instanceof Audit audit && audit.deadlineMillis() == 0)
      context.call(PARTICIPANT, "/audits", state, new Balance(), new Apply());
    else if (command instanceof Audit audit)
      context.call(
          PARTICIPANT,
          "/audits",
          state,
          Duration.ofMillis(audit.deadlineMillis()),
          new Balance(),
          new Apply());
    if (command instanceof Print print) print(context, state, print);
    if (command instanceof Printed printed && context.answer().as(Long.class) != printed.balance())
      throw new IllegalStateException("the result of another activity");
    if (command instanceof Inquire inquiry)
      context.ask(
          type,
          inquiry.of(),
          new Apply(),
          Duration.ofMillis(inquiry.deadlineMillis()),
          new Balance(),
          new CancelOrder());
    if (command instanceof Break broken) {
      if (!broken.isLater()) throw new IllegalStateException("broken");
      context.schedule("break", Duration.ofMillis(100), new Break(false));
    }
    return Effect.reply(state.balance());
  }

  private static void print(EntityContext<Command> context, Account state, Print print) {
    Duration deadline = Duration.ofMillis(print.deadlineMillis());
    if (print.hasResult())
      context.run(STATEMENT, state, deadline, new Printed(state.balance()), new Balance());
    else context.run(STATEMENT, state, deadline);
  }

  /** Returns a worker that succeeds, rejects and fails by chance. */
  static ActivityWorker<Account, Long> printer(Random chance) {
    return STATEMENT
        .with((attempt, account) ->
            switch (chance.nextInt(6)) {
              case 0 -> throw new ActivityRejected("no_paper", "The tray is empty");
              case 1, 2 -> throw new IOException("the paper is jammed");
              default -> account.balance();
            })
        .concurrency(2);
  }

  private static Effect<Account, Long> change(Account state, long amount) {
    return Effect.persist(
        new Account(state.balance() + amount, state.migrations()), state.balance() + amount);
  }

  /** Returns the account to which a command sends anything, if there is one. */
  static Optional<String> targetOf(Command command) {
    if (command instanceof Transfer transfer) return Optional.of(transfer.to());
    if (command instanceof Close close) return Optional.of(close.to());
    if (command instanceof Borrow borrow) return Optional.of(borrow.from());
    return command instanceof Inquire inquiry ? Optional.of(inquiry.of()) : Optional.empty();
  }

  static Command draw(Random chance, String other) {
    return switch (chance.nextInt(28)) {
      case 0, 1, 2 -> new Deposit(1 + chance.nextInt(10));
      case 3, 4, 5, 6, 7 -> new Transfer(other, 1 + chance.nextInt(3));
      case 8, 9 -> new Balance();
      case 10, 11 -> new Apply();
      case 12, 13, 14, 15 ->
          new StandingOrder(
              other,
              chance.nextInt(4) == 0 ? 20 : 1,
              chance.nextInt(chance.nextBoolean() ? 100 : 2000));
      case 16, 17 -> new CancelOrder();
      case 18, 19 -> new Audit(chance.nextBoolean() ? 0 : 1 + chance.nextInt(1000));
      case 20, 21, 22 -> new Borrow(other, 1 + chance.nextInt(5));
      case 23, 24 -> new Print(1 + chance.nextInt(4000), chance.nextBoolean());
      case 25, 26 -> new Inquire(other, 1 + chance.nextInt(chance.nextBoolean() ? 100 : 2000));
      default -> chance.nextBoolean() ? new Close(other) : new Break(chance.nextInt(4) == 0);
    };
  }
}
