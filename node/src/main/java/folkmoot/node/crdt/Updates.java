package folkmoot.node.crdt;

import folkmoot.crdt.update.ReplicatedType;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import java.util.List;
import java.util.Optional;

/** What clients change. */
final class Updates {
  private final Buckets buckets;
  private final BucketWrites writes;
  private final Documents documents;
  private final ValueReader valueReader;
  private final TypeClaims begun = new TypeClaims();

  Updates(Buckets buckets, BucketWrites writes, Documents documents, ValueReader valueReader) {
    this.buckets = buckets;
    this.writes = writes;
    this.documents = documents;
    this.valueReader = valueReader;
  }

  /** Makes an update, or refuses it, and answers. */
  void make(Pending asked, Operation.Merge merge) {
    buckets.whenKnown(asked.group(), merge.key(), () -> makeKnown(asked, merge));
  }

  private void makeKnown(Pending asked, Operation.Merge merge) {
    ReplicatedType.refusal(conflictingType(asked.group(), merge), merge.type())
        .ifPresentOrElse(
            why -> asked.refuse(why),
            () -> {
              begun.begin(asked.group(), merge.key(), merge.type());
              if (merge.type().equals(ReplicatedType.TEXT.name())) edit(asked, merge);
              else update(asked, merge);
            });
  }

  /** Returns another type of the key, unless the key has the type of the update as well. */
  private Optional<String> conflictingType(String group, Operation.Merge merge) {
    List<String> others = buckets.otherTypes(group, merge.key(), merge.type());
    Optional<String> other =
        others.isEmpty() ? begun.type(group, merge.key()) : Optional.of(others.get(0));
    return other.filter(
        type ->
            !type.equals(merge.type())
                && !buckets.types(group, merge.key()).contains(merge.type()));
  }

  private void update(Pending asked, Operation.Merge merge) {
    writes.write(
        new BucketWrite(
            asked.group(),
            merge.key(),
            merge.type(),
            merge.update(),
            asked.copies(),
            asked.timeLeft(),
            told(asked, merge)));
  }

  private void edit(Pending asked, Operation.Merge merge) {
    documents.whenOpen(
        asked.group(),
        merge.key(),
        document ->
            documents.write(
                document,
                new Document.Edit(
                    merge.update(), asked.copies(), asked.timeLeft(), told(asked, merge))));
  }

  private BucketWrite.Then told(Pending asked, Operation.Merge merge) {
    return new BucketWrite.Then() {
      @Override
      public void done(UpdateResult updateResult) {
        begun.end(asked.group(), merge.key());
        if (updateResult instanceof UpdateResult.Refused refused) asked.refuse(refused.why());
        else made(asked, merge, (UpdateResult.Made) updateResult);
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
