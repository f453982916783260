package folkmoot.gateway.services;

import folkmoot.gateway.Answer;
import folkmoot.gateway.Gateway;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WatchRequest;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Lets an actor read, write and watch the keyspace {@code _services}, which this node must know.
 * Answers come on the thread of the gateway.
 */
public record ServiceClient(
    ActorRef<Gateway.Command> gateway, KeyspaceCache keyspaces, Consumer<WatchRequest> watches) {
  static final Duration TIMEOUT = Duration.ofSeconds(2);

  Keyspace.Group group() {
    return keyspaces.find(Keyspace.SERVICES).orElseThrow().groups().get(0);
  }

  /** Tells the reply of the engine; empty if there is none. A write may have been applied then. */
  public void submit(Operation operation, Consumer<Optional<ClientReply>> reply) {
    submit(group().id(), operation, TIMEOUT, reply);
  }

  /** The same for any group. */
  public void submit(
      String group, Operation operation, Duration timeout, Consumer<Optional<ClientReply>> reply) {
    gateway.tell(
        new Gateway.Submit(
            group,
            operation,
            false,
            true,
            timeout,
            Optional.empty(),
            SessionToken.EMPTY,
            "",
            answer ->
                reply.accept(
                    answer instanceof Answer.Replied replied
                        ? Optional.of(replied.reply())
                        : Optional.empty())));
  }

  public static Operation write(Transaction transaction) {
    return new Operation.Transact(transaction, new WriteConcern.Majority());
  }
}
