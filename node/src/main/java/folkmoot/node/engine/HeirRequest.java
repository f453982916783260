package folkmoot.node.engine;

import folkmoot.protocol.Internal;
import folkmoot.protocol.raft.KeptHistory;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Asks for work on the copies that a node has kept of partitions that were split. An <em>heir</em>
 * is a replica that descends from them, and has not had a state yet.
 */
@Internal
public sealed interface HeirRequest {
  String heir();

  /** Applies the log of the latest ancestor to its state, so that the journal can let it go. */
  record Replay(String heir) implements HeirRequest {}

  /** Asks what the ancestors have. The answer is empty if they are damaged. */
  record Inspect(String heir, Consumer<Optional<KeptHistory>> replyTo) implements HeirRequest {}

  /** Stages the states of closed heirs of one keyspace. {@code then} runs also if that fails. */
  record Divide(List<String> heirs, Runnable then) implements HeirRequest {
    @Override
    public String heir() {
      return heirs.getFirst();
    }
  }
}
