package folkmoot.protocol.pbft;

import folkmoot.protocol.pbft.PbftMessage.Request;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import folkmoot.protocol.watch.HistoryBounds;
import java.util.Arrays;
import java.util.List;

/**
 * Defines the one request that ends the watch history of a group. PBFT has no watches, so the
 * history only makes the state larger. Members compare the hash of their states, and must therefore
 * drop it at the same place in the order of the batches.
 *
 * <p>Any node may send this request any number of times: it changes no key, and no request can make
 * the history larger again.
 *
 * <p>A node sends it with its first write to the group.
 */
public final class EndOfHistory {
  /** A store always keeps the last page of its history. Every release applies these bounds. */
  private static final byte[] COMMAND =
      StoreCommandCodec.encode(new StoreCommand.KeepHistory(new HistoryBounds(1, 1)));

  private EndOfHistory() {}

  public static List<ClientOperation> operations() {
    return List.of(new ClientOperation.Write(COMMAND.clone()));
  }

  public static boolean is(Request request) {
    return request.operations().size() == 1
        && request.operations().get(0) instanceof ClientOperation.Write write
        && Arrays.equals(write.command(), COMMAND);
  }
}
