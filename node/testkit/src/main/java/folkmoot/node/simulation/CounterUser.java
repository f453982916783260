package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.client.transport.AttemptResult;
import folkmoot.client.transport.CallStamps;
import folkmoot.client.transport.CallState.Next;
import folkmoot.client.transport.Repeat;
import folkmoot.gateway.Answer;
import folkmoot.gateway.client.BundlePart;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.protocol.Format;
import folkmoot.protocol.checker.check.CounterOrder;
import folkmoot.protocol.checker.check.CounterOrder.Access;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Increments and reads counters in all ways that a client has: by transactions across partitions,
 * alone, in bundles and in scans. It repeats a write for as long as the rule of the clients says.
 */
final class CounterUser {
  /** Names the version that an increment has given to a counter. */
  record Written(String counter, long sum, long version) {}

  /** The user keeps one time for all partitions. */
  private static final String KEYSPACE = "";

  private final CrossWorld cross;
  private final ServicesWorld world;
  private final List<String> counters;
  private final CounterOrder order;
  private final Set<Written> versions;
  private final String user;
  private final Optional<LateCalls> late;
  private final Optional<CallStamps> stamps;
  private final Map<String, Long> lastSeen = new TreeMap<>();
  private long requests;
  private boolean isLastCall;
  private boolean isDone;

  CounterUser(
      ServicesWorld world,
      CrossWorld cross,
      List<String> counters,
      CounterOrder order,
      Set<Written> versions,
      String user,
      Optional<LateCalls> late) {
    this.late = late;
    this.stamps = late.map(LateCalls::newClient);
    this.cross = cross;
    this.world = world;
    this.counters = counters;
    this.order = order;
    this.versions = versions;
    this.user = user;
  }

  boolean isDone() {
    return isDone;
  }

  void next() {
    isLastCall = world.isHealed();
    if (!isLastCall) world.within(40, this::act);
    else
      world.within(
          40,
          () ->
              transact(
                  List.of(),
                  counters.stream().<Step>map(Step.Get::new).toList(),
                  () -> isDone = true));
  }

  private void act() {
    List<String> chosen = new ArrayList<>(counters);
    Collections.shuffle(chosen, world.chance());
    switch (world.chance().nextInt(13)) {
      case 12 ->
          increment(new SimulatedCall(world.cluster(), Repeat.NEVER), chosen.get(0), this::next);
      case 0 -> incrementAlone(chosen.get(0), this::next);
      case 1, 2 ->
          read(new Operation.Read(chosen.get(0), ReadLevel.STRONG, 0), chosen.subList(0, 1));
      case 3 -> incrementInBundle(beside(chosen.get(0)));
      case 4 -> read(new Operation.ReadMany(beside(chosen.get(0)), 1 << 10), beside(chosen.get(0)));
      case 5 ->
          read(
              new Operation.Scan(
                  new ScanRange("c", Optional.empty(), 100, 1 << 16), ReadLevel.STRONG),
              counters);
      case 6 -> {
        byte[] seen = lastSeen.getOrDefault(chosen.get(0), 0L).toString().getBytes(UTF_8);
        transact(
            List.of(Comparison.ofValue(chosen.get(0), Comparison.Relation.EQ, seen)),
            List.of(new Step.Increment(chosen.get(1), 1)),
            this::next);
      }
      default ->
          transact(
              List.of(),
              chosen.subList(0, 2 + world.chance().nextInt(3)).stream()
                  .<Step>map(key ->
                      world.chance().nextBoolean() ? new Step.Increment(key, 1) : new Step.Get(key))
                  .toList(),
              this::next);
    }
  }

  private List<String> beside(String counter) {

    return counters.stream()
        .filter(each -> cross.partitionOf(each) == cross.partitionOf(counter))
        .toList();
  }

  private void transact(List<Comparison> compare, List<Step> steps, Runnable then) {
    List<Step> otherwise = compare.stream().<Step>map(each -> new Step.Get(each.key())).toList();
    Transaction transaction = new Transaction(compare, steps, otherwise, 1 << 10);
    long invoked = cross.nowNanos();
    insist(
        newCall(Repeat.WITH_KEY),
        (options, answer) ->
            cross.execute(
                new Operation.Transact(transaction, CrossWorld.MAJORITY), options, answer),
        steps.stream().filter(Step.Increment.class::isInstance).map(Step::key).toList(),
        then,
        answer -> {
          ClientReply.Ran ran = (ClientReply.Ran) answer.reply();
          List<Access> accesses = new ArrayList<>();
          if (ran.succeeded())
            compare.forEach(each ->
                accesses.add(new Access(each.key(), false, sum(each.value().orElseThrow()))));
          Iterator<StepResult> results = ran.results().iterator();
          for (Step step : transaction.steps(ran.succeeded())) {
            StepResult result = results.next();
            accesses.add(
                access(
                    step.key(),
                    step instanceof Step.Increment,
                    sum(result.value()),
                    result.version()));
          }
          note("transaction", invoked, accesses);
          if (ran.version() == 0)
            world.count(ran.firstLeader().isPresent() ? "cross_repeated" : "cross_committed");
          readInSession(accesses.getLast(), answer.seen());
          then.run();
        });
  }

  /** The token of an answer must name the entries of all its partitions. */
  private void readInSession(Access seen, SessionToken token) {
    cross.execute(
        new Operation.Read(seen.counter(), ReadLevel.SESSION, 0),
        CrossWorld.OPTIONS.withToken(token),
        answer ->
            found(answer.clientReply().orElse(null))
                .ifPresent(sum ->
                    world.log().check(sum >= seen.sum(), "session: %s is read as %d", seen, sum)));
  }

  private void incrementAlone(String counter, Runnable then) {
    increment(newCall(Repeat.WITH_KEY), counter, then);
  }

  /** A call without an idempotency key is repeated after a refusal, so that must be true. */
  private void increment(SimulatedCall call, String counter, Runnable then) {
    long invoked = cross.nowNanos();
    insist(
        call,
        (options, answer) ->
            cross.execute(
                new Operation.Increment(counter, 1, CrossWorld.MAJORITY), options, answer),
        List.of(counter),
        then,
        answer -> {
          noteIncrement(counter, invoked, answer.reply());
          then.run();
        });
  }

  private void noteIncrement(String counter, long invoked, ClientReply reply) {
    ClientReply.Counted counted = (ClientReply.Counted) reply;
    note("increment", invoked, List.of(access(counter, true, counted.value(), counted.version())));
  }

  /** A write whose stored outcome says that its key was held goes alone, as in the client. */
  private void incrementInBundle(List<String> keys) {
    Operation bundle =
        new Operation.Bundle(
            keys.stream()
                .<Operation.Write>map(key -> new Operation.Increment(key, 1, CrossWorld.MAJORITY))
                .toList(),
            CrossWorld.MAJORITY);
    long invoked = cross.nowNanos();
    SimulatedCall call = newCall(Repeat.IN_BUNDLE);
    insist(
        call,
        (options, answer) ->
            submit(
                keys.get(0),
                bundle,
                options,
                told -> {
                  if (BundlePart.replies(told).isEmpty()
                      && cross.rules().hold().maySendAlone(false)) incrementEachAlone(keys);
                  else answer.accept(told);
                }),
        keys,
        () -> incrementEachAlone(call.next() == Next.ALONE ? keys : List.of()),
        answer -> {
          Iterator<ClientReply> replies = BundlePart.replies(answer).orElseThrow().iterator();
          List<String> left = new ArrayList<>();
          for (String key : keys) {
            ClientReply reply = replies.next();
            if (reply instanceof ClientReply.Counted) noteIncrement(key, invoked, reply);
            else left.add(0, key);
            if (reply instanceof ClientReply.Unavailable) world.count("bundle_held");
          }
          incrementEachAlone(left);
        });
  }

  private void incrementEachAlone(List<String> keys) {
    if (keys.isEmpty()) next();
    else incrementAlone(keys.get(0), () -> incrementEachAlone(keys.subList(1, keys.size())));
  }

  private void submit(
      String key, Operation operation, RequestOptions options, Consumer<Answer> then) {
    long began = cross.nowNanos();
    cross.<Answer>ask(
        options.timeout(),
        (store, answer) ->
            store.submit(
                cross.keyspaceAt(store).groupOf(key).id(),
                operation,
                cross.aged(options, began),
                answer),
        answer -> then.accept(answer.orElseGet(Answer.Timeout::new)));
  }

  /** Each key of a scan or of a bundle counts as a read of its own. */
  private void read(Operation.Query query, List<String> keys) {
    long invoked = cross.nowNanos();
    Consumer<Answer> judge =
        answer -> {
          ClientReply reply = answer.clientReply().orElse(null);
          Map<String, Long> sums = new TreeMap<>();
          found(reply).ifPresent(sum -> sums.put(keys.get(0), sum));
          if (reply instanceof ClientReply.Page page)
            page.items().forEach(item -> sums.put(item.key(), sum(item.value())));
          if (answer instanceof Answer.Merged merged) {
            keys.forEach(key -> sums.put(key, 0L));
            merged.items().forEach(item -> sums.put(item.key(), sum(item.value())));
          }
          sums.forEach((key, sum) -> note("read", invoked, List.of(new Access(key, false, sum))));
          next();
        };
    if (query instanceof Operation.ReadMany) submit(keys.get(0), query, CrossWorld.OPTIONS, judge);
    else cross.execute(query, CrossWorld.OPTIONS, judge);
  }

  private static Optional<Long> found(ClientReply reply) {
    if (reply instanceof ClientReply.Found found) return Optional.of(sum(found.value()));
    return reply instanceof ClientReply.Absent ? Optional.of(0L) : Optional.empty();
  }

  static long sum(byte[] value) {
    return value.length == 0 ? 0 : Long.parseLong(new String(value, UTF_8));
  }

  private Access access(String counter, boolean increments, long sum, long version) {
    if (increments) versions.add(new Written(counter, sum, version));
    return new Access(counter, increments, sum);
  }

  private void note(String kind, long invoked, List<Access> accesses) {
    if (accesses.stream().anyMatch(Access::increments)) world.countWrite();
    accesses.forEach(access -> lastSeen.put(access.counter(), access.sum()));
    order.answered(
        kind + " of " + user + " at " + invoked / 1_000_000 + " ms",
        invoked,
        cross.nowNanos(),
        accesses);
  }

  private SimulatedCall newCall(Repeat repeat) {
    return new SimulatedCall(
        world.cluster(), repeat, user + "#" + ++requests, stamps, () -> KEYSPACE);
  }

  /**
   * Repeats a write until the rule ends it, and loses some answers on purpose.
   *
   * @param withoutAnswer runs instead if the call ends in any other way
   */
  private void insist(
      SimulatedCall call,
      BiConsumer<RequestOptions, Consumer<Answer>> send,
      List<String> incremented,
      Runnable withoutAnswer,
      Consumer<Answer.Replied> onAnswer) {
    new Runnable() {
      @Override
      public void run() {
        Duration timeout =
            world.chance().nextBoolean() ? CrossWorld.TIMEOUT : Duration.ofMillis(250);
        RequestOptions options =
            RequestOptions.of(timeout).withKey(keyOf(call).map(CounterUser.this::marked));
        if (late.isPresent() && late.get().holdsBack(() -> send.accept(options, unheard -> {})))
          onAttempt(new Answer.Timeout());
        else send.accept(options, this::onAttempt);
      }

      private void onAttempt(Answer answer) {
        AttemptResult result = SimulatedCall.resultOf(answer);
        boolean isLost = result.equals(AttemptResult.SUCCESS) && world.chance().nextInt(8) == 0;
        switch (call.after(isLost ? AttemptResult.NO_ANSWER : result)) {
          case DONE -> onAnswer.accept((Answer.Replied) answer);
          case AGAIN -> world.within(30, this);
          case AT_ONCE -> world.within(5, this);
          case ALONE, FAILED, UNKNOWN -> {
            checkReason(call, result);
            if (call.next() == Next.UNKNOWN) incremented.forEach(order::unknown);
            withoutAnswer.run();
          }
        }
      }
    }.run();
  }

  /**
   * A third of the keys are those of callers. An attempt may lack the mark, as at a node of 1.1.0
   * that does not know yet that the format has risen. Another third are lasting keys. The last call
   * takes none of those, since it must not be refused.
   */
  private IdempotencyKey marked(IdempotencyKey key) {
    if (Math.abs(key.name().low() % 3) == 1 && !isLastCall) return lasting(key);
    if (key.name().low() % 3 != 0 || world.chance().nextInt(8) == 0) return key;
    world.count("key_of_caller");
    return key.chosenByCaller();
  }

  /** Each attempt spells its body in another way. Its node may still lack the format. */
  private IdempotencyKey lasting(IdempotencyKey key) {
    if (world.cluster().latestCatalog().level() < Format.SAFE_DEFAULTS.level()
        || world.chance().nextInt(8) == 0) return key.chosenByCaller();
    world.count("lasting_key");
    Digest spelling = new Digest(world.chance().nextLong(), 0);
    return key.with(key.name(), spelling.orAlike(key.request())).forItsLifetime();
  }

  private static Optional<IdempotencyKey> keyOf(SimulatedCall call) {
    return Optional.of(call.key())
        .filter(key -> !key.isEmpty())
        .map(key -> Digest.of(key.getBytes(UTF_8)))
        .map(name -> new IdempotencyKey(name, name, call.ageMillis(), call.stamp()));
  }

  /**
   * A call with an idempotency key gets its answer, unless its key or its stamp is too old, or its
   * partition has too many keys.
   */
  private void checkReason(SimulatedCall call, AttemptResult last) {
    world
        .log()
        .check(
            call.key().isEmpty()
                || last.refusesStamp()
                || List.of(Keyed.FORGOTTEN, Keyed.TOO_MANY).contains(last.code()),
            "transactions: %s is told %s",
            user,
            last);
  }
}
