package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Comparison.Relation;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.lock.TokenBase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Lets three users compete for a lock, and go on with it long after it has expired. Each outcome in
 * the log must be that of an ideal lock, and a fenced resource must see only rising tokens.
 */
final class LockJudge implements Workload {
  private static final String NAME = "printer";
  private static final String FENCE = "fence";

  /**
   * Each transaction ends by reading this key with the number of its request, which names it in the
   * log.
   */
  private static final String TAG = "request/";

  private enum Kind {
    ACQUIRE,
    RENEW,
    RELEASE
  }

  private record Request(Kind kind, long token, long ttlMillis) {}

  private final ServicesWorld world;
  private final LockRule rule;
  private final List<Request> requests = new ArrayList<>();

  LockJudge(ServicesWorld world, LockRule rule) {
    this.world = world;
    this.rule = rule;
  }

  @Override
  public void start() {
    for (int user = 0; user < 3; user++) world.within(300, this::acquire);
  }

  private void acquire() {
    if (world.isHealed()) return;
    long ttl = 50 + world.chance().nextInt(800);
    ask(
        new Request(Kind.ACQUIRE, 0, ttl),
        rule.acquire(NAME, "{}".getBytes(UTF_8), ttl),
        ran -> {
          Optional<List<StepResult>> grant =
              ran.filter(ClientReply.Ran::succeeded).map(ClientReply.Ran::results);
          world.within(300, () -> grant.ifPresentOrElse(this::hold, this::acquire));
        });
  }

  private void hold(List<StepResult> grant) {
    if (world.isHealed()) return;
    long token = LockRule.token(grant);
    TokenBase base = TokenBase.of(grant);
    Consumer<Optional<ClientReply.Ran>> goOn = ran -> world.within(400, () -> hold(grant));
    long ttl = 50 + world.chance().nextInt(800);
    byte[] fence = Counters.encode(token);
    switch (world.chance().nextInt(3)) {
      case 0 -> ask(new Request(Kind.RENEW, token, ttl), rule.renew(NAME, base, token, ttl), goOn);
      case 1 ->
          world.write(
              Keyspace.DEFAULT,
              new Transaction(
                  List.of(Comparison.ofValue(FENCE, Relation.GT, fence)),
                  List.of(),
                  List.of(new Step.Put(FENCE, fence)),
                  0),
              goOn);
      default ->
          ask(
              new Request(Kind.RELEASE, token, 0),
              rule.release(NAME, base, token),
              ran -> world.within(300, this::acquire));
    }
  }

  private void ask(Request request, Transaction plain, Consumer<Optional<ClientReply.Ran>> then) {
    List<Step> tagged = new ArrayList<>(plain.then());
    tagged.add(new Step.Get(TAG + requests.size()));
    requests.add(request);
    world.write(
        Keyspace.SERVICES,
        new Transaction(plain.compare(), tagged, plain.otherwise(), plain.mostResultBytes()),
        then);
  }

  @Override
  public List<String> unfinished() {
    return world.content(Keyspace.SERVICES, LockRule.key(NAME)).isEmpty()
        ? List.of()
        : List.of("the lock does not expire");
  }

  @Override
  public void judge() {
    long holder = 0;
    long untilMillis = 0;
    for (ServicesWorld.Applied applied : world.applied(Keyspace.SERVICES)) {
      List<Step> steps = applied.transaction().then();
      String tag = steps.getLast().key();
      if (!tag.startsWith(TAG)) continue;
      Request request = requests.get(Integer.parseInt(tag.substring(TAG.length())));
      if (applied.millis() >= untilMillis) holder = 0;
      world
          .log()
          .check(
              applied.succeeded() == (request.token() == holder),
              "lock: %s %s while the holder is %s",
              request,
              applied.succeeded() ? "succeeds" : "fails",
              holder);
      if (!applied.succeeded()) continue;
      untilMillis = applied.millis() + lifetime(request, steps);
      if (request.kind() == Kind.ACQUIRE) {
        holder = applied.index();
        world.count("lock_acquired");
      }
    }
    judgeResource();
  }

  /** A leader that doubts its time gives more than was asked, see {@link LifetimeJudge}. */
  private long lifetime(Request request, List<Step> steps) {
    long given =
        switch (steps.getFirst()) {
          case Step.PutFor put -> put.ttlMillis();
          case Step.Extend extend -> extend.ttlMillis();
          default -> 0;
        };
    world.log().check(given >= request.ttlMillis(), "lock: %s gets only %s ms", request, given);
    return given;
  }

  private void judgeResource() {
    long highest = 0;
    for (ServicesWorld.Applied applied : world.applied(Keyspace.DEFAULT)) {
      List<Step> write = applied.transaction().otherwise();
      if (write.isEmpty()) continue;
      long token = Counters.decode(((Step.Put) write.get(0)).value());
      world
          .log()
          .check(
              applied.succeeded() == token < highest,
              "lock: the resource misjudges token %s after %s",
              token,
              highest);
      if (token < highest) world.count("write_fenced");
      highest = Math.max(highest, token);
    }
  }
}
