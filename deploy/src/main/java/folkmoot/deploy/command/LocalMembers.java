package folkmoot.deploy.command;

import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.Verdict;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.Home;
import folkmoot.deploy.cluster.NodeChanges;
import folkmoot.deploy.cluster.NodeChanges.Stage;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.lifecycle.Shutdown;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Keeps {@code cluster.json} and the processes in step with the members of the cluster.
 *
 * @param home empty for a cluster elsewhere: then nothing here is touched
 */
record LocalMembers(Optional<Home> home) {
  private static final Duration GRACE = Duration.ofSeconds(15);

  private Optional<Cluster> cluster() {
    return home.map(Home::existing);
  }

  Optional<Stage> stageOf(String id) {
    return cluster().flatMap(cluster -> cluster.changes().of(id));
  }

  void update(UnaryOperator<Cluster> change) {
    home.ifPresent(
        folder -> folder.exclusively(() -> folder.keep(change.apply(folder.existing()))));
  }

  /** Puts nodes into a stage before a request, and takes that back if it surely had no effect. */
  Reply attempt(List<String> ids, Stage stage, Supplier<Reply> request) {
    NodeChanges before = cluster().map(Cluster::changes).orElse(NodeChanges.NONE);
    mark(ids, id -> before.of(id).filter(Stage.LOST::equals).or(() -> Optional.of(stage)));
    ExitCode outcome = ExitCode.UNKNOWN_OUTCOME;
    try {
      Reply reply = request.get();
      outcome = Verdict.of(reply.answer(), true);
      return reply;
    } catch (Failure failure) {
      outcome = failure.exitCode();
      throw failure;
    } finally {
      if (outcome == ExitCode.OK) update(Cluster::joining);
      else if (outcome != ExitCode.UNKNOWN_OUTCOME) mark(ids, before::of);
    }
  }

  private void mark(List<String> ids, Function<String, Optional<Stage>> stages) {
    for (String id : ids) update(cluster -> cluster.withStage(id, stages.apply(id)));
  }

  /** Forgets the nodes whose removal has ended. */
  void forgetRemoved(MemberList members, Terminal terminal) {
    for (ClusterNode node : nodes()) {
      boolean leaves = stageOf(node.id()).filter(stage -> stage != Stage.ADDING).isPresent();
      if (leaves && members.stateOf(node.id()).isEmpty()) forget(node.id(), terminal);
    }
  }

  /** Stops a node that is no member, and takes it off the list. Its folder stays. */
  void forget(String id, Terminal terminal) {
    update(cluster -> {
      if (cluster.find(id).isEmpty() || cluster.nodes().size() == 1) return cluster;
      Shutdown.gracefully(List.of(new NodeProcess(cluster.node(id))), GRACE, terminal);
      return cluster.withStage(id, Optional.of(Stage.REMOVED)).without(id).joining();
    });
  }

  /** Names the nodes that do not run although a move may need them, to follow a sentence. */
  String absent(MemberList members) {
    StringBuilder text = new StringBuilder();
    for (ClusterNode node : nodes()) {
      NodeProcess.State process = new NodeProcess(node).state();
      String state = members.stateOf(node.id()).orElse("lost");
      if (process == NodeProcess.State.RUNNING || state.equals("lost")) continue;
      text.append("; ").append(node.id()).append(" is ").append(process.label());
      if (state.equals("leaving")) text.append(": restart it, or remove it again to give it up");
    }
    return text.toString();
  }

  /** Names the commands that were begun and are not known to have ended. */
  List<String> unfinished() {
    List<String> lines = new ArrayList<>();
    for (ClusterNode node : nodes()) {
      String id = node.id();
      stageOf(id)
          .ifPresent(stage ->
              lines.add(
                  switch (stage) {
                    case ADDING -> id + " is being added: `moot node add` finishes that";
                    case LOST -> id + " is given up: repeat `moot recover` to finish that";
                    case REMOVING, REMOVED ->
                        id + " is being removed: `moot node remove " + id + "` finishes that";
                  }));
    }
    return lines;
  }

  private List<ClusterNode> nodes() {
    return cluster().map(Cluster::nodes).orElse(List.of());
  }
}
