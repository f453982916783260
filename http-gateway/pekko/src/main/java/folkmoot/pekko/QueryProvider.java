package folkmoot.pekko;

import com.typesafe.config.Config;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.ReadJournalProvider;

/** Gives Pekko the read journal for both languages. Only Pekko creates it. */
public final class QueryProvider implements ReadJournalProvider {
  private final FolkmootReadJournal forJava;
  private final ScalaReadJournal forScala;

  public QueryProvider(ExtendedActorSystem system, Config config, String id) {
    forJava = new FolkmootReadJournal(system, config, id);
    forScala = new ScalaReadJournal(forJava, Persistence.get(system));
  }

  @Override
  public FolkmootReadJournal javadslReadJournal() {
    return forJava;
  }

  @Override
  public ScalaReadJournal scaladslReadJournal() {
    return forScala;
  }
}
