package folkmoot.node.entity;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.SharedCommit;
import folkmoot.protocol.entity.Turn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * Commits the turns of single entities. While the host has many turns of stored commands, those of
 * one partition gather during a commit, and then share the next one. So a turn waits for at most
 * one commit, and never for the handler of another entity. Only the actor of the host may use it,
 * and the answers come there.
 *
 * <p>Sharing begins at 8 turns of messages, timers and results. A shared commit has all their
 * comparisons and the limits of one turn. If it meets a conflict or is refused, each turn sends its
 * own transaction. It is an ordinary transaction, so it works on PBFT.
 */
final class TurnCommits {
  /** Learns the outcome of a turn. */
  interface Listener {
    /** The reply has the results of the turn's own steps from {@code firstStep} on. */
    void onReply(EntityStore.Reply<ClientReply.Ran> reply, int firstStep);
  }

  /** The transaction is that of the turn, with the steps that an observer has added. */
  record Commit(Turn turn, Transaction transaction, Listener listener) {}

  private final HostParts host;
  private final Executor actor;
  private final IntSupplier turnsInBackground;
  private final Map<String, Lane> lanes = new HashMap<>();
  private int turnsInLanes;

  TurnCommits(HostParts host, Executor actor, IntSupplier turnsInBackground) {
    this.host = host;
    this.actor = actor;
    this.turnsInBackground = turnsInBackground;
  }

  /** Neither the command of a client nor a light load waits for others. */
  void commit(String group, Commit commit) {
    if (turnsInBackground.getAsInt() >= host.node().setup().rules().crowd()
        && commit.turn().taken().stream().allMatch(taken -> taken.input() instanceof Due))
      lanes.computeIfAbsent(group, Lane::new).add(commit);
    else sendAlone(group, commit);
  }

  /** Returns how many turns are in a shared commit, or wait for one. */
  int turnsInLanes() {
    return turnsInLanes;
  }

  private void sendAlone(String group, Commit commit) {
    write(
        group, List.of(commit), commit.transaction(), reply -> commit.listener().onReply(reply, 0));
  }

  private void write(
      String group,
      List<Commit> commits,
      Transaction transaction,
      Consumer<EntityStore.Reply<ClientReply.Ran>> then) {
    Consumer<EntityStore.Reply<ClientReply.Ran>> onReply =
        reply -> {
          if (hasSucceeded(reply)) {
            List<Turn> turns = commits.stream().map(Commit::turn).toList();
            host.meters().committed(turns);
            for (Turn turn : turns) host.node().callLog().remark(group, turn.taken());
            host.announce(group, turns, transaction, reply.value().orElseThrow().results());
          }
          then.accept(reply);
        };
    host.node()
        .store()
        .write(group, transaction, reply -> actor.execute(() -> onReply.accept(reply)));
  }

  private static boolean hasSucceeded(EntityStore.Reply<ClientReply.Ran> reply) {
    return reply.value().filter(ClientReply.Ran::succeeded).isPresent();
  }

  /** Gathers the turns of one partition. It exists while any of them is open. */
  private final class Lane {
    private final String group;
    private List<Commit> waiting = new ArrayList<>();
    private SharedCommit next = new SharedCommit(host.node().setup().rules().bundle());

    /** Counts the open commits, and the first wait for the messages that the host has already. */
    private int open = 1;

    Lane(String group) {
      this.group = group;
      actor.execute(this::onEnded);
    }

    /** A full commit gains nothing by waiting. */
    void add(Commit commit) {
      while (!next.add(commit.transaction())) send();
      waiting.add(commit);
      turnsInLanes++;
    }

    private void onEnded() {
      open--;
      if (!waiting.isEmpty()) send();
      if (open == 0) lanes.remove(group);
    }

    private void send() {
      List<Commit> commits = waiting;
      SharedCommit shared = next;
      waiting = new ArrayList<>();
      next = new SharedCommit(host.node().setup().rules().bundle());
      open++;
      write(group, commits, shared.build(), reply -> onReply(commits, shared, reply));
    }

    /** After a conflict or a refusal each turn goes alone, so one entity cannot stop the others. */
    private void onReply(
        List<Commit> commits, SharedCommit shared, EntityStore.Reply<ClientReply.Ran> reply) {
      turnsInLanes -= commits.size();
      onEnded();
      boolean isForAll = hasSucceeded(reply) || reply.isUncertain() || commits.size() == 1;
      for (int index = 0; index < commits.size(); index++) {
        if (isForAll) commits.get(index).listener().onReply(reply, shared.firstStepOf(index));
        else sendAlone(group, commits.get(index));
      }
    }
  }
}
