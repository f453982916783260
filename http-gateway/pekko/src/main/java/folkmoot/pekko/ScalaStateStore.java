package folkmoot.pekko;

import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.scaladsl.DurableStateStorePagedPersistenceIdsQuery;
import org.apache.pekko.persistence.query.scaladsl.DurableStateStoreQuery;
import org.apache.pekko.persistence.query.typed.scaladsl.DurableStateStoreBySliceQuery;
import org.apache.pekko.persistence.state.scaladsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.scaladsl.GetObjectResult;
import org.apache.pekko.stream.scaladsl.Source;
import scala.Option;
import scala.collection.immutable.Range;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.jdk.javaapi.OptionConverters;

/**
 * Offers {@link FolkmootStateStore} with the types of Scala.
 *
 * @param <A> the class of the states
 */
public final class ScalaStateStore<A>
    implements DurableStateUpdateStore<A>,
        DurableStateStoreQuery<A>,
        DurableStateStoreBySliceQuery<A>,
        DurableStateStorePagedPersistenceIdsQuery<A> {
  private final FolkmootStateStore<A> store;
  private final Persistence persistence;

  ScalaStateStore(FolkmootStateStore<A> store, Persistence persistence) {
    this.store = store;
    this.persistence = persistence;
  }

  @Override
  public Future<GetObjectResult<A>> getObject(String id) {
    return Stages.toScala(store.getObject(id).thenApply(found -> found.toScala()));
  }

  @Override
  public Future<Done> upsertObject(String id, long revision, A value, String tag) {
    return Stages.toScala(store.upsertObject(id, revision, value, tag));
  }

  @Override
  public Future<Done> deleteObject(String id, long revision) {
    return Stages.toScala(store.deleteObject(id, revision));
  }

  @Override
  @SuppressWarnings("deprecation")
  public Future<Done> deleteObject(String id) {
    return Stages.toScala(store.deleteObject(id));
  }

  @Override
  public Source<String, NotUsed> currentPersistenceIds(Option<String> afterId, long limit) {
    return store.currentPersistenceIds(OptionConverters.toJava(afterId), limit).asScala();
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> changes(String tag, Offset offset) {
    return store.changes(tag, offset).asScala();
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> currentChanges(String tag, Offset offset) {
    return store.currentChanges(tag, offset).asScala();
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> changesBySlices(
      String entityType, int minSlice, int maxSlice, Offset offset) {
    return store.changesBySlices(entityType, minSlice, maxSlice, offset).asScala();
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> currentChangesBySlices(
      String entityType, int minSlice, int maxSlice, Offset offset) {
    return store.currentChangesBySlices(entityType, minSlice, maxSlice, offset).asScala();
  }

  @Override
  public int sliceForPersistenceId(String id) {
    return persistence.sliceForPersistenceId(id);
  }

  @Override
  public Seq<Range> sliceRanges(int count) {
    return persistence.sliceRanges(count);
  }
}
