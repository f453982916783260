package folkmoot.gateway.client;

import folkmoot.gateway.Answer;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.LoadCall;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.load.LoadAnswer;
import folkmoot.protocol.load.LoadAnswer.Status;
import folkmoot.protocol.load.LoadRule;
import folkmoot.protocol.load.LoadStep;
import folkmoot.protocol.load.StagedContent;
import folkmoot.protocol.once.Digest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes the steps of a load beside the log of one partition. Each can be repeated. It needs no
 * threads of its own, so the simulator runs it, too.
 *
 * @param timeout gives the time for an operation that begins now
 */
public record LoadSteps(
    StoreClient store, Keyspace.Group group, LoadRule rule, Supplier<Duration> timeout) {
  private static final String ENDED = "This load has ended";

  /** A request of this age is answered only from a key that is remembered, and is never applied. */
  private static final Duration BEYOND_ALL_KEYS = Duration.ofDays(3650);

  /** Tells how a step has ended. */
  public sealed interface Result {}

  /**
   * The step is done.
   *
   * @param number the load after an opening, and after a page how many pages each copy has
   */
  public record Done(long number) implements Result {}

  /** The copies have checked further files, and need the same call again. */
  public record Checking() implements Result {}

  /** A copy is busy or silent. */
  public record Later(String reason) implements Result {}

  /** A repetition would not help. */
  public record Refused(String reason) implements Result {}

  /** The log has not confirmed an entry. */
  public record Failed(Answer answer) implements Result {}

  /** Names one step, for a caller that works with callbacks. */
  public interface Choice {
    CompletableFuture<Result> begin(LoadSteps load);
  }

  /** Takes a step. The callback runs on the thread that brings its last answer. */
  public void take(Choice step, Consumer<Result> then) {
    var _ = step.begin(this).thenAccept(then);
  }

  private record Told(String node, Optional<LoadAnswer> answer) {
    boolean is(Status status) {
      return answer.filter(given -> given.status() == status).isPresent();
    }
  }

  public CompletableFuture<Result> open(long name) {
    return submit(
        LoadStep.open(name), Optional.empty(), "The partition has keys or open transactions");
  }

  /** Sends a page to the copies at these nodes. */
  public CompletableFuture<Result> stage(LoadCall.Page page, Collection<String> nodes) {
    return ask(page, nodes)
        .thenApply(all ->
            all.stream().allMatch(told -> told.is(Status.DONE))
                ? new Done(answers(all).mapToLong(LoadAnswer::pages).min().orElse(0))
                : obstacle(all));
  }

  /** Has all copies seal their records. Only after {@link Done} may they be {@link #adopt}ed. */
  public CompletableFuture<Result> seal(StagedContent content) {
    return ask(new LoadCall.Seal(content), group.nodes())
        .thenApply(all -> areEnoughSealed(all) ? new Done(0) : obstacle(all));
  }

  /** Seals and adopts. A repetition gets the first answer, while its key is remembered. */
  public CompletableFuture<Result> finish(StagedContent content) {
    return ask(new LoadCall.Seal(content), group.nodes())
        .thenCompose(all -> {
          if (areEnoughSealed(all)) return adopt(content);
          return rule.mayBeAdopted(all.stream().anyMatch(told -> told.is(Status.ENDED)))
              ? recall(content)
              : CompletableFuture.completedFuture(obstacle(all));
        });
  }

  /** Asks for a stored answer. The step is an abort, since any adoption would cut the logs. */
  private CompletableFuture<Result> recall(StagedContent content) {
    IdempotencyKey late = keyOf(content).aged(Optional.of(BEYOND_ALL_KEYS.toMillis()));
    return submit(LoadStep.abort(content.load()), Optional.of(late), ENDED);
  }

  /** The first byte is no UTF-8, so no key of a client has this name. */
  private static IdempotencyKey keyOf(StagedContent content) {
    ByteBuffer name = ByteBuffer.allocate(1 + 3 * Long.BYTES).put((byte) 0xff);
    name.putLong(content.load()).putLong(content.records()).putLong(content.hash());
    Digest digest = Digest.of(name.array());
    return new IdempotencyKey(digest, digest);
  }

  private boolean areEnoughSealed(List<Told> all) {
    return rule.mayAdopt(
        answers(all).flatMap(answer -> answer.voters().stream()).collect(Collectors.toSet()),
        answers(all)
            .filter(answer -> answer.status() == Status.DONE)
            .map(LoadAnswer::copy)
            .collect(Collectors.toSet()));
  }

  public CompletableFuture<Result> adopt(StagedContent sealed) {
    return submit(LoadStep.adopt(sealed), Optional.of(keyOf(sealed)), ENDED);
  }

  /** Ends a load. Once this is done, it has either been adopted, or never will be. */
  public CompletableFuture<Result> abort(long load) {
    return submit(LoadStep.abort(load), Optional.empty(), "");
  }

  private CompletableFuture<Result> submit(
      LoadStep step, Optional<IdempotencyKey> key, String refusal) {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    Operation write = new Operation.Loading(step, new WriteConcern.Majority());
    store.submit(
        group.id(), write, RequestOptions.of(timeout.get()).withKey(key), answer::complete);
    return answer.thenApply(told -> {
      ClientReply reply = told.clientReply().orElse(null);
      if (reply instanceof ClientReply.Written written) return new Done(written.version());
      return reply instanceof ClientReply.Conflict ? new Refused(refusal) : new Failed(told);
    });
  }

  private CompletableFuture<List<Told>> ask(LoadCall call, Collection<String> nodes) {
    List<CompletableFuture<Told>> asked = nodes.stream().map(node -> ask(call, node)).toList();
    return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> asked.stream().map(CompletableFuture::join).toList());
  }

  /** The gateway asks its own copy in place of one that cannot serve, which does not count. */
  private CompletableFuture<Told> ask(LoadCall call, String node) {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    store.submitAt(group.id(), node, call.toCall(), timeout.get(), answer::complete);
    return answer.thenApply(told ->
        new Told(
            node,
            told.clientReply().orElse(null) instanceof ClientReply.EngineAnswer reply
                    && reply.served().nodeId().equals(node)
                ? Optional.of(LoadAnswer.decode(reply.json()))
                : Optional.empty()));
  }

  private static Stream<LoadAnswer> answers(List<Told> all) {
    return all.stream().flatMap(told -> told.answer().stream());
  }

  /** Returns the worst that a copy has said. */
  private static Result obstacle(List<Told> all) {
    Result worst = new Refused("The voters of the partition are changing");
    for (Told told : all) {
      if (told.answer().isEmpty())
        worst = new Later("The copy at " + told.node() + " does not answer");
      else if (told.is(Status.BUSY)) worst = new Later(Status.BUSY.at(told.node()));
      else if (told.is(Status.CHECKING)) worst = worst instanceof Later ? worst : new Checking();
      else if (!told.is(Status.DONE))
        return new Refused(told.answer().get().status().at(told.node()));
    }
    return worst;
  }
}
