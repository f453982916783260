package folkmoot.deploy.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.client.Verdict;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.terminal.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The workload of the example bank. Clients repeat each command with its key until it is answered,
 * so the final balance and the number of bookings of each account are known exactly.
 */
public final class Bank implements JudgedClients {
  private static final String TYPE = "bank-account";
  private static final long FUNDS = 1_000_000_000;
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final int LONGEST_DELAY_MILLIS = 2000;

  /** A command that was answered with the number of its booking. */
  private record Booking(int account, long number, long invokedNanos, long returnedNanos) {}

  private final List<ClusterNode> nodes;
  private final Workload workload;
  private final AtomicLongArray balances;
  private final AtomicLongArray bookings;
  private final Queue<Booking> answered = new ConcurrentLinkedQueue<>();
  private final Queue<String> wrongRepetitions = new ConcurrentLinkedQueue<>();
  private final AtomicLong commands = new AtomicLong();
  private final List<Finding> findings = new ArrayList<>();

  /** Creates the workload. Each key of {@code workload} is an account. */
  public Bank(List<ClusterNode> nodes, Workload workload) {
    this.nodes = nodes;
    this.workload = workload;
    this.balances = new AtomicLongArray(workload.keys());
    this.bookings = new AtomicLongArray(workload.keys());
  }

  @Override
  public void begin() {
    try (RetryingClient client = client(0)) {
      for (int account = 0; account < workload.keys(); account++) {
        HttpAnswer answer =
            client.insist(
                "POST", path(account) + "/Deposit", ("{\"amount\":" + FUNDS + "}").getBytes(UTF_8));
        if (!answer.ok())
          throw Failure.of(
              Verdict.of(answer, true),
              "the workload bank needs a keyspace of entities, and share/plugins/folkmoot-bank.jar at the nodes: "
                  + answer.error());
        book(account, FUNDS);
      }
    }
  }

  @Override
  public Runnable client(int number, BooleanSupplier over) {
    return JudgedClients.loop(workload, number, over, this::client, this::ask);
  }

  private RetryingClient client(int number) {
    return JudgedClients.connect(nodes, number);
  }

  private String path(int account) {
    return "/v1/keyspaces/"
        + KeyPath.segmentOf(workload.keyspace())
        + "/entities/"
        + TYPE
        + "/"
        + workload.key(account);
  }

  private void ask(RetryingClient client, Random chance) {
    int from = chance.nextInt(workload.keys());
    int to = chance.nextInt(workload.keys());
    long amount = chance.nextInt(20) == 0 ? 2 * FUNDS : 1 + chance.nextInt(100);
    boolean isOrder = amount < FUNDS && chance.nextInt(10) == 0;
    String key = workload.prefix() + commands.incrementAndGet();
    String transfer = "{\"to\":\"" + workload.key(to) + "\",\"amount\":" + amount + "}";
    byte[] body =
        (isOrder
                ? "{\"reference\":\""
                    + key
                    + "\",\"transfer\":"
                    + transfer
                    + ",\"delayMillis\":"
                    + chance.nextInt(LONGEST_DELAY_MILLIS)
                    + "}"
                : transfer)
            .getBytes(UTF_8);
    Supplier<HttpAnswer> send =
        () ->
            client.insist(
                "POST",
                path(from) + (isOrder ? "/Order" : "/Transfer"),
                body,
                Map.of("Idempotency-Key", key));
    long invoked = System.nanoTime();
    HttpAnswer answer = send.get();
    if (answer.ok()) {
      if (!isOrder)
        answered.add(
            new Booking(
                from, answer.json().at("/reply/bookings").asLong(), invoked, System.nanoTime()));
      book(from, -amount);
      book(to, amount);
    } else if (answer.status() != 409 && answer.status() != 422) {
      throw Failure.of(Verdict.of(answer, true), "a command was refused: " + answer.error());
    }
    if (chance.nextInt(5) == 0 && !Arrays.equals(send.get().body(), answer.body()))
      wrongRepetitions.add(key);
  }

  private void book(int account, long amount) {
    balances.addAndGet(account, amount);
    bookings.incrementAndGet(account);
  }

  @Override
  public long operations() {
    return commands.get();
  }

  @Override
  public void end() {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    // A timer that fires twice may do so late.
    NodeProcess.rest(Duration.ofMillis(LONGEST_DELAY_MILLIS));
    List<String> wrong = wrongAccounts();
    while (!wrong.isEmpty() && System.nanoTime() - deadline < 0) {
      NodeProcess.rest(Duration.ofMillis(500));
      wrong = wrongAccounts();
    }
    find("each command, timer and message takes effect once", wrong);
    find("commands are linearizable", wrongOrders());
    find("a repetition gets the first answer", List.copyOf(wrongRepetitions));
  }

  private List<String> wrongAccounts() {
    List<String> wrong = new ArrayList<>();
    try (RetryingClient client = client(0)) {
      for (int account = 0; account < workload.keys(); account++) {
        JsonNode state = client.insist("GET", path(account), new byte[0]).json().path("state");
        if (state.path("balance").asLong() != balances.get(account)
            || state.path("bookings").asLong() != bookings.get(account))
          wrong.add(
              workload.key(account)
                  + " is "
                  + state
                  + " instead of "
                  + balances.get(account)
                  + " after "
                  + bookings.get(account)
                  + " bookings");
      }
    }
    return wrong;
  }

  /** The bookings of an account have different numbers, in the order of real time. */
  private List<String> wrongOrders() {
    List<String> wrong = new ArrayList<>();
    Booking before = new Booking(-1, 0, 0, 0);
    long latestInvocation = 0;
    for (Booking booking :
        answered.stream()
            .sorted(Comparator.comparingInt(Booking::account).thenComparingLong(Booking::number))
            .toList()) {
      boolean isFirst = booking.account() != before.account();
      if (!isFirst
          && (booking.number() == before.number()
              || booking.returnedNanos() - latestInvocation < 0))
        wrong.add("booking " + booking.number() + " of " + workload.key(booking.account()));
      if (isFirst || booking.invokedNanos() - latestInvocation > 0)
        latestInvocation = booking.invokedNanos();
      before = booking;
    }
    return wrong;
  }

  private void find(String promise, List<String> wrong) {
    findings.add(Finding.of(promise, wrong));
  }

  @Override
  public List<Finding> findings() {
    return List.copyOf(findings);
  }
}
