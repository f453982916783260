package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.client.transport.AttemptResult;
import folkmoot.client.transport.CallStamps;
import folkmoot.client.transport.CallState.Next;
import folkmoot.client.transport.Repeat;
import folkmoot.gateway.Answer;
import folkmoot.gateway.client.BundlePart;
import folkmoot.gateway.client.BundleRule;
import folkmoot.gateway.client.BundleSplit;
import folkmoot.gateway.client.Origins;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Precondition;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.split.AncestorRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Sends bundles to a keyspace as the client does, and judges each call. Every bundle has keys of
 * its own. Each increment adds to a digit of its own, so the value of a key shows how often each
 * was applied.
 *
 * <p>On half of the seeds of {@code bundles}, {@code transactions} and {@code entities}, calls have
 * stamps. There a partition keeps three idempotency keys, clients have wrong clocks, attempts and
 * commits are held back for seconds, and the clocks of nodes jump by up to a day. A jump outlasts
 * every key and receipt, so in log time a delay has no bound. The judges accept no second effect of
 * a call with a stamp.
 */
final class BundleJudge {

  static final String KEYSPACE = "bundled";
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final RequestOptions OPTIONS = RequestOptions.of(TIMEOUT);
  private static final WriteConcern MAJORITY = new WriteConcern.Majority();
  private static final int CALLS = 12;
  private static final int COUNTERS = 3;
  private static final int DIGIT_BITS = 4;
  private static final int MOST_TIMEOUTS = 4;

  private final ServicesWorld world;
  private final BundleRule rule;
  private final AncestorRule ancestors;
  private final Optional<LateCalls> late;
  private long bundles;

  BundleJudge(
      ServicesWorld world, BundleRule rule, AncestorRule ancestors, Optional<LateCalls> late) {
    this.ancestors = ancestors;
    this.late = late;
    this.world = world;
    this.rule = rule;
  }

  /** Creates the keyspace, and then starts the users. */
  void begin(int partitions) {
    if (world.catalogs().latest().find(KEYSPACE).isPresent()) {
      for (int user = 0; user < 3; user++) next(late.map(LateCalls::newClient));
      return;
    }
    KeyspaceSettings settings =
        new KeyspaceSettings(
            RaftStrategy.RAFT.strategy(), KeyspaceSettings.USUAL, partitions, new TreeSet<>());
    world.tellCatalog(
        new CatalogRequest.Create(KEYSPACE, settings, TIMEOUT, world.system().nobody()));
    world.within(300, () -> begin(partitions));
  }

  private void next(Optional<CallStamps> stamps) {
    if (!world.isHealed()) world.within(60, () -> new Run(++bundles, stamps).attempt());
  }

  /** Gives the parts to any node, and goes on when all are answered or the node is silent. */
  private void submit(
      Function<Keyspace, List<BundlePart>> split,
      BiConsumer<BundlePart, Optional<Answer>> onAnswer,
      Runnable then) {
    Optional<StoreClient> store =
        world
            .anyNode()
            .map(node -> node.actors.client)
            .filter(client -> client.keyspaces().find(KEYSPACE).isPresent());
    if (store.isEmpty()) {
      world.within(50, () -> submit(split, onAnswer, then));
      return;
    }
    List<BundlePart> open =
        new ArrayList<>(split.apply(store.get().keyspaces().find(KEYSPACE).orElseThrow()));
    if (open.isEmpty()) world.within(5, then);
    for (BundlePart part : List.copyOf(open)) {
      Consumer<Optional<Answer>> once =
          answer -> {
            if (!open.remove(part)) return;
            onAnswer.accept(part, answer);
            if (open.isEmpty()) world.within(20, then);
          };
      if (part.key().isPresent()
          && late.isPresent()
          && late.get().holdsBack(() -> submitLate(part))) once.accept(Optional.empty());
      else part.submit(store.get(), OPTIONS, answer -> once.accept(Optional.of(answer)));
      world.after(TIMEOUT.plusMillis(200), () -> once.accept(Optional.empty()));
    }
  }

  private BundleSplit newSplit(Keyspace keyspace) {
    return new BundleSplit(rule, new Origins(keyspace, ancestors));
  }

  private void submitLate(BundlePart part) {
    world
        .anyNode()
        .map(node -> node.actors.client)
        .ifPresent(store -> part.submit(store, OPTIONS, unheard -> {}));
  }

  /** One call, with what its user knows of it. */
  private static final class Call {
    final String key;
    final Operation.Write write;
    final SimulatedCall attempts;
    boolean isDone;

    /** The judge sees this in the answers, without the rule of the client. */
    boolean isUncertain;

    int timeouts;
    Optional<ClientReply> reply = Optional.empty();

    Call(String key, Operation.Write write, SimulatedCall attempts) {
      this.key = key;
      this.write = write;
      this.attempts = attempts;
    }

    /**
     * The client would send a call alone that leaves its bundle, so the bundle must not apply it.
     */
    void onResult(AttemptResult result) {
      Next next = attempts.after(result);
      isDone = next != Next.AGAIN && next != Next.AT_ONCE;
    }

    boolean mayBeApplied() {
      return isUncertain && (attempts.next() == Next.UNKNOWN || attempts.next() == Next.AGAIN);
    }
  }

  /** One bundle, from its first attempt to the read of its keys. */
  private final class Run {
    private final long number;
    private final Optional<CallStamps> stamps;
    private final List<Call> calls = new ArrayList<>();
    private boolean wasRefusedInPart;
    private boolean wasSplit;

    Run(long number, Optional<CallStamps> stamps) {
      this.stamps = stamps;
      this.number = number;
      for (int position = 0; position < CALLS; position++) calls.add(draw(position));
    }

    private String counter(int which) {
      return number + "/counter-" + which;
    }

    private Call draw(int position) {
      // The calls begin at the same time, so they get the same stamp.
      SimulatedCall attempts =
          new SimulatedCall(world.cluster(), Repeat.IN_BUNDLE, counter(0), stamps, () -> KEYSPACE);
      int which = world.chance().nextInt(COUNTERS + 2);
      if (which < COUNTERS)
        return new Call(
            counter(which),
            new Operation.Increment(counter(which), 1L << (DIGIT_BITS * position), MAJORITY),
            attempts);
      String key = number + (which == COUNTERS ? "/first" : "/absent");
      Operation.Put put =
          new Operation.Put(key, Integer.toString(position).getBytes(UTF_8), MAJORITY);
      return new Call(
          key,
          which == COUNTERS
              ? new Operation.Conditional(Precondition.absent(), put)
              : new Operation.Delete(key, MAJORITY),
          attempts);
    }

    void attempt() {
      if (calls.stream().allMatch(call -> call.isDone)) read();
      else submit(this::writes, this::onWritten, this::attempt);
    }

    private List<BundlePart> writes(Keyspace keyspace) {
      // A node with lower limits refuses a call that another one may have taken.
      if (world.chance().nextInt(6) == 0) {
        Call refused = calls.get(world.chance().nextInt(CALLS));
        if (!refused.isDone) refused.onResult(SimulatedCall.notApplied(413, "too_large"));
        wasRefusedInPart = true;
      }
      BundleSplit split = newSplit(keyspace);
      wasSplit |= new Ancestry(keyspace).wasSplit();
      for (Call call : calls)
        split.addWrite(
            keyspace.groupOf(call.key).id(),
            call.key,
            call.write instanceof Operation.Delete,
            call.isDone ? Optional.empty() : Optional.of(call.write));
      // The gateway adds the timeout to the age.
      Optional<Long> age =
          calls.stream()
              .flatMap(call -> call.attempts.ageMillis().stream())
              .max(Long::compare)
              .map(millis -> millis + TIMEOUT.toMillis());
      SimulatedCall shared =
          calls.stream().filter(call -> !call.isDone).findFirst().orElse(calls.get(0)).attempts;
      Digest name = Digest.of(shared.key().getBytes(UTF_8));
      return split.writes(new IdempotencyKey(name, name, age, shared.stamp()), MAJORITY);
    }

    private void onWritten(BundlePart part, Optional<Answer> sent) {
      Optional<Answer> answer = sent.filter(arrives -> world.chance().nextInt(3) > 0);
      Optional<List<ClientReply>> replies = answer.flatMap(BundlePart::replies);
      ClientReply whole = answer.flatMap(Answer::clientReply).orElse(null);
      int[] positions = part.positions();
      if (replies.isPresent() && replies.get().size() != positions.length) {
        world.log().check(false, "bundle %d: calls get the outcomes of others", number);
        return;
      }
      AttemptResult result = answer.map(SimulatedCall::resultOf).orElse(AttemptResult.NO_ANSWER);
      if (whole instanceof ClientReply.Conflict conflict && !result.refusesStamp())
        world
            .log()
            .check(
                wasRefusedInPart || conflict.code().equals(Keyed.FORGOTTEN),
                "bundle %d: an entry does not match its idempotency key: %s",
                number,
                conflict.code());
      if (replies.isPresent()) world.countWrite();
      if (whole instanceof ClientReply.Ran ran && ran.firstLeader().isPresent())
        world.count("bundle_repeated");
      for (int at = 0; at < positions.length; at++) {
        Call call = calls.get(positions[at]);
        call.onResult(result);
        if (replies.isPresent()) call.reply = Optional.of(replies.get().get(at));
        else call.isUncertain |= mayBeApplied(answer);
        // No child can answer for an entry that its parent had with other calls, so the user gives
        // up.
        if (wasSplit && answer.orElse(null) instanceof Answer.Timeout)
          call.isDone |= ++call.timeouts == MOST_TIMEOUTS;
        wasRefusedInPart |= call.timeouts == MOST_TIMEOUTS;
      }
    }

    private boolean mayBeApplied(Optional<Answer> answer) {
      return answer.isEmpty()
          || answer.get() instanceof Answer.Timeout
          || answer.get().clientReply().filter(reply -> !reply.nothingApplied()).isPresent();
    }

    private void read() {
      List<String> keys = calls.stream().map(call -> call.key).distinct().toList();
      Map<String, Optional<Long>> values = new TreeMap<>();
      submit(
          keyspace -> {
            BundleSplit split = newSplit(keyspace);
            for (String key : keys)
              split.addRead(
                  keyspace.groupOf(key).id(),
                  Optional.of(new Operation.Read(key, ReadLevel.STRONG, 0)));
            return split.reads();
          },
          (part, answer) -> {
            List<ClientReply> replies = answer.flatMap(BundlePart::replies).orElse(List.of());
            for (int at = 0; at < replies.size(); at++)
              values.put(keys.get(part.positions()[at]), value(replies.get(at)));
          },
          () -> {
            values.forEach(this::judge);
            next(stamps);
          });
    }

    private Optional<Long> value(ClientReply reply) {
      return reply instanceof ClientReply.Found found
          ? Optional.of(Long.parseLong(new String(found.value(), UTF_8)))
          : Optional.empty();
    }

    private void judge(String key, Optional<Long> value) {
      Set<Long> versions = new TreeSet<>();
      for (int position = 0; position < CALLS; position++) {
        Call call = calls.get(position);
        if (!call.key.equals(key)) continue;
        long version = call.reply.map(ClientReply::writtenAt).orElse(0L);
        world
            .log()
            .check(
                version == 0 || versions.add(version),
                "bundle %d: two writes to %s have the version %d",
                number,
                key,
                version);
        world
            .log()
            .check(
                fits(call, position, value),
                "bundle %d: call %d was told %s, but %s is %s",
                number,
                position,
                call.reply,
                key,
                value.map(Long::toHexString));
      }
      world.count("bundle_judged");
    }

    private boolean fits(Call call, int position, Optional<Long> value) {
      ClientReply reply = call.reply.orElse(null);
      if (call.write instanceof Operation.Delete)
        return value.isEmpty() && (reply == null || reply instanceof ClientReply.Absent);
      boolean isIncrement = call.write instanceof Operation.Increment;
      long times =
          isIncrement
              ? digit(value.orElse(0L), position)
              : value.filter(first -> first == position).stream().count();
      if (reply == null) return times <= (call.mayBeApplied() ? 1 : 0);
      if (reply instanceof ClientReply.Counted counted)
        return isIncrement && times == 1 && digit(counted.value(), position) == 1;
      if (reply instanceof ClientReply.Written) return !isIncrement && times == 1;
      return !isIncrement && reply instanceof ClientReply.Undone && times == 0 && value.isPresent();
    }

    private long digit(long sum, int position) {
      return (sum >> (DIGIT_BITS * position)) & ((1 << DIGIT_BITS) - 1);
    }
  }
}
