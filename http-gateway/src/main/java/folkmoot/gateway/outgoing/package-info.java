/**
 * Calls the participants of sagas. No other package of a node has an HTTP client.
 *
 * <table>
 *   <caption>Messages of {@code ParticipantCaller}</caption>
 *   <tr><th>message<th>from<th>meaning
 *   <tr><td>{@code Call}<td>{@code ParticipantClient}<td>make one attempt
 *   <tr><td>{@code Ended}<td>{@code HttpCalls}<td>an attempt has its result
 *   <tr><td>{@code Expire}<td>its timer<td>the oldest call has queued long enough
 * </table>
 */
package folkmoot.gateway.outgoing;
