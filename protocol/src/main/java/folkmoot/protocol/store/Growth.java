package folkmoot.protocol.store;

import folkmoot.protocol.Internal;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.load.LoadStep;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells the commands that add data from those that a nearly full disk must still take. */
public final class Growth {
  private Growth() {}

  /**
   * Returns true if the command may store a value. Deletes do not, nor does the bookkeeping of a
   * group, which has limits of its own. The values of a share count when it is held.
   */
  public static boolean addsData(StoreCommand command) {
    StoreCommand bare = bare(command);
    if (bare instanceof StoreCommand.Bundle bundle)
      return bundle.changes().stream().anyMatch(Growth::addsData);
    if (bare instanceof StoreCommand.Holding holding)
      return holding.command() instanceof HoldCommand.Hold hold
          && addsData(new StoreCommand.Transact(hold.share()));
    if (bare instanceof StoreCommand.Loading loading)
      return loading.step().kind() != LoadStep.Kind.ABORT;
    if (bare instanceof StoreCommand.Transact transact)
      return Stream.concat(
              transact.transaction().then().stream(), transact.transaction().otherwise().stream())
          .anyMatch(Growth::addsData);
    return bare instanceof StoreCommand.Change
        && !(bare instanceof StoreCommand.Delete || bare instanceof StoreCommand.Checkpoint);
  }

  private static boolean addsData(Step step) {
    return !(step instanceof Step.Delete
        || step instanceof Step.Get
        || step instanceof Step.Extend);
  }

  /** Tells whether the command adopts records that are not in the log. */
  @Internal
  public static boolean isAdoption(StoreCommand command) {
    return bare(command) instanceof StoreCommand.Loading loading
        && loading.step().kind() == LoadStep.Kind.ADOPT;
  }

  /** Returns the put that the command makes, if that is all it does. */
  public static Optional<StoreCommand.Put> put(StoreCommand command) {
    return bare(command) instanceof StoreCommand.Put put ? Optional.of(put) : Optional.empty();
  }

  /** Returns what a command does, without its marks and conditions. */
  public static StoreCommand bare(StoreCommand command) {
    if (command instanceof StoreCommand.Once once) return bare(once.change());
    if (command instanceof StoreCommand.After after) return bare(after.change());
    return command instanceof StoreCommand.When when ? when.change() : command;
  }
}
