package folkmoot.node.statemachine;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.OutcomeReplies;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.token.Point;

/**
 * Makes the answer to a client's write from the outcome of its command.
 *
 * @param requestId of the client's request
 * @param otherRequest the command was proposed for another request with the same idempotency key
 * @param copies that the write has awaited
 * @param at the entry of the command
 * @param served who answers
 */
public record WriteReplies(
    long requestId, boolean otherRequest, int copies, Point at, ClientReply.Served served) {
  public ClientReply reply(Outcome outcome) {
    return new OutcomeReplies(requestId, otherRequest, copies, at, served).reply(outcome);
  }
}
