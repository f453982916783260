package folkmoot.node.scrub;

import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.verify.OtherCopies;
import folkmoot.node.journal.Journal;
import folkmoot.node.journal.JournalScrub;
import folkmoot.node.store.rocks.DamagedStates;
import folkmoot.node.store.rocks.TableFiles;
import folkmoot.node.time.Clock;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.metrics.Meters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Reads the log and the stores of this node at a limited rate, and checks their checksums. Then it
 * has the copies compared. It blocks on the disk.
 *
 * <p>The node still serves the rest of damaged data. So it repairs the log only while other nodes
 * serve all of it, and otherwise leaves the decision to an operator. {@link StateRepair} decides
 * about damaged states.
 */
public final class Scrubber {
  public sealed interface Command {}

  /**
   * Holds the parts of the node that a scrubber uses.
   *
   * @param state the database of the groups with a log
   * @param others returns the other databases that are open
   * @param replacedState where a state is kept that has differed from its copies
   */
  public record Dependencies(
      ScrubSettings settings,
      ActorRef<Journal.Command> journal,
      TableFiles state,
      DamagedStates damagedStates,
      Supplier<List<TableFiles>> others,
      Supplier<Optional<String>> quorumDamage,
      Path replacedState,
      Consumer<String> repairLog,
      StoreClient store,
      ActorRef<CopyVerifier.Command> verifier,
      Findings findings,
      Clock clock,
      Meters meters) {}

  private record Table(TableFiles database, Path file, boolean isState) {}

  private record ReadLog(JournalScrub.Cursor from) implements Command {}

  private record LogRead(JournalScrub.Result result) implements Command {}

  private record Checked(String damage, boolean othersServe) implements Command {}

  private enum Timer implements Command {
    ROUND,
    READ_TABLE,
    LOOK
  }

  private static final Duration LOOK = Duration.ofSeconds(5);
  private static final String DISK = "disk";

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final Dependencies node;
  private final ActorRef<JournalScrub.Result> logResults;
  private final Counter bytes;
  private final Counter rounds;
  private final Deque<Table> tables = new ArrayDeque<>();
  private boolean hasFoundDamage;

  private Scrubber(
      ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies node) {
    this.context = context;
    this.timers = timers;
    this.node = node;
    this.logResults = context.messageAdapter(JournalScrub.Result.class, LogRead::new);
    MeterFamily meters = MeterFamily.of(node.meters(), "folkmoot_scrub_");
    this.bytes = meters.counter("bytes", "Bytes that were read to find damage.");
    this.rounds = meters.counter("rounds", "Times that the log and all stores were read.");
  }

  public static Behavior<Command> create(Dependencies node) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new Scrubber(context, timers, node).start()));
  }

  private Behavior<Command> start() {
    timers.startTimerWithFixedDelay(Timer.LOOK, Timer.LOOK, Duration.ZERO, LOOK);
    if (node.damagedStates().hadDamage()) timers.startSingleTimer(Timer.ROUND, Duration.ZERO);
    else node.settings().pause().ifPresent(this::planRound);
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Timer.ROUND -> onRound();
          case ReadLog read -> readLog(read.from());
          case LogRead read -> onLogRead(read.result());
          case Timer.READ_TABLE -> readTable();
          case Checked checked -> onChecked(checked);
          case Timer.LOOK -> onLook();
        });
  }

  private void planRound(Duration notBefore) {
    Duration wait =
        node.settings().untilRound(node.store().self(), node.clock().wallMillis()).orElseThrow();
    timers.startSingleTimer(Timer.ROUND, wait.compareTo(notBefore) < 0 ? notBefore : wait);
  }

  private Behavior<Command> onRound() {
    hasFoundDamage = false;
    return readLog(JournalScrub.Cursor.START);
  }

  private Behavior<Command> readLog(JournalScrub.Cursor from) {
    node.journal().tell(JournalScrub.request(from, logResults));
    return Behaviors.same();
  }

  private Behavior<Command> onLogRead(JournalScrub.Result read) {
    read.damage().ifPresent(this::repairLog);
    if (read.next().isPresent()) return rest(read.bytes(), new ReadLog(read.next().get()));
    node.state().live().forEach(file -> tables.add(new Table(node.state(), file, true)));
    for (TableFiles other : node.others().get())
      other.live().forEach(file -> tables.add(new Table(other, file, false)));
    return rest(read.bytes(), Timer.READ_TABLE);
  }

  private Behavior<Command> readTable() throws IOException {
    Table table = tables.poll();
    if (table == null) return endRound();
    long size = table.file().toFile().length();
    Optional<String> damage = table.database().damage(table.file());
    if (damage.isPresent() && (!table.isState() || node.damagedStates().all().isEmpty()))
      report(damage.get(), "Only an operator can repair these data.");
    return rest(size, Timer.READ_TABLE);
  }

  private Behavior<Command> rest(long read, Command next) {
    bytes.add(read);
    timers.startSingleTimer(
        Timer.READ_TABLE, next, Duration.ofMillis(read * 1000 / node.settings().bytesPerSecond()));
    return Behaviors.same();
  }

  private Behavior<Command> endRound() throws IOException {
    node.damagedStates().allFilesChecked();
    rounds.add(1);
    if (!hasFoundDamage) node.findings().set(DISK, Optional.empty());
    if (node.settings().pause().isEmpty()) return Behaviors.same();
    node.verifier().tell(new CopyVerifier.Round());
    planRound(node.settings().pause().orElseThrow());
    return Behaviors.same();
  }

  private void repairLog(String damage) {
    hasFoundDamage = true;
    ActorRef<Command> self = context.getSelf();
    OtherCopies.serve(
        node.store(),
        node.store().self(),
        CopyVerifier.TIMEOUT,
        serve -> self.tell(new Checked(damage, serve)));
  }

  private Behavior<Command> onChecked(Checked checked) {
    if (checked.othersServe()) node.repairLog().accept(checked.damage());
    else report(checked.damage(), "Nothing was changed, since its partitions need this node.");
    return Behaviors.same();
  }

  private void report(String damage, String consequence) {
    hasFoundDamage = true;
    node.findings().set(DISK, Optional.of("The disk has damage: " + damage + ". " + consequence));
  }

  private Behavior<Command> onLook() {
    node.findings()
        .set(
            "quorum",
            node.quorumDamage()
                .get()
                .map(damage ->
                    "The disk has damage: "
                        + damage
                        + ". The quorum partitions that met it have stopped here. Save what only this node has with moot backup --data-dir."));
    node.findings()
        .set(
            "replaced",
            Optional.of(node.replacedState())
                .filter(Files::exists)
                .map(folder -> "A state that differed from its copies is kept in " + folder + "."));
    return Behaviors.same();
  }
}
