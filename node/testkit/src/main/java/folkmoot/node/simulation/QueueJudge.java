package folkmoot.node.simulation;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.services.LockWaiter;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.lock.QueueRule;
import folkmoot.protocol.lock.TokenBase;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Lets users wait for one lock at any nodes, which may die, and frees it by force now and then. The
 * log must show one holder at a time, in the order of arrival. Tokens must rise, and each user must
 * get the lock after the faults.
 */
final class QueueJudge implements Workload {
  private static final String NAME = "queued";
  private static final int USERS = 4;
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private record Lease(long index, long untilMillis) {}

  private final ServicesWorld world;
  private final QueueRule rule;
  private final SortedSet<Integer> served = new TreeSet<>();
  private final SortedMap<Long, Long> tokens = new TreeMap<>();
  private int waiters;

  QueueJudge(ServicesWorld world, QueueRule rule) {
    this.world = world;
    this.rule = rule;
  }

  @Override
  public void start() {
    for (int user = 0; user < USERS; user++) acquireLater(user);
  }

  private void acquireLater(int user) {
    if (served.contains(user)) return;
    long ttl = 100L + world.chance().nextInt(1500);
    world.within(
        300,
        () ->
            world.write(
                Keyspace.SERVICES,
                rule.acquireAlone(NAME, new byte[0], ttl),
                ran -> {
                  if (ran.isEmpty() || ran.get().succeeded()) onAnswer(user, ran);
                  else await(user, ttl, ran.get().seen().index());
                }));
  }

  private void await(int user, long ttl, long index) {
    Duration patience =
        Duration.ofMillis(world.isHealed() ? 8000 : 1 + world.chance().nextInt(3000));
    // A waiter that takes the holder for an earlier attempt of its own asks while the lock is held.
    boolean seesOwn = waiters % 4 == 3;
    LockWaiter.Request request =
        new LockWaiter.Request(
            NAME,
            "w" + ++waiters,
            new byte[0],
            ttl,
            UnaryOperator.identity(),
            value -> seesOwn,
            patience,
            world.chance().nextBoolean(),
            () -> false,
            RequestOptions.of(TIMEOUT));
    AtomicBoolean isTold = new AtomicBoolean();
    Consumer<Optional<Answer>> once =
        answer -> {
          if (!isTold.getAndSet(true))
            world.within(
                5,
                () ->
                    onAnswer(
                        user,
                        answer
                            .flatMap(Answer::clientReply)
                            .filter(ClientReply.Ran.class::isInstance)
                            .map(ClientReply.Ran.class::cast)));
        };
    Optional<ServiceClient> client = world.anyClient();
    client.ifPresent(node ->
        world
            .system()
            .spawn(LockWaiter.create(node, rule, request, index, once), "waiter-" + waiters));
    // The node of a waiter may die.
    world.after(
        client.isEmpty() ? Duration.ofMillis(20) : patience.plus(TIMEOUT.multipliedBy(3)),
        () -> once.accept(Optional.empty()));
  }

  private void onAnswer(int user, Optional<ClientReply.Ran> answer) {
    if (answer.filter(ClientReply.Ran::succeeded).isEmpty()) {
      acquireLater(user);
      return;
    }
    long token = LockRule.token(answer.get().results());
    TokenBase base = TokenBase.of(answer.get().results());
    tokens.put(answer.get().version(), token);
    if (world.isHealed()) served.add(user);
    boolean forces = world.chance().nextInt(3) == 0;
    if (forces) world.count("lock_forced");
    world.within(
        400,
        () ->
            world.write(
                Keyspace.SERVICES,
                forces ? rule.force(NAME) : LockRule.STANDARD.release(NAME, base, token),
                ran -> acquireLater(user)));
  }

  @Override
  public List<String> unfinished() {
    return served.size() == USERS
        ? List.of()
        : List.of("only the users " + served + " get the lock");
  }

  @Override
  public void judge() {
    List<Long> granted = List.copyOf(tokens.values());
    world
        .log()
        .check(
            granted.equals(granted.stream().sorted().distinct().toList()),
            "queue: the tokens %s do not rise",
            granted);
    SortedMap<String, Lease> leases = new TreeMap<>();
    for (ServicesWorld.Applied applied : world.applied(Keyspace.SERVICES)) {
      leases.values().removeIf(lease -> lease.untilMillis() <= applied.millis());
      List<Step> steps = applied.transaction().steps(applied.succeeded());
      if (!steps.isEmpty()
          && steps.get(0) instanceof Step.PutFor grant
          && grant.key().equals(LockRule.key(NAME))) judgeGrant(leases, steps.getLast().key());
      for (Step step : steps) {
        switch (step) {
          case Step.PutFor put ->
              leases.put(put.key(), new Lease(applied.index(), applied.millis() + put.ttlMillis()));
          case Step.Extend extend ->
              leases.computeIfPresent(
                  extend.key(),
                  (key, old) -> new Lease(old.index(), applied.millis() + extend.ttlMillis()));
          case Step.Delete _ -> leases.remove(step.key());
          case Step.Put _, Step.Get _, Step.Increment _, Step.Append _, Step.Marker _ -> {}
        }
      }
    }
  }

  private void judgeGrant(SortedMap<String, Lease> leases, String waiter) {
    world.log().check(!leases.containsKey(LockRule.key(NAME)), "queue: the lock is granted to two");
    Optional<String> first =
        leases.keySet().stream()
            .filter(QueueRule::isWaiter)
            .min(Comparator.comparingLong(key -> leases.get(key).index()));
    world
        .log()
        .check(
            first.orElse(waiter).equals(waiter),
            "queue: %s gets the lock before %s",
            waiter,
            first);
    if (first.isPresent()) world.count("lock_passed_on");
  }
}
