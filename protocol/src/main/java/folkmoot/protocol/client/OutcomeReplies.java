package folkmoot.protocol.client;

import folkmoot.protocol.client.ClientReply.Undone.Why;
import folkmoot.protocol.data.Told;
import folkmoot.protocol.hold.HoldReplies;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.token.Point;
import java.util.Optional;

/**
 * Makes the answer to a client's write from the outcome of its command.
 *
 * @param requestId of the client's request
 * @param otherRequest the command was proposed for another request with the same idempotency key
 * @param copies that the write has awaited
 * @param at the entry of the command
 * @param served who answers
 */
public record OutcomeReplies(
    long requestId, boolean otherRequest, int copies, Point at, ClientReply.Served served) {

  public ClientReply reply(Outcome outcome) {
    Optional<Outcome.First> first = first(outcome);
    Optional<String> firstLeader = first.map(Outcome.First::leader);
    int copiesTold = first.map(Outcome.First::copies).orElse(copies);
    return switch (outcome.kind()) {
      case DONE ->
          new ClientReply.Written(
              requestId, outcome.version(), copiesTold, outcome.count(), at, served, firstLeader);
      case COUNTED ->
          new ClientReply.Counted(
              requestId,
              told(outcome).number(),
              outcome.version(),
              copiesTold,
              at,
              served,
              firstLeader);
      case SUCCEEDED, OTHERWISE, HOLD_REPLY ->
          new ClientReply.Ran(
              requestId,
              outcome.kind() != Outcome.Kind.OTHERWISE,
              told(outcome).steps(),
              outcome.version(),
              copiesTold,
              at,
              served,
              firstLeader);
      case ABSENT ->
          new ClientReply.Absent(
              requestId,
              new ClientReply.Given(ReadLevel.STRONG, at, Optional.of(0L)),
              served,
              first.isPresent());
      case NOT_MATCHED -> undone(Why.NOT_MATCHED, told(outcome).number(), first);
      case NOT_AN_INTEGER -> undone(Why.NOT_AN_INTEGER, 0, first);
      case OUT_OF_RANGE -> undone(Why.OUT_OF_RANGE, 0, first);
      case NOT_COMPARABLE -> undone(Why.NOT_COMPARABLE, 0, first);
      case RESULTS_TOO_LARGE -> undone(Why.RESULTS_TOO_LARGE, 0, first);
      case KEY_REUSED ->
          new ClientReply.Conflict(
              requestId,
              "idempotency_key_reused",
              "This Idempotency-Key was used for another request",
              served);
      case KEY_FORGOTTEN ->
          new ClientReply.Conflict(
              requestId,
              Keyed.FORGOTTEN,
              "The Idempotency-Key of the first attempt may have been forgotten",
              served);
      case STAMP_TOO_OLD, STAMP_TOO_NEW ->
          otherRequest
              ? notAppliedForOther()
              : StampRefusals.of(
                  requestId,
                  outcome.kind() == Outcome.Kind.STAMP_TOO_NEW,
                  told(outcome).number(),
                  served);
      case HELD -> new ClientReply.Unavailable(requestId, HoldReplies.KEY_HELD_REASON, served);
      case SPLITTING -> new ClientReply.Unavailable(requestId, SplitStage.REFUSAL, served);
      case ABORTED ->
          new ClientReply.Conflict(
              requestId, HoldReplies.ABORTED, "The hold or the freeze has ended", served);
      case TOO_MANY_HOLDS -> new ClientReply.Overloaded(requestId, "open_transactions", 1000);
      case TOO_MANY_KEYS -> new ClientReply.Overloaded(requestId, Keyed.TOO_MANY, 1000);
      case NO_SESSION, FORGOTTEN ->
          otherRequest ? notAppliedForOther() : new ClientReply.SessionLost(requestId, served);
    };
  }

  /** The session and the stamp belong to the other request; of this one nothing was appended. */
  private ClientReply notAppliedForOther() {
    return new ClientReply.Unavailable(
        requestId, "The first request with this Idempotency-Key was not applied", served);
  }

  /** Another request with the same key gets a repetition, even if the command was the first. */
  private Optional<Outcome.First> first(Outcome outcome) {
    return otherRequest && outcome.first().isEmpty()
        ? Optional.of(new Outcome.First(copies, served.nodeId()))
        : outcome.first();
  }

  private ClientReply undone(Why why, long version, Optional<Outcome.First> first) {
    return new ClientReply.Undone(requestId, why, version, at, served, first.isPresent());
  }

  private static Told told(Outcome outcome) {
    return outcome.told().orElseThrow();
  }
}
