package folkmoot.gateway.client;

import folkmoot.gateway.Answer;
import folkmoot.gateway.RoundTrips;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.split.SplitRules;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Does the work that spans partitions. The package {@code hold} implements it on top of {@link
 * StoreClient}, which therefore knows only this interface.
 */
public interface Coordination {
  /**
   * Runs a transaction across partitions. Any thread may call it.
   *
   * @param partitionOfMarker present if it is the step of a saga
   */
  void transact(
      StoreClient store,
      Keyspace keyspace,
      Operation.Transact asked,
      OptionalInt partitionOfMarker,
      RequestOptions options,
      Consumer<Answer> answer);

  HoldRules rules();

  SplitRules splits();

  RoundTrips roundTrips();

  long nanos();

  /** Only the thread of the gateway may call it. */
  long nextNonce();
}
