package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.outgoing.AnswerRule;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.call.Participants;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A participant that keeps its three duties, behind a network that loses, repeats and delays calls.
 */
final class SimulatedParticipant implements Participants {
  static final String REFUNDS = "/refunds";
  static final String RECEIPTS = "/receipts/";
  static final String PARCELS = "/parcels";

  /** Each call to this path is rejected. */
  static final String NOWHERE = "/nowhere";

  private final ServicesWorld world;
  private final BiConsumer<String, String> effects;
  private final SortedMap<String, CallResult> answers = new TreeMap<>();
  private final SortedMap<String, Integer> receipts = new TreeMap<>();
  private final SortedSet<String> charged = new TreeSet<>();
  private final SortedSet<String> compensated = new TreeSet<>();

  /**
   * @param effects gets the body of the call, and {@code +pay}, {@code -pay} or {@code +ship}
   */
  SimulatedParticipant(ServicesWorld world, BiConsumer<String, String> effects) {
    this.world = world;
    this.effects = effects;
  }

  @Override
  public void call(CallRequest request, Consumer<CallResult> result) {
    CallResult timeout =
        new CallResult.Failed(CallResult.Cause.UNANSWERED, "no answer", Duration.ZERO);
    switch (world.isHealed() ? -1 : world.chance().nextInt(12)) {
      case 0 -> world.after(request.timeout(), () -> result.accept(timeout));
      case 1, 2 -> {
        world.within(2000, () -> arrive(request));
        world.after(request.timeout(), () -> result.accept(timeout));
      }
      case 3 ->
          result.accept(
              new CallResult.Failed(CallResult.Cause.UNAVAILABLE, "503", Duration.ofMillis(100)));
      case 4 -> result.accept(new CallResult.Rejected("403"));
      default -> {
        world.within(200, () -> result.accept(arrive(request)));
        if (world.chance().nextInt(4) == 0) world.within(2000, () -> arrive(request));
      }
    }
  }

  private CallResult arrive(CallRequest request) {
    return answers.computeIfAbsent(request.idempotencyKey(), first -> execute(request));
  }

  private CallResult execute(CallRequest request) {
    String order = new String(request.body(), UTF_8);
    if (request.path().startsWith(RECEIPTS)) {
      String[] orderAndReceipt = request.path().substring(RECEIPTS.length()).split("/");
      world.count("saga_result_passed");
      world
          .log()
          .check(
              orderAndReceipt[1].equals(String.valueOf(receipts.get(orderAndReceipt[0]))),
              "saga: %s has not the receipt of its order",
              request.path());
    } else if (request.path().equals(PARCELS)) {
      effects.accept(order, "+ship");
    } else if (request.path().equals(NOWHERE)) {
      return AnswerRule.result(422, "");
    } else if (request.path().equals(REFUNDS)) {
      compensated.add(request.step());
      if (charged.remove(request.step())) effects.accept(order, "-pay");
    } else {
      if (compensated.contains(request.step())) return new CallResult.Rejected("422");
      charged.add(request.step());
      effects.accept(order, "+pay");
      receipts.put(order, answers.size());
      return new CallResult.Succeeded(Optional.of("{\"id\":" + answers.size() + "}"));
    }
    return new CallResult.Succeeded();
  }
}
