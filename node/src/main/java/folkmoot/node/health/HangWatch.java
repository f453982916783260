package folkmoot.node.health;

import folkmoot.node.time.Clock;
import folkmoot.protocol.DiskUse;
import folkmoot.protocol.health.DiskCall;
import folkmoot.protocol.health.HangingDiskRule;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.metrics.Meters;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Looks at the open calls to the disk at short intervals, and keeps {@link NodeHealth} up to date
 * with what hangs. It never touches the disk.
 */
public final class HangWatch {
  /** The actor takes only the message of its own timer. */
  public enum Look {
    LOOK
  }

  /**
   * Holds the parts of the node that the watch needs.
   *
   * @param timeout the setting {@code slow-disk-timeout}
   * @param others what the other nodes that were heard lately have said of their disks
   * @param announce makes the node tell the others at once what it says of its disk
   * @param onChange is told the call that hangs from now on, or that none does
   */
  public record Dependencies(
      NodeHealth health,
      Supplier<List<OpenCall>> calls,
      HangingDiskRule rule,
      Duration timeout,
      Supplier<List<DiskUse>> others,
      Runnable announce,
      Consumer<Optional<String>> onChange,
      Clock clock,
      Meters meters) {}

  private final ActorContext<Look> context;
  private final Dependencies node;
  private final CallWaits waits;
  private final Gauge hanging;
  private long lookedNanos;

  private HangWatch(ActorContext<Look> context, Dependencies node) {
    context.setLoggerName(HangWatch.class);
    this.context = context;
    this.node = node;
    this.waits = new CallWaits(node.rule(), node.timeout());
    this.hanging =
        MeterFamily.of(node.meters(), "folkmoot_disk_")
            .gauge("hanging", "1 while a call to the disk of this node hangs.");
    hanging.set(0);
    this.lookedNanos = node.clock().nanos();
  }

  /** Creates the actor, which must not share its threads with those that call the disk. */
  public static Behavior<Look> create(Dependencies node) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> {
          HangWatch watch = new HangWatch(context, node);
          timers.startTimerWithFixedDelay(Look.LOOK, watch.waits.interval());
          return Behaviors.receiveMessage(look -> watch.onLook());
        }));
  }

  private Behavior<Look> onLook() {
    List<DiskUse> others = node.others().get();
    int late = (int) others.stream().filter(DiskUse::wasLate).count();
    long now = node.clock().nanos();
    waits.look(
        node.calls().get(),
        new HangingDiskRule.Others(others.size(), late),
        Duration.ofNanos(now - lookedNanos));
    lookedNanos = now;
    publish();
    return Behaviors.same();
  }

  private void publish() {
    NodeHealth health = node.health();
    Optional<String> call = waits.hanging().map(DiskCall::inWords);
    boolean hasChanged = !call.equals(health.hangingCall());
    boolean isNews = hasChanged || waits.wasLate() != health.wasLate();
    health.setHangingCall(waits.hanging(), waits.sinceFound());
    health.setLate(waits.isLate(), waits.wasLate());
    if (isNews) node.announce().run();
    if (!hasChanged) return;
    hanging.set(call.isPresent() ? 1 : 0);
    node.onChange().accept(call);
    if (call.isPresent())
      context.getLog().warn("the disk hangs, so the node is not ready: {}", call.get());
    else if (waits.isLate())
      context.getLog().info("the disk is late, but does not count as hanging any more");
    else context.getLog().info("the disk answers again");
  }
}
