package folkmoot.deploy.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/** The workload of locks. Clients wait for a lock, hold it for a moment, and release it. */
final class Locks implements JudgedClients {
  private static final Duration TTL = Duration.ofSeconds(5);

  /** A waiter that gives up keeps its place for a while, so a short wait would block the others. */
  private static final String REQUEST =
      "{\"owner\":\"check\",\"ttlMs\":" + TTL.toMillis() + ",\"waitMs\":" + TTL.toMillis() + "}";

  /**
   * Describes a grant as its holder has seen it.
   *
   * @param heldUntilNanos when it asked for the release, or when the TTL may have ended
   */
  record Grant(String lock, long token, long askedNanos, long grantedNanos, long heldUntilNanos) {}

  private final List<ClusterNode> nodes;
  private final Workload workload;
  private final Queue<Grant> grants = new ConcurrentLinkedQueue<>();
  private final List<Finding> findings = new ArrayList<>();

  Locks(List<ClusterNode> nodes, Workload workload) {
    this.nodes = nodes;
    this.workload = workload;
  }

  @Override
  public Runnable client(int number, BooleanSupplier over) {
    return JudgedClients.loop(
        workload, number, over, first -> JudgedClients.connect(nodes, first), this::act);
  }

  private void act(RetryingClient client, Random chance) {
    String lock = workload.key(chance.nextInt(workload.keys()));
    long asked = System.nanoTime();
    HttpAnswer answer = client.insist("PUT", "/v1/locks/" + lock, REQUEST.getBytes(UTF_8));
    long granted = System.nanoTime();
    if (answer.status() == 409) return;
    long token = JudgedClients.requireOk(answer).path("fencingToken").asLong();
    NodeProcess.rest(Duration.ofMillis(chance.nextLong(workload.pause().toMillis() + 1)));
    grants.add(
        new Grant(
            lock,
            token,
            asked,
            granted,
            asked + Math.min(System.nanoTime() - asked, TTL.toNanos())));
    HttpAnswer released =
        client.insist("DELETE", "/v1/locks/" + lock + "?fencingToken=" + token, new byte[0]);
    if (released.status() != 409) JudgedClients.requireOk(released);
  }

  @Override
  public long operations() {
    return grants.size();
  }

  @Override
  public void end() {
    findings.addAll(judge(grants));
  }

  static List<Finding> judge(Collection<Grant> grants) {
    List<String> overlaps = new ArrayList<>();
    List<String> wrongTokens = new ArrayList<>();
    Map<String, Grant> latest = new HashMap<>();
    for (Grant grant : grants.stream().sorted(Comparator.comparingLong(Grant::token)).toList()) {
      Grant before = latest.put(grant.lock(), grant);
      if (before == null) continue;
      String both =
          "the tokens " + before.token() + " and " + grant.token() + " of " + grant.lock();
      if (grant.token() == before.token() || grant.grantedNanos() - before.askedNanos() < 0)
        wrongTokens.add(both);
      // A client that hears of its grant after the TTL has never held the lock.
      else if (before.grantedNanos() - before.heldUntilNanos() < 0
          && grant.grantedNanos() - before.heldUntilNanos() < 0) overlaps.add(both);
    }
    return List.of(
        Finding.of("one client holds a lock at a time", overlaps),
        Finding.of("each holder gets a higher token", wrongTokens));
  }

  @Override
  public List<Finding> findings() {
    return List.copyOf(findings);
  }
}
