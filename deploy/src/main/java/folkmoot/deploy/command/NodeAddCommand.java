package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.Verdict;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeChanges.Stage;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.cluster.Ports;
import folkmoot.deploy.lifecycle.Readiness;
import folkmoot.deploy.lifecycle.Shutdown;
import folkmoot.deploy.lifecycle.Startup;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "add",
    description = "Starts one more node, makes it a member, and waits until it has its copies.",
    footer = {
      "",
      "After an interruption, the same command finishes that node and starts no other."
    })
final class NodeAddCommand extends MovingCommand {
  private static final Duration START = Duration.ofMinutes(1);
  private static final Duration READY = Duration.ofSeconds(15);

  @Parameters(
      arity = "0..1",
      paramLabel = "NODE",
      description = "A node that you have started with JOIN; none is started then.")
  String name;

  NodeAddCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode change(Terminal terminal) {
    if (name == null && !isLocal())
      throw Failure.usage("--url or MOOT_URL needs the id of the node: start it with JOIN first");
    if (name != null && !local().stageOf(idOf(name)).equals(Optional.of(Stage.ADDING)))
      return finish(idOf(name), request(idOf(name)), terminal);
    Reply members = client().read(NODES);
    if (!members.answer().ok()) return tell(members, false, body -> {}, terminal);
    ClusterNode added = start(terminal);
    Reply reply = admit(added.id(), terminal);
    if (List.of("not_all_updated", "plugin_missing").contains(codeOf(reply.answer()))) undo(added);
    return finish(added.id(), reply, terminal);
  }

  private ClusterNode start(Terminal terminal) {
    local()
        .update(cluster ->
            cluster.changes().in(Stage.ADDING).isEmpty()
                ? cluster.adding(nextNode(cluster))
                : cluster);
    Cluster cluster = cluster();
    ClusterNode added = cluster.node(cluster.changes().in(Stage.ADDING).get(0));
    Startup startup = new Startup(cluster, surroundings.installation(), terminal, Optional.empty());
    surroundings
        .home()
        .exclusively(() -> {
          if (!new NodeProcess(added).state().lives()) startup.begin(added);
        });
    startup.awaitAnswer(added);
    return added;
  }

  /** Skips numbers whose ports or folder are in use. */
  private ClusterNode nextNode(Cluster cluster) {
    if (cluster.nodes().size() >= Cluster.MOST_NODES)
      throw Failure.usage("a local cluster has at most " + Cluster.MOST_NODES + " nodes");
    for (int number = cluster.lastNumber() + 1; ; number++) {
      ClusterNode next =
          Cluster.planNode(
              number, cluster.regions(), cluster.firstPort(), surroundings.home().folder());
      if (next.remotePort() > Ports.LAST)
        throw Failure.unavailable("no port is free for another node");
      if (Ports.free(next.port()) && Ports.free(next.remotePort()) && !Files.exists(next.data()))
        return next;
    }
  }

  /** Repeats the request until the members have heard the new node. */
  private Reply admit(String id, Terminal terminal) {
    long deadline = System.nanoTime() + START.toNanos();
    boolean mayBeApplied = false;
    while (true) {
      Reply reply = request(id);
      mayBeApplied |= Verdict.of(reply.answer(), true) == ExitCode.UNKNOWN_OUTCOME;
      boolean mayPass =
          reply.answer().status() >= 503 || codeOf(reply.answer()).equals("node_not_heard");
      if (!mayPass || System.nanoTime() - deadline > 0) {
        if (reply.answer().ok() || !mayBeApplied) return reply;
        throw Failure.of(ExitCode.UNKNOWN_OUTCOME, Terminal.plain(reply.answer().error()))
            .because(List.of("an earlier request may have added " + id + ": repeat the command"));
      }
      terminal.progress(id + " joining", "");
      NodeProcess.rest(POLL);
    }
  }

  private Reply request(String id) {
    return client()
        .write(
            "POST", NODES, object().put("nodeId", id).toString().getBytes(StandardCharsets.UTF_8));
  }

  /** The node was never a member, and the cluster stays that of its founders. */
  private void undo(ClusterNode added) {
    local()
        .update(cluster -> {
          Shutdown.now(List.of(new NodeProcess(added)));
          return cluster.withStage(added.id(), Optional.of(Stage.REMOVED)).without(added.id());
        });
  }

  private ExitCode finish(String id, Reply accepted, Terminal terminal) {
    if (!accepted.answer().ok()) return tell(accepted, true, body -> {}, terminal);
    local().update(Cluster::joining);
    Reply last;
    try {
      last = awaitMoves(List.of(), terminal).orElse(accepted);
    } catch (Failure failure) {
      // Groups that cannot move may need one more node, so the next command must start one.
      if (failure.exitCode() == ExitCode.PRECONDITION) markAdded(id);
      throw failure;
    }
    if (!noWait && local().stageOf(id).equals(Optional.of(Stage.ADDING)))
      awaitReady(cluster().node(id), terminal);
    markAdded(id);
    terminal.say(
        id
            + " is a member"
            + (noWait ? "; `moot node list` shows the moves" : " and has its copies"));
    if (!noWait)
      KeyspaceCommand.warnOfFragile(
          KeyspaceCommand.fragile(KeyspaceCommand.all(client())), terminal);
    if (!isLocal())
      terminal.say(
          "If a member was started without PEERS and JOIN, give it JOIN before its next start:"
              + " on an empty data folder it would found another cluster.");
    return tell(last, true, body -> ((ObjectNode) body).put("nodeId", id), terminal);
  }

  private void markAdded(String id) {
    local().update(cluster -> cluster.withStage(id, Optional.empty()));
  }

  /** A dead member can keep the node out of the Pekko Cluster for long, so that is no failure. */
  private static void awaitReady(ClusterNode added, Terminal terminal) {
    long deadline = System.nanoTime() + READY.toNanos();
    for (Readiness now = Readiness.of(added);
        now.phase() != Readiness.Phase.READY;
        now = Readiness.of(added)) {
      if (System.nanoTime() - deadline > 0) {
        terminal.complain(added.id() + " is not ready yet: " + now.reason());
        return;
      }
      NodeProcess.rest(POLL);
    }
  }
}
