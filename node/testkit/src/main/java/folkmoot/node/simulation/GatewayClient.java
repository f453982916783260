package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.client.RequestOptions;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Keeping;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Asks the gateways of any nodes. It gives some writes an idempotency key, and repeats those. */
final class GatewayClient extends RaftClient {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final int MAX_REPEATS = 4;

  private record Keyed(Operation operation, IdempotencyKey key, ClientReply reply) {}

  /** The group remembers keys for longer than the seed lasts. */
  private final boolean areKeysKept;

  private Optional<IdempotencyKey> key = Optional.empty();
  private Optional<Keyed> answered = Optional.empty();
  private boolean repeatsAnswered;
  private int repeats;

  GatewayClient(Context context, int client, long intervalNanos) {
    super(context, client, intervalNanos);
    Keeping keys = conditions.memory().idempotencyKeys();
    this.areKeysKept = keys.most() >= 1000 && keys.millis() >= 600_000;
  }

  @Override
  Operation draw(String text) {
    repeatsAnswered = false;
    key = Optional.empty();
    repeats = 0;
    if (isFinishing) return lastPut(text);
    Operation drawn =
        random.nextInt(10) < conditions.tasks()
            ? tasks.draw(random, text)
            : conditions.workload().draw(random, text, 0, conditions.nodes());
    if (drawn instanceof Operation.Read read && read.level() == ReadLevel.READ_YOUR_WRITES)
      return new Operation.Read(read.key(), ReadLevel.SESSION, 0);
    if (!(drawn instanceof Operation.Write)) return drawn;
    int lot = random.nextInt(8);
    Digest digest = Digest.of(text.getBytes(UTF_8));
    if (answered.isPresent() && lot == 0 && areKeysKept) {
      repeatsAnswered = true;
      key = Optional.of(answered.get().key());
      return answered.get().operation();
    }
    if (answered.isPresent() && lot == 1)
      key = Optional.of(new IdempotencyKey(answered.get().key().name(), digest));
    else if (lot < 5) key = Optional.of(new IdempotencyKey(digest, digest));
    return drawn;
  }

  @Override
  void ask() {
    node = anyNode();
    send(
        new Request(
            chosenNode(),
            RaftCluster.GROUP,
            operation,
            true,
            RequestOptions.of(TIMEOUT).withToken(sent).withKey(key)),
        this::onReply);
  }

  private void onReply(Optional<ClientReply> told) {
    told.ifPresent(reply -> invariants.acknowledged(name, reply));
    told.ifPresent(this::learn);
    Optional<ClientReply> reply =
        decided(told).filter(any -> repeats == 0 || !any.nothingApplied());
    if (reply.isEmpty() && key.isPresent() && areKeysKept && ++repeats <= MAX_REPEATS) {
      ask();
    } else if (repeatsAnswered) {
      reply.ifPresent(this::compareWithFirst);
      end(false);
    } else if (reply.filter(ClientReply::nothingApplied).isPresent()) {
      history.refused(name, operation, invokedNanos, reply.get());
      end(false);
    } else {
      if (key.isPresent() && reply.isPresent())
        answered = Optional.of(new Keyed(operation, key.get(), reply.get()));
      end(record(History.BY_CONTENT, reply) && operation instanceof Operation.Put);
    }
  }

  private void compareWithFirst(ClientReply reply) {
    ClientReply first = answered.orElseThrow().reply();
    boolean isRefused = reply.nothingApplied() && !(reply instanceof ClientReply.Conflict);
    log.check(
        isRefused || (isReplay(reply) && result(reply).equals(result(first))),
        "thesis §6.3: told %s, and first %s",
        reply,
        first);
  }

  private static boolean isReplay(ClientReply reply) {
    return (reply instanceof ClientReply.Absent absent && absent.repeated())
        || (reply instanceof ClientReply.Undone undone && undone.repeated())
        || (reply instanceof ClientReply.Counted counted && counted.firstLeader().isPresent())
        || (reply instanceof ClientReply.Ran ran && ran.firstLeader().isPresent())
        || (reply instanceof ClientReply.Written written && written.firstLeader().isPresent());
  }

  /** Returns the fields that a repetition must have as the first answer had them. */
  private static List<?> result(ClientReply reply) {
    return switch (reply) {
      case ClientReply.Undone it -> List.of(it.why(), it.version());
      case ClientReply.Counted it -> List.of(it.value(), it.version());
      case ClientReply.Ran it -> List.of(it.succeeded(), it.results(), it.version());
      case ClientReply.Written it -> List.of(it.version(), it.count(), it.copies());
      case ClientReply.Found _,
          ClientReply.Page _,
          ClientReply.Absent _,
          ClientReply.Merged _,
          ClientReply.MergedPage _,
          ClientReply.Inspected _,
          ClientReply.EngineAnswer _,
          ClientReply.EntityAnswer _,
          ClientReply.NotLeader _,
          ClientReply.Unavailable _,
          ClientReply.DiskFull _,
          ClientReply.Unknown _,
          ClientReply.Refused _,
          ClientReply.Overloaded _,
          ClientReply.Conflict _,
          ClientReply.SessionLost _,
          ClientReply.SeenLost _,
          NodeStatus _ ->
          List.of(reply.getClass());
    };
  }
}
