package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.routes.backup.ImportRoute;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.entity.EntityKeys;
import java.util.List;

/**
 * Holds the records of simulated entities at one instant, and restores them in the steps of {@code
 * moot restore}. It is no published API.
 *
 * @param partitions has the records of each
 */
public record SimulatedBackup(List<List<BackupRecord>> partitions) {

  public static SimulatedBackup of(ScriptedEntities cluster) {
    return new SimulatedBackup(
        cluster.nodes.stored("").values().stream()
            .map(items ->
                items.stream()
                    .filter(item -> !item.key().startsWith(EntityJudge.WITNESSES))
                    .map(item ->
                        new BackupRecord(
                            item.key(), "", item.value(), item.expiresAtMillis().orElse(0L)))
                    .toList())
            .toList());
  }

  /** The cluster must have no entities yet. Its hosts run between any two records. */
  public void restoreInto(ScriptedEntities cluster) {
    for (int partition = 0; partition < partitions.size(); partition++)
      write(cluster, partition, pause(true));
    for (int partition = 0; partition < partitions.size(); partition++) {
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
    if (record.isExpiredAt(nodes.wallMillis()) || !nodes.world.findings().none()) return;
    Operation put = ImportRoute.write(List.of(record), nodes.wallMillis(), false);
    String group = nodes.created().groups().get(partition).id();
    StoreClient store = nodes.cluster.running(nodes.cluster.members().get(0)).actors.client;
    cluster.controls.<ClientReply>await(
        "a restore",
        told ->
            store.submit(
                group,
                put,
                CrossWorld.OPTIONS,
                answer ->
                    told.accept(answer.clientReply().filter(ClientReply.Ran.class::isInstance))));
  }
}
