package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.IndexList;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Holds the records of simulated entities at one instant, and restores them in the steps of {@code
 * moot restore}.
 *
 * @param partitions has the records of each
 */
public record SimulatedBackup(List<List<BackupRecord>> partitions) {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  public static SimulatedBackup of(ScriptedEntities cluster) {
    return new SimulatedBackup(
        cluster.nodes.stored("").values().stream()
            .map(
                items ->
                    items.stream()
                        .filter(item -> !item.key().startsWith(EntityJudge.WITNESSES))
                        .map(item -> new BackupRecord(item.key(), item.value()))
                        .toList())
            .toList());
  }

  /** The cluster must have no entities yet. Its hosts run between any two records. */
  public void restoreInto(ScriptedEntities cluster) {
    for (int partition = 0; partition < partitions.size(); partition++)
      write(cluster, partition, pause(true));
    for (int partition = 0; partition < partitions.size(); partition++) {
      for (BackupRecord record : partitions.get(partition))
        if (IndexKeys.isList(record.key()))
          write(cluster, partition, record.withValue(IndexList.NONE.encode()));
      for (BackupRecord record : partitions.get(partition))
        if (EntityKeys.isRestored(record.key())) write(cluster, partition, record);
    }
    for (int partition = 0; partition < partitions.size(); partition++)
      write(cluster, partition, pause(false));
  }

  private static BackupRecord pause(boolean isPaused) {
    return new BackupRecord(EntityKeys.PAUSED, Boolean.toString(isPaused).getBytes(UTF_8));
  }

  private static void write(ScriptedEntities cluster, int partition, BackupRecord record) {
    EntityNodes nodes = cluster.nodes;
    List<Step> put = List.of(new Step.Put(record.key(), record.value()));
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    nodes
        .cluster
        .running(nodes.cluster.members().get(0))
        .actors
        .client
        .submit(
            nodes.keyspace().orElseThrow().groups().get(partition).id(),
            ServiceClient.write(new Transaction(List.of(), put, List.of(), 0)),
            RequestOptions.of(PATIENCE),
            answer::complete);
    cluster.runUntil(answer::isDone, PATIENCE);
    assertThat(answer.getNow(new Answer.Timeout()).clientReply())
        .containsInstanceOf(ClientReply.Ran.class);
  }
}
