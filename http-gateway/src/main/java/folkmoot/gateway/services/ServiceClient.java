package folkmoot.gateway.services;

import folkmoot.gateway.Answer;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WatchRequest;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Transaction;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Lets an actor read, write and watch the keyspace {@code _services}, which this node must know.
 * Answers come on the thread of the gateway.
 *
 * @param ofStreams a partition of a keyspace of streams, which it uses instead
 * @param leaderWait is the time that this node gives an election
 */
public record ServiceClient(
    StoreClient store,
    Consumer<WatchRequest> watches,
    Optional<Keyspace.Group> ofStreams,
    Duration leaderWait) {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  public ServiceClient(StoreClient store, Consumer<WatchRequest> watches) {
    this(store, watches, Optional.empty());
  }

  public ServiceClient(
      StoreClient store, Consumer<WatchRequest> watches, Optional<Keyspace.Group> ofStreams) {
    this(store, watches, ofStreams, TIMEOUT);
  }

  /** Returns the time for a step whose failure a subscriber notices. An election fits into it. */
  Duration patience() {
    return store.timeout(leaderWait.compareTo(TIMEOUT) > 0 ? leaderWait : TIMEOUT);
  }

  Keyspace.Group group() {
    return ofStreams
        .map(first -> keyspaces().group(first.id()).orElse(first))
        .orElseGet(() -> keyspaces().find(Keyspace.SERVICES).orElseThrow().groups().get(0));
  }

  /**
   * Tells whether a majority of its group answers this node. A refusal under load counts as yes.
   */
  public CompletionStage<Boolean> reachesMajority() {
    CompletableFuture<Boolean> reaches = new CompletableFuture<>();
    store.submit(
        group().id(),
        new Operation.Read("-", ReadLevel.STRONG, 0),
        RequestOptions.of(patience()),
        answer -> {
          ClientReply reply = answer.clientReply().orElse(null);
          reaches.complete(
              reply instanceof ClientReply.Absent
                  || reply instanceof ClientReply.Overloaded
                  || answer instanceof Answer.TooMany);
        });
    return reaches;
  }

  /** Tells whether its partition was dropped or split. */
  public boolean isGone() {
    return ofStreams.filter(first -> keyspaces().group(first.id()).isEmpty()).isPresent();
  }

  public boolean isDropped() {
    return isGone() && keyspaces().catalog().flatMap(now -> now.heirOf(group().id())).isEmpty();
  }

  /** Tells the reply of the engine; empty if there is none. A write may have been applied then. */
  public void submit(Operation operation, Consumer<Optional<ClientReply>> reply) {
    submit(group().id(), operation, store.timeout(TIMEOUT), reply);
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
