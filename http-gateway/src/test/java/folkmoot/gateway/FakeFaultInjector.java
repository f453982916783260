package folkmoot.gateway;

import folkmoot.protocol.client.FaultReply;
import folkmoot.protocol.client.FaultRequest;
import folkmoot.protocol.faults.Fault;
import folkmoot.protocol.faults.OrderRule;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A lab of node-1 that keeps faults and does nothing with them; node-3 is always away. */
public final class FakeFaultInjector {
  public static final int MOST = 5;

  private static final SortedSet<String> HERE = new TreeSet<>(List.of("node-1", "node-2"));
  private static final SortedSet<String> AWAY = new TreeSet<>(List.of("node-3"));

  private final SortedMap<String, Fault> faults = new TreeMap<>();
  private int last;

  private FakeFaultInjector() {}

  public static Behavior<FaultRequest> create() {
    return Behaviors.setup(context -> {
      FakeFaultInjector lab = new FakeFaultInjector();
      return Behaviors.receiveMessage(request -> {
        request.replyTo().tell(lab.answer(request));
        return Behaviors.same();
      });
    });
  }

  private FaultReply answer(FaultRequest request) {
    if (request instanceof FaultRequest.Inject inject) return inject(inject);
    if (request instanceof FaultRequest.Show show) {
      String id = show.id().orElse("");
      if (!id.isEmpty() && !faults.containsKey(id)) return new FaultReply.NoFault(id);
      return new FaultReply.Shown(
          faults.values().stream()
              .filter(fault -> id.isEmpty() || fault.id().equals(id))
              .map(fault -> new FaultReply.Active(fault, 1500))
              .toList());
    }
    FaultRequest.Heal heal = (FaultRequest.Heal) request;
    if (heal.id().isPresent() && !faults.containsKey(heal.id().get())) {
      return new FaultReply.NoFault(heal.id().get());
    }
    SortedSet<String> healed = new TreeSet<>(faults.keySet());
    healed.removeIf(id -> !heal.id().orElse(id).equals(id));
    faults.keySet().removeAll(healed);
    return new FaultReply.Healed(healed, HERE, AWAY);
  }

  private FaultReply inject(FaultRequest.Inject inject) {
    if (faults.size() >= MOST) return new FaultReply.TooMany(MOST);
    SortedSet<String> known = new TreeSet<>(HERE);
    known.addAll(AWAY);
    OrderRule.Verdict verdict =
        OrderRule.check(inject.order(), "f" + ++last, known, faults.values());
    if (verdict instanceof OrderRule.Refused refused) {
      return new FaultReply.Refused(refused.field(), refused.reason());
    }
    Fault fault = ((OrderRule.Accepted) verdict).fault();
    faults.put(fault.id(), fault);
    return new FaultReply.Injected(fault, HERE, AWAY);
  }
}
