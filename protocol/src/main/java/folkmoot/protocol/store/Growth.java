package folkmoot.protocol.store;

import folkmoot.protocol.Internal;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.load.LoadStep;
import folkmoot.protocol.stream.TrimMarks;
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
    return switch (bare(command)) {
      case StoreCommand.Bundle bundle -> bundle.changes().stream().anyMatch(Growth::addsData);
      case StoreCommand.Holding holding ->
          holding.command() instanceof HoldCommand.Hold hold
              && addsData(new StoreCommand.Transact(hold.share()));
      case StoreCommand.Loading loading -> loading.step().kind() != LoadStep.Kind.ABORT;
      case StoreCommand.Transact transact ->
          Stream.concat(
                  transact.transaction().then().stream(),
                  transact.transaction().otherwise().stream())
              .anyMatch(Growth::addsData);
      case StoreCommand.Delete _, StoreCommand.Checkpoint _ -> false;
      case StoreCommand.Change _ -> true;
      case StoreCommand.Once _,
          StoreCommand.OpenSession _,
          StoreCommand.EndBatch _,
          StoreCommand.KeepHistory _,
          StoreCommand.Configure _,
          StoreCommand.Split _,
          StoreCommand.FormCluster _ ->
          false;
    };
  }

  private static boolean addsData(Step step) {
    return !(step instanceof Step.Delete
        || step instanceof Step.Get
        || step instanceof Step.Extend);
  }

  /**
   * Tells whether a nearly full disk refuses the command. A trim frees more than its marks take.
   */
  @Internal
  public static boolean needsRoom(StoreCommand command) {
    return addsData(command)
        && !(bare(command) instanceof StoreCommand.Transact transact
            && TrimMarks.isTrim(transact.transaction()));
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
