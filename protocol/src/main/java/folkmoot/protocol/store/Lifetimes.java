package folkmoot.protocol.store;

import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.store.StoreCommand.Change;
import java.util.List;

/**
 * Makes all lifetimes that a command begins longer, while the time of its log may be behind; see
 * {@link folkmoot.protocol.membership.ClockRule}.
 */
public record Lifetimes(long longerMillis) {
  public StoreCommand of(StoreCommand command) {
    return switch (command) {
      case StoreCommand.Once once ->
          new StoreCommand.Once(once.turn(), once.keyed().map(this::of), change(once.change()));
      case Change change -> change(change);
      case StoreCommand.OpenSession _,
          StoreCommand.EndBatch _,
          StoreCommand.KeepHistory _,
          StoreCommand.Configure _,
          StoreCommand.Split _,
          StoreCommand.FormCluster _ ->
          command;
    };
  }

  /** The age grows, too, since the keys from before the doubt are not kept any longer. */
  private Keyed of(Keyed keyed) {
    Keeping keeping = keyed.keeping();
    return new Keyed(
        keyed.name(),
        keyed.request(),
        keyed.copies(),
        keyed.leader(),
        new Keeping(
            keeping.most(),
            keeping.millis() + longerMillis,
            keeping.answerBytes(),
            keeping.expiresGradually(),
            keeping.mostOfCallers()),
        keyed.ageMillis().map(age -> age + longerMillis),
        keyed.stamp(),
        keyed.isOfCaller());
  }

  private Change change(Change change) {
    return switch (change) {
      case StoreCommand.PutFor put ->
          new StoreCommand.PutFor(put.key(), put.value(), ttl(put.ttlMillis()));
      case StoreCommand.When when ->
          new StoreCommand.When(when.condition(), (StoreCommand.Single) change(when.change()));
      case StoreCommand.Bundle bundle ->
          new StoreCommand.Bundle(bundle.changes().stream().map(this::change).toList());
      case StoreCommand.After after -> new StoreCommand.After(after.seen(), change(after.change()));
      case StoreCommand.Transact transact -> new StoreCommand.Transact(of(transact.transaction()));
      case StoreCommand.Holding(HoldCommand.Hold hold) ->
          new StoreCommand.Holding(
              new HoldCommand.Hold(
                  hold.nonce(),
                  of(hold.share()),
                  hold.home(),
                  hold.coordinator(),
                  hold.patienceMillis(),
                  hold.waits()));
      case StoreCommand.Put _,
          StoreCommand.Delete _,
          StoreCommand.PutAll _,
          StoreCommand.Load _,
          StoreCommand.Increment _,
          StoreCommand.Checkpoint _,
          StoreCommand.Holding _,
          StoreCommand.Loading _,
          StoreCommand.SkipPositions _,
          StoreCommand.Rebase _ ->
          change;
    };
  }

  private Transaction of(Transaction transaction) {
    return new Transaction(
        transaction.compare(),
        of(transaction.then()),
        of(transaction.otherwise()),
        transaction.mostResultBytes(),
        transaction.window());
  }

  private List<Step> of(List<Step> steps) {
    return steps.stream().map(this::of).toList();
  }

  private Step of(Step step) {
    return switch (step) {
      case Step.PutFor put -> new Step.PutFor(put.key(), put.value(), ttl(put.ttlMillis()));
      case Step.Extend extend -> new Step.Extend(extend.key(), ttl(extend.ttlMillis()));
      case Step.Marker it ->
          new Step.Marker(it.key(), it.expected(), it.next(), it.ifAbsent(), ttl(it.ttlMillis()));
      case Step.Put _, Step.Delete _, Step.Get _, Step.Increment _, Step.Append _ -> step;
    };
  }

  private long ttl(long ttlMillis) {
    return Math.min(Transaction.MAX_TTL_MILLIS, ttlMillis + longerMillis);
  }
}
