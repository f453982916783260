package shop;

import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** Keeps the items of one cart. Nothing in it knows of Folkmoot. */
public final class Cart extends EventSourcedBehavior<Cart.Add, Cart.Added, Cart.Items> {
  static final EntityTypeKey<Add> TYPE = EntityTypeKey.create(Add.class, "Cart");

  /** Marks what Jackson serializes. */
  public interface Json {}

  public record Add(String item, ActorRef<Done> replyTo) implements Json {}

  public record Added(String item) implements Json {}

  public record Items(List<String> names) implements Json {}

  Cart(String id) {
    super(PersistenceId.of(TYPE.name(), id));
  }

  @Override
  public Items emptyState() {
    return new Items(List.of());
  }

  @Override
  public CommandHandler<Add, Added, Items> commandHandler() {
    return (items, add) ->
        Effect().persist(new Added(add.item())).thenRun(() -> add.replyTo().tell(Done.done()));
  }

  @Override
  public EventHandler<Items, Added> eventHandler() {
    return (items, added) -> {
      List<String> names = new ArrayList<>(items.names());
      names.add(added.item());
      return new Items(names);
    };
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(20, 1);
  }
}
