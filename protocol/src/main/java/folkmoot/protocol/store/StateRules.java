package folkmoot.protocol.store;

import folkmoot.protocol.Internal;
import folkmoot.protocol.data.DataRules;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.load.LoadRule;
import folkmoot.protocol.once.OnceRules;
import folkmoot.protocol.split.SplitRules;
import folkmoot.protocol.watch.WatchRules;

/** The rules by which a state machine applies commands. */
public record StateRules(
    OnceRules once,
    DataRules data,
    WatchRules watch,
    @Internal HoldRules holds,
    @Internal SplitRules splits,
    @Internal LoadRule loads) {
  @Internal
  public StateRules {}

  public StateRules(OnceRules once, DataRules data, WatchRules watch) {
    this(once, data, watch, HoldRules.STANDARD, SplitRules.STANDARD, LoadRule.STANDARD);
  }

  public static StateRules paper() {
    return new StateRules(OnceRules.paper(), DataRules.strict(), WatchRules.strict());
  }
}
