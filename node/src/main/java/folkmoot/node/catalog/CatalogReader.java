package folkmoot.node.catalog;

import folkmoot.gateway.Answer;
import folkmoot.gateway.Gateway;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.raft.Voter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Reads the catalog at {@code strong}. Each read is answered once, on the gateway's thread. */
record CatalogReader(StoreClient store) {
  private static final Operation READ = new Operation.Read(Catalog.KEY, ReadLevel.STRONG, 0);

  /** A version of the catalog as it is stored; version 0 is the one before the first write. */
  static final class Stored {
    private final byte[] value;
    private final long version;
    private final Catalog catalog;

    private Stored(byte[] value, long version, Catalog catalog) {
      this.value = value;
      this.version = version;
      this.catalog = catalog;
    }

    /** Returns what a read has found, or nothing if it has failed. */
    static Optional<Stored> of(Answer answer) {
      if (!hasSucceeded(answer)) return Optional.empty();
      return Optional.of(
          answer.clientReply().orElseThrow() instanceof ClientReply.Found found
              ? new Stored(found.value(), found.version(), CatalogCodec.decode(found.value()))
              : new Stored("{}".getBytes(StandardCharsets.UTF_8), 0, Catalog.EMPTY));
    }

    long version() {
      return version;
    }

    Catalog catalog() {
      return catalog;
    }

    /** Encodes the next catalog. It keeps the fields that only later releases know. */
    byte[] replacedBy(Catalog next) {
      return CatalogCodec.encode(next, value);
    }
  }

  /** Reads through the replica of this node. */
  void readHere(Duration timeout, Consumer<Answer> onAnswer) {
    store.submit(Keyspace.SYSTEM, READ, RequestOptions.of(timeout), onAnswer);
  }

  /**
   * Reads through the replica of this node, and after a time through the other voters, too. The
   * first catalog counts. Only the failure of the own read ends it, since a voter may be down.
   */
  void readAnywhere(
      KnownNodes nodes, Duration ownPatience, Duration timeout, Consumer<Answer> onAnswer) {
    AtomicBoolean isAnswered = new AtomicBoolean();
    Consumer<Answer> takeFirst =
        answer -> {
          if (isAnswered.compareAndSet(false, true)) onAnswer.accept(answer);
        };
    readHere(timeout, takeFirst);
    if (ownPatience.compareTo(timeout) >= 0) return;
    Runnable askOthers =
        () -> {
          if (!isAnswered.get()) readAtOthers(nodes, timeout.minus(ownPatience), takeFirst);
        };
    if (ownPatience.isZero()) askOthers.run();
    else store.gateway().tell(new Gateway.RunLater(ownPatience, askOthers));
  }

  private void readAtOthers(KnownNodes nodes, Duration timeout, Consumer<Answer> onCatalog) {
    Catalog known = store.keyspaces().catalog().orElse(Catalog.EMPTY);
    for (Voter voter : nodes.topology(known).system().members())
      if (!voter.nodeId().equals(store.self()))
        store.submitAt(
            Keyspace.SYSTEM,
            voter.nodeId(),
            READ,
            timeout,
            answer -> {
              if (hasSucceeded(answer)) onCatalog.accept(answer);
            });
  }

  private static boolean hasSucceeded(Answer answer) {
    ClientReply reply = answer.clientReply().orElse(null);
    return reply instanceof ClientReply.Found || reply instanceof ClientReply.Absent;
  }

  /**
   * Words the failure of an operation that has changed nothing.
   *
   * @param verb is {@code read} or {@code changed}
   */
  static CatalogReply unavailable(String verb, Answer answer) {
    String reason = "no leader answers";
    if (answer instanceof Answer.CannotServe no) reason = no.reason();
    else if (answer instanceof Answer.TooMany
        || answer.clientReply().orElse(null) instanceof ClientReply.Overloaded)
      reason = "too many requests are under way";
    return new CatalogReply.Unavailable("The catalog cannot be " + verb + ": " + reason);
  }
}
