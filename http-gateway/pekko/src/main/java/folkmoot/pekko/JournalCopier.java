package folkmoot.pekko;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Copies events, last snapshots and durable states from one set of plug-ins to another. It checks
 * everything before it writes, compares at the end, and sends the source no write. Run it again
 * after an interruption. No entity may run meanwhile.
 *
 * <p>One thread describes a copy, and then calls {@link #run}.
 */
public final class JournalCopier {
  /** Names the plug-ins of one side. An empty id leaves that kind of data out. */
  public record Plugins(String journal, String snapshots, String states) {
    public static final Plugins FOLKMOOT =
        new Plugins(
            "folkmoot.pekko.journal", "folkmoot.pekko.snapshot-store", "folkmoot.pekko.state");
    public static final Plugins JDBC =
        new Plugins("jdbc-journal", "jdbc-snapshot-store", "jdbc-durable-state-store");
  }

  /** Lists the passes over all ids, in their order. */
  public enum Phase {
    CHECK,
    COPY,
    COMPARE
  }

  /** Counts what a phase has passed so far. A copy counts only what it has written. */
  public record Progress(Phase phase, long events, long snapshots, long states) {}

  /** Names the ids that a phase has failed at. After {@link Phase#CHECK}, nothing is written. */
  public static final class Failed extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Phase phase;
    private final String[] problems;

    Failed(Phase phase, List<String> problems) {
      super("The copy has failed in the phase " + phase + ":\n" + String.join("\n", problems));
      this.phase = phase;
      this.problems = problems.toArray(String[]::new);
    }

    public Phase phase() {
      return phase;
    }

    /** Returns a line for each id, and at most 100. */
    public List<String> problems() {
      return List.of(problems);
    }
  }

  private final CopyPlan plan;

  /** The methods that were called since the last run. */
  private final Set<String> called = new HashSet<>();

  private int parallelism = 8;
  private Consumer<Progress> listener;

  private JournalCopier(ExtendedActorSystem system, Plugins from, Plugins to) {
    this.plan = new CopyPlan(system, from, to);
    this.listener = progress -> system.log().info("Copying the journal: {}", progress);
  }

  /**
   * Begins to describe a copy. The actor system has the plug-ins and serializers of the
   * application.
   */
  public static JournalCopier of(ClassicActorSystemProvider system, Plugins from, Plugins to) {
    return new JournalCopier((ExtendedActorSystem) system.classicSystem(), from, to);
  }

  /**
   * Gives the ids with events or snapshots, which only Folkmoot need not be told. Each phase runs
   * the source again. The read journal of the JDBC plug-in leaves out the ids whose events are all
   * deleted, so use {@link #sql} there.
   */
  public JournalCopier ids(Source<String, ?> ids) {
    once("ids");
    plan.ids = Optional.of(ids);
    return this;
  }

  /** Gives the ids of the durable states in the same way. */
  public JournalCopier stateIds(Source<String, ?> ids) {
    once("stateIds");
    plan.stateIds = Optional.of(ids);
    return this;
  }

  /**
   * Gives the tags of an event, by its persistence id and its payload as it is stored. Pekko
   * replays no tags, so only Folkmoot need not be told. If it is, the check fails where its tags
   * differ.
   */
  public JournalCopier tags(BiFunction<String, Object, Set<String>> tags) {
    plan.tags =
        Optional.of(
            called.add("tags") ? tags : covering("tags", plan.tags.get(), tags, Set::containsAll));
    return this;
  }

  /** Gives the tag of a durable state in the same way; an empty one for none. */
  public JournalCopier stateTag(BiFunction<String, Object, String> tag) {
    BiPredicate<String, String> keeps = (last, first) -> first.isEmpty() || first.equals(last);
    plan.stateTag =
        Optional.of(
            called.add("stateTag") ? tag : covering("stateTag", plan.stateTag.get(), tag, keeps));
    return this;
  }

  /**
   * Says that the target is the origin of the source, as on the way back. It then loses the events
   * that the source has deleted since, and its older states are replaced. Without this, they are
   * refused.
   */
  public JournalCopier overEarlierCopy() {
    plan.overEarlierCopy = true;
    return this;
  }

  /**
   * Sets how many ids are copied at a time, each with up to 512 events in memory. The default is 8.
   */
  public JournalCopier parallelism(int ids) {
    if (ids < 1 || ids > 256)
      throw new IllegalArgumentException("The parallelism is " + ids + ": allowed is 1 to 256");
    this.parallelism = ids;
    return this;
  }

  /** Is told every five seconds and at the end of each phase, instead of the log. */
  public JournalCopier onProgress(Consumer<Progress> listener) {
    this.listener = called.add("onProgress") ? listener : this.listener.andThen(listener);
    return this;
  }

  /**
   * Only checks, and so may run beside the application.
   *
   * @throws IllegalArgumentException if the description is incomplete
   */
  public CompletionStage<Progress> check() {
    return start(List.of(Phase.CHECK));
  }

  /**
   * Checks, copies and compares. The result counts what both sides have, or is {@link Failed}.
   *
   * @throws IllegalArgumentException if the description is incomplete
   */
  public CompletionStage<Progress> run() {
    return start(List.of(Phase.values()));
  }

  private CompletionStage<Progress> start(List<Phase> phases) {
    called.clear();
    return new CopyRun(plan.system, plan.jobs(), parallelism, listener).start(phases);
  }

  /** Returns the last function, which fails wherever it would drop a tag of the first. */
  private static <T> BiFunction<String, Object, T> covering(
      String method,
      BiFunction<String, Object, T> first,
      BiFunction<String, Object, T> last,
      BiPredicate<T, T> keeps) {
    return (id, value) -> {
      T earlier = first.apply(id, value);
      T result = last.apply(id, value);
      if (keeps.test(result, earlier)) return result;
      throw new IllegalStateException(
          "JournalCopier." + method + " was called twice, which would drop " + earlier);
    };
  }

  private void once(String method) {
    if (!called.add(method))
      throw new IllegalArgumentException(
          "JournalCopier." + method + " was called twice, which would drop the first value");
  }

  /** Emits the first column of an SQL query. Each run opens a connection, and closes it. */
  public static Source<String, NotUsed> sql(Callable<java.sql.Connection> database, String query) {
    return Source.unfoldResource(
        () -> rows(database.call(), query),
        rows -> rows.next() ? Optional.of(rows.getString(1)) : Optional.empty(),
        rows -> rows.getStatement().getConnection().close());
  }

  private static ResultSet rows(java.sql.Connection connection, String query) throws SQLException {
    try {
      // Only so does the driver of PostgreSQL fetch a part of the rows at a time.
      connection.setAutoCommit(false);
      Statement statement = connection.createStatement();
      statement.setFetchSize(1000);
      return statement.executeQuery(query);
    } catch (SQLException failed) {
      connection.close();
      throw failed;
    }
  }
}
