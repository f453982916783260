package folkmoot.gateway.hold;

import folkmoot.gateway.Gateway;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.hold.Branch;
import folkmoot.protocol.hold.Decision;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.hold.HoldRef;
import folkmoot.protocol.hold.HoldReplies;
import folkmoot.protocol.hold.HoldState;
import folkmoot.protocol.hold.HoldState.OpenHold;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finishes the transactions that their coordinators have left, for the partitions that this node
 * leads. It repeats nothing, since the leader reports again what is still open.
 */
public final class HoldResolver {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** A partition that is away must not take the places of the others. */
  private static final int MAX_OPEN_PER_GROUP = 32;

  private final StoreClient store;
  private final Set<HoldRef> underWay = new HashSet<>();
  private final Map<String, Integer> openByGroup = new HashMap<>();

  public HoldResolver(StoreClient store) {
    this.store = store;
  }

  /** Any thread may call it. */
  public void resolve(String group, HoldState overdue) {
    store.gateway().tell(new Gateway.Run(() -> start(group, overdue)));
  }

  private void start(String group, HoldState overdue) {
    for (OpenHold hold : overdue.holds()) {
      HoldRef home = hold.home().orElseThrow();
      HoldRef own = new HoldRef(group, hold.id());
      if (enter(own, List.of(home))) askHome(own, home);
    }
    List<Decision> admitted = new ArrayList<>();
    for (Decision decision : overdue.decisions())
      if (enter(new HoldRef(group, decision.home()), decision.others())) admitted.add(decision);
    finish(group, admitted);
  }

  private void askHome(HoldRef own, HoldRef home) {
    store.submit(
        home.group(),
        new HoldCommand.Resolve(home.id(), own),
        RequestOptions.of(store.timeout(TIMEOUT)),
        answer -> {
          if (!(answer.clientReply().orElse(null) instanceof ClientReply.Ran ran)) {
            leave(own, List.of(home));
            return;
          }
          Optional<Decision> decision = HoldReplies.decision(ran.results());
          end(
              store,
              List.of(own),
              decision.map(Decision::branch).orElse(Branch.ABORT),
              decision.map(found -> found.token(home.group())).orElse(SessionToken.EMPTY),
              hasEnded -> leave(own, List.of(home)));
        });
  }

  /** Ends the holds of decisions, and then drops those decisions in one entry. */
  private void finish(String home, List<Decision> decisions) {
    List<HoldId> finished = new ArrayList<>();
    Countdown all =
        new Countdown(
            decisions.size(),
            any -> {
              if (!finished.isEmpty())
                store.submit(
                    home,
                    new HoldCommand.Forget(finished),
                    RequestOptions.of(store.timeout(TIMEOUT)),
                    done -> {});
            });
    for (Decision decision : decisions)
      end(
          store,
          decision.others(),
          decision.branch(),
          decision.token(home),
          haveAllEnded -> {
            leave(new HoldRef(home, decision.home()), decision.others());
            if (store.coordinator().rules().decision().mayForget(haveAllEnded))
              finished.add(decision.home());
            all.count(true);
          });
  }

  /**
   * Ends one or more holds, and tells whether all their partitions have confirmed that. A partition
   * is not sent its own entry of the token: it would refuse forever if a recovery has lost that.
   */
  static void end(
      StoreClient store,
      List<HoldRef> holds,
      Branch branch,
      SessionToken seen,
      Consumer<Boolean> then) {
    Countdown all = new Countdown(holds.size(), then);
    for (HoldRef hold : holds)
      store.submit(
          hold.group(),
          new HoldCommand.EndHold(hold.id(), branch),
          RequestOptions.of(store.timeout(TIMEOUT)).withToken(seen.without(hold.group())),
          answer -> all.count(answer.clientReply().orElse(null) instanceof ClientReply.Written));
  }

  private boolean enter(HoldRef subject, List<HoldRef> asked) {
    if (asked.stream()
            .anyMatch(hold -> openByGroup.getOrDefault(hold.group(), 0) >= MAX_OPEN_PER_GROUP)
        || !underWay.add(subject)) return false;
    asked.forEach(hold -> openByGroup.merge(hold.group(), 1, Integer::sum));
    return true;
  }

  private void leave(HoldRef subject, List<HoldRef> asked) {
    underWay.remove(subject);
    asked.forEach(
        hold -> openByGroup.compute(hold.group(), (group, open) -> open == 1 ? null : open - 1));
  }
}
