package folkmoot.node.crdt;

import folkmoot.crdt.update.ReplicatedType;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.merge.Update;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What clients change. */
final class Updates {
  private final Buckets buckets;
  private final BucketWrites writes;
  private final Documents documents;
  private final ValueReader valueReader;
  private final Deletions deletions;
  private final TypeClaims begun = new TypeClaims();

  Updates(
      Buckets buckets,
      BucketWrites writes,
      Documents documents,
      ValueReader valueReader,
      Deletions deletions) {
    this.deletions = deletions;
    this.buckets = buckets;
    this.writes = writes;
    this.documents = documents;
    this.valueReader = valueReader;
  }

  /** Makes an update, or refuses it, and answers. */
  void make(Pending asked, Operation.Merge merge) {
    if (asked.copies().isLocal() && !buckets.hasDeletions(asked.group())) {
      buckets.whenKnown(asked.group(), merge.key(), () -> makeKnown(asked, merge, Runnable::run));
    } else if (buckets.hasDeletions(asked.group()) || merge.update() instanceof Update.Remove) {
      // A removal affects only the additions that this node has seen.
      deletions.learn(
          asked,
          merge.key(),
          trouble ->
              trouble.ifPresentOrElse(
                  asked::unavailable, () -> makeKnown(asked, merge, Runnable::run)));
    } else {
      Consumer<Runnable> confirmation = deletions.guard(asked, merge.key());
      buckets.whenKnown(asked.group(), merge.key(), () -> makeKnown(asked, merge, confirmation));
    }
  }

  /**
   * @param confirmation runs the answer to an update that was made, or gives another
   */
  private void makeKnown(Pending asked, Operation.Merge merge, Consumer<Runnable> confirmation) {
    ReplicatedType.refusal(conflictingType(asked.group(), merge), merge.type())
        .ifPresentOrElse(
            why -> asked.refuse(why),
            () -> {
              begun.begin(asked.group(), merge.key(), merge.type());
              if (merge.type().equals(ReplicatedType.TEXT.name()))
                edit(asked, merge, told(asked, merge, confirmation));
              else update(asked, merge, told(asked, merge, confirmation));
            });
  }

  /** Returns another type of the key, unless the key has the type of the update as well. */
  private Optional<String> conflictingType(String group, Operation.Merge merge) {
    List<String> others = buckets.otherTypes(group, merge.key(), merge.type());
    Optional<String> other =
        others.isEmpty() ? begun.type(group, merge.key()) : Optional.of(others.get(0));
    return other.filter(type ->
        !type.equals(merge.type()) && !buckets.types(group, merge.key()).contains(merge.type()));
  }

  private void update(Pending asked, Operation.Merge merge, BucketWrite.Then then) {
    writes.write(
        new BucketWrite(
            asked.group(),
            merge.key(),
            merge.type(),
            new BucketWrite.Apply(merge.update()),
            asked.copies(),
            asked.timeLeft(),
            then));
  }

  private void edit(Pending asked, Operation.Merge merge, BucketWrite.Then then) {
    documents.whenOpen(
        asked.group(),
        merge.key(),
        document ->
            documents.write(
                document,
                new Document.Edit(merge.update(), asked.copies(), asked.timeLeft(), then)));
  }

  private BucketWrite.Then told(
      Pending asked, Operation.Merge merge, Consumer<Runnable> confirmation) {
    return new BucketWrite.Then() {
      @Override
      public void done(UpdateResult updateResult) {
        begun.end(asked.group(), merge.key());
        switch (updateResult) {
          case UpdateResult.Refused refused -> asked.refuse(refused.why());
          case UpdateResult.Made made -> confirmation.accept(() -> made(asked, merge, made));
          case UpdateResult.Cleared _ ->
              throw new IllegalArgumentException("an update cannot clear a key: " + updateResult);
        }
      }

      @Override
      public void unknown(UpdateResult updateResult, String why) {
        begun.end(asked.group(), merge.key());
        asked.unknown(why);
      }

      @Override
      public void undone(String why) {
        begun.end(asked.group(), merge.key());
        asked.unavailable(why);
      }
    };
  }

  private void made(Pending asked, Operation.Merge merge, UpdateResult.Made made) {
    List<String> others = buckets.otherTypes(asked.group(), merge.key(), merge.type());
    valueReader.some(
        asked.group(),
        merge.key(),
        others,
        all ->
            asked.answer(
                new ClientReply.Merged(
                    asked.id(),
                    merge.type(),
                    made.value(),
                    all,
                    true,
                    asked.copies().nodes(),
                    asked.served())));
  }
}
