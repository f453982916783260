package folkmoot.pekko;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.InHandler;
import org.apache.pekko.stream.stage.OutHandler;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;

/**
 * Collects the envelopes that share an offset, since an adapter has made them of one event. They
 * arrive without a pause, so a list is complete at the next offset, or when the source is silent.
 */
final class WholeEvents<E> extends GraphStage<FlowShape<E, List<E>>> {
  private static final Duration TICK = Duration.ofMillis(5);

  /** The first tick may overtake envelopes that are on their way, however late it comes. */
  private static final int SILENT_TICKS = 2;

  private final Inlet<E> in = Inlet.create("envelopes");
  private final Outlet<List<E>> out = Outlet.create("events");
  private final FlowShape<E, List<E>> shape = FlowShape.of(in, out);
  private final Function<E, Offset> offset;

  WholeEvents(Function<E, Offset> offset) {
    this.offset = offset;
  }

  @Override
  public FlowShape<E, List<E>> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  /** It asks for an envelope only while it may emit, so it holds those of one event at most. */
  private final class Logic extends TimerGraphStageLogic implements InHandler, OutHandler {
    private List<E> open = new ArrayList<>();
    private int silentTicks;

    Logic() {
      super(shape);
      setHandlers(in, out, this);
    }

    @Override
    public void onPush() {
      E next = grab(in);
      if (!open.isEmpty() && !offset.apply(open.get(0)).equals(offset.apply(next))) flush();
      open.add(next);
      if (isAvailable(out)) onPull();
    }

    @Override
    public void onPull() {
      if (!hasBeenPulled(in)) pull(in);
      silentTicks = 0;
      if (!open.isEmpty() && !isTimerActive(TICK)) scheduleOnce(TICK, TICK);
    }

    @Override
    public void onTimer(Object key) {
      if (open.isEmpty() || !isAvailable(out)) return;
      if (++silentTicks < SILENT_TICKS) scheduleOnce(TICK, TICK);
      else flush();
    }

    @Override
    public void onUpstreamFinish() {
      if (!open.isEmpty()) emit(out, List.copyOf(open));
      open.clear();
      complete(out);
    }

    private void flush() {
      push(out, open);
      open = new ArrayList<>();
    }
  }
}
