package folkmoot.pekko;

import com.typesafe.config.Config;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;

/** Gives Pekko the store of durable states for both languages. Only Pekko creates it. */
public final class StateStore implements DurableStateStoreProvider {
  private final FolkmootStateStore<Object> forJava;
  private final ScalaStateStore<Object> forScala;

  public StateStore(ExtendedActorSystem system, Config config, String id) {
    forJava = new FolkmootStateStore<>(system, PluginSettings.announced(system, config, id));
    forScala = new ScalaStateStore<>(forJava, Persistence.get(system));
  }

  @Override
  public FolkmootStateStore<Object> javadslDurableStateStore() {
    return forJava;
  }

  @Override
  public ScalaStateStore<Object> scaladslDurableStateStore() {
    return forScala;
  }
}
