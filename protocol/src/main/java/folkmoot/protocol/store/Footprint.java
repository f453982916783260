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
    return switch (change) {
      case StoreCommand.Single single -> List.of(single.key());
      case StoreCommand.When when -> List.of(when.change().key());
      case StoreCommand.Increment add -> List.of(add.key());
      case StoreCommand.PutAll all -> all.updates().keySet();
      case StoreCommand.Load load -> load.keys().updates().keySet();
      case StoreCommand.Transact transact -> transact.transaction().keys();
      case StoreCommand.Holding holding when holding.command() instanceof HoldCommand.Hold hold ->
          rule.keys(hold.share());
      case StoreCommand.Bundle _,
          StoreCommand.Checkpoint _,
          StoreCommand.Holding _,
          StoreCommand.Loading _,
          StoreCommand.SkipPositions _,
          StoreCommand.Rebase _,
          StoreCommand.After _ ->
          List.of();
    };
  }

  /** Returns true of what changes nothing that a backup has, and of what ends a freeze. */
  public static boolean passesFreeze(StoreCommand.Change change, CutRule rule) {
    return switch (change) {
      case StoreCommand.Bundle _ -> !rule.stopsBundles();
      case StoreCommand.Transact _ when !rule.stopsDeletes() -> !Growth.addsData(change);
      case StoreCommand.Holding holding -> rule.passesFreeze(holding.command());
      case StoreCommand.Checkpoint _, StoreCommand.Rebase _, StoreCommand.SkipPositions _ -> true;
      case StoreCommand.Single _,
          StoreCommand.PutAll _,
          StoreCommand.Load _,
          StoreCommand.When _,
          StoreCommand.Increment _,
          StoreCommand.Loading _,
          StoreCommand.After _,
          StoreCommand.Transact _ ->
          false;
    };
  }
}
