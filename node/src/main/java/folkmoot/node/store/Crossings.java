package folkmoot.node.store;

import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.KeyKind;
import folkmoot.protocol.hold.CutRule;
import folkmoot.protocol.store.Growth;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.stream.StreamKeys;
import java.util.Optional;

/** Finds the commands that are one half of something whose other half is in another partition. */
final class Crossings {
  private Crossings() {}

  /** A user's transaction may look like that of a relay, which only costs the archive a cut. */
  static boolean isOne(StateStore.Change change, CutRule rule) {
    StoreCommand bare = Growth.bare(change.command().orElse(null));
    if (bare instanceof StoreCommand.Holding holding) return rule.crosses(holding.command());
    if (!(bare instanceof StoreCommand.Transact write) || write.transaction().then().isEmpty())
      return false;
    Step first = write.transaction().then().get(0);
    return first instanceof Step.Delete
        ? first.key().startsWith(StreamKeys.EVENTS + EntityKeys.OUTBOXES) && rule.relayCrosses(true)
        : KeyKind.of(first.key()).equals(Optional.of(KeyKind.WATERMARK))
            && rule.relayCrosses(false);
  }
}
