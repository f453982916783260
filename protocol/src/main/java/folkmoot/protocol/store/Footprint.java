package folkmoot.protocol.store;

import folkmoot.protocol.hold.CutRule;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldRule;
import java.util.Collection;
import java.util.List;

/** Tells which holds and freezes stop a change. The state machine and its leader both ask it. */
public final class Footprint {
  private Footprint() {}

  /** Returns the keys that must be free. A bundle has none, since each of its writes is checked. */
  public static Collection<String> keys(StoreCommand.Change change, HoldRule rule) {
    if (change instanceof StoreCommand.Single single) return List.of(single.key());
    if (change instanceof StoreCommand.When when) return List.of(when.change().key());
    if (change instanceof StoreCommand.Increment add) return List.of(add.key());
    if (change instanceof StoreCommand.PutAll all) return all.updates().keySet();
    if (change instanceof StoreCommand.Load load) return load.keys().updates().keySet();
    if (change instanceof StoreCommand.Transact transact) return transact.transaction().keys();
    return change instanceof StoreCommand.Holding holding
            && holding.command() instanceof HoldCommand.Hold hold
        ? rule.keys(hold.share())
        : List.of();
  }

  /** Returns true of what changes nothing that a backup has, and of what ends a freeze. */
  public static boolean passesFreeze(StoreCommand.Change change, CutRule rule) {
    if (change instanceof StoreCommand.Bundle) return !rule.stopsBundles();
    if (change instanceof StoreCommand.Transact && !rule.stopsDeletes())
      return !Growth.addsData(change);
    return change instanceof StoreCommand.Holding holding
        ? rule.passesFreeze(holding.command())
        : change instanceof StoreCommand.Checkpoint
            || change instanceof StoreCommand.Rebase
            || change instanceof StoreCommand.SkipPositions;
  }
}
