package folkmoot.gateway.routes;

import folkmoot.gateway.Answer;
import folkmoot.gateway.Gateway;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Sends operations from the HTTP routes to the {@link Gateway} actor, and returns its answers as
 * futures.
 */
record GatewayClient(ActorRef<Gateway.Command> gateway, SessionTokens tokens, Regions regions) {
  /** Any key will do to see whether an entry is there. */
  private static final Operation.Query BARRIER = new Operation.Read("-", ReadLevel.SESSION, 0);

  /**
   * Asks the group that has it.
   *
   * @param region where it is rather to be read
   */
  CompletionStage<Answer> read(
      RequestInfo request, Operation.Query read, Optional<String> region, Duration timeout)
      throws BadRequest {
    return readIn(request, GroupLookup.group(request.keyspace(), read), read, region, timeout);
  }

  /** Asks one group. */
  CompletionStage<Answer> readIn(
      RequestInfo request,
      String group,
      Operation.Query read,
      Optional<String> region,
      Duration timeout)
      throws BadRequest {
    boolean mayForward = request.mayForward();
    SessionToken seen = tokens.of(request);
    Optional<String> first = regions.first(group, region, request.requestId());
    return ask(answer ->
            new Gateway.Submit(
                group,
                read,
                false,
                mayForward,
                timeout,
                Optional.empty(),
                seen,
                request.requestId(),
                first,
                answer::complete))
        .thenApply(answer -> told(answer, seen, group));
  }

  /** Asks the engine of this node, which finds its peers itself. */
  CompletionStage<Answer> toEngine(RequestInfo request, Operation operation, Duration timeout)
      throws BadRequest {
    boolean mayForward = request.mayForward();
    String group = GroupLookup.group(request.keyspace(), operation);
    SessionToken seen = tokens.of(request);
    return ask(
        answer ->
            new Gateway.Submit(
                group,
                operation,
                false,
                mayForward,
                timeout,
                Optional.empty(),
                seen,
                request.requestId(),
                answer::complete));
  }

  /** What this very node has. */
  CompletionStage<Answer> readAt(String group, String nodeId, Operation read, Duration timeout) {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    gateway.tell(new Gateway.SubmitAt(group, nodeId, read, timeout, answer::complete));
    return answer;
  }

  CompletionStage<Answer> write(
      RequestInfo request, Operation.Write write, Parameters asked, Optional<IdempotencyKey> key)
      throws BadRequest {
    boolean mayForward = request.mayForward();
    String group = GroupLookup.group(request.keyspace(), write);
    SessionToken seen = tokens.of(request);
    Function<SessionToken, CompletionStage<Answer>> settled =
        known ->
            ask(answer ->
                    new Gateway.Submit(
                        group,
                        fitting(request, group, write),
                        asked.concern().isEmpty(),
                        mayForward,
                        asked.timeout(),
                        key,
                        known,
                        request.requestId(),
                        answer::complete))
                .thenApply(answer -> told(answer, known, group));
    return settle(request, seen, seen.without(group).provisional(), asked.timeout(), settled);
  }

  /** A number below a majority of the group says so: the gateway knows no groups' members. */
  private static Operation.Write fitting(RequestInfo request, String group, Operation.Write write) {
    int members =
        request
            .keyspace()
            .flatMap(keyspace -> keyspace.group(group))
            .map(each -> Math.max(each.members().size(), each.settled().size()))
            .orElse(0);
    return write.concern() instanceof WriteConcern.Copies some && some.count() <= members / 2
        ? write.awaiting(new WriteConcern.UpTo(some.count()))
        : write;
  }

  /**
   * Whoever reads a write depends on what its writer had seen in other groups: what may yet be lost
   * there is awaited before, or found to be lost.
   */
  private CompletionStage<Answer> settle(
      RequestInfo request,
      SessionToken seen,
      SortedSet<String> open,
      Duration timeout,
      Function<SessionToken, CompletionStage<Answer>> settled) {
    if (open.isEmpty()) return settled.apply(seen);
    SortedSet<String> left = new TreeSet<>(open);
    String group = left.first();
    left.remove(group);
    return barrier(request.requestId(), group, timeout, seen)
        .thenCompose(
            answer -> {
              ClientReply reply = answer instanceof Answer.Replied told ? told.reply() : null;
              boolean there =
                  reply instanceof ClientReply.Found || reply instanceof ClientReply.Absent;
              return there
                  ? settle(request, seen.instead(group, reply.seen()), left, timeout, settled)
                  : CompletableFuture.completedFuture(unsettled(answer));
            });
  }

  private CompletionStage<Answer> barrier(
      String requestId, String group, Duration timeout, SessionToken seen) {
    return ask(answer ->
            new Gateway.Submit(
                group,
                BARRIER,
                false,
                true,
                timeout,
                Optional.empty(),
                seen,
                requestId,
                answer::complete))
        .thenApply(answer -> told(answer, seen, group));
  }

  /** The write was not sent at all, however long the other group is silent. */
  private static Answer unsettled(Answer answer) {
    return answer instanceof Answer.Timeout ? new Answer.SessionUnconfirmed() : answer;
  }

  private Answer told(Answer answer, SessionToken seen, String group) {
    if (!(answer instanceof Answer.Replied replied)) return answer;
    return tokens.cover(group)
        ? replied.toOneWhoHasSeen(seen, group)
        : new Answer.Replied(replied.reply(), seen);
  }

  /** A group as a replica of it sees itself: the one of this node, if it may not be another's. */
  CompletionStage<Answer> describe(
      RequestInfo request, String group, boolean mayForward, int keys, Duration timeout) {
    return ask(
        answer ->
            new Gateway.Submit(
                group,
                new Operation.Describe(keys),
                false,
                mayForward,
                timeout,
                Optional.empty(),
                SessionToken.EMPTY,
                request.requestId(),
                answer::complete));
  }

  /**
   * Asks a group for a report of its engine.
   *
   * @param verb one that {@code EngineType} names
   */
  CompletionStage<Answer> report(RequestInfo request, String group, String verb, Duration timeout) {
    return ask(
        answer ->
            new Gateway.Submit(
                group,
                new Operation.EngineCall(verb, "", new TreeMap<>(), new byte[0], false),
                false,
                true,
                timeout,
                Optional.empty(),
                SessionToken.EMPTY,
                request.requestId(),
                answer::complete));
  }

  private CompletionStage<Answer> ask(
      Function<CompletableFuture<Answer>, Gateway.Submit> question) {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    gateway.tell(question.apply(answer));
    return answer;
  }
}
