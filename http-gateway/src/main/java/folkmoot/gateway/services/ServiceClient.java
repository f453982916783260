package folkmoot.gateway.services;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WatchRequest;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Transaction;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Lets an actor read, write and watch the keyspace {@code _services}, which this node must know.
 * Answers come on the thread of the gateway.
 */
public record ServiceClient(StoreClient store, Consumer<WatchRequest> watches) {
  static final Duration TIMEOUT = Duration.ofSeconds(2);

  Keyspace.Group group() {
    return keyspaces().find(Keyspace.SERVICES).orElseThrow().groups().get(0);
  }

  /** Tells the reply of the engine; empty if there is none. A write may have been applied then. */
  public void submit(Operation operation, Consumer<Optional<ClientReply>> reply) {
    submit(group().id(), operation, TIMEOUT, reply);
  }

  /** The same for any group. */
  public void submit(
      String group, Operation operation, Duration timeout, Consumer<Optional<ClientReply>> reply) {
    store.submit(
        group, operation, RequestOptions.of(timeout), answer -> reply.accept(answer.clientReply()));
  }

  public KeyspaceCache keyspaces() {
    return store.keyspaces();
  }

  public static Operation write(Transaction transaction) {
    return new Operation.Transact(transaction, new WriteConcern.Majority());
  }
}
