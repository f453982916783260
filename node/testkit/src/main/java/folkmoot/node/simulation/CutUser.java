package folkmoot.node.simulation;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.hold.Cut;
import folkmoot.gateway.hold.CutId;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.catalog.Keyspace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** Takes one cut after the other, reads it at any copies, and hands its records to a judge. */
final class CutUser {
  /** Judges a cut, which was asked for and answered at these times. */
  interface Judge {
    void judge(long invokedNanos, long returnedNanos, List<BackupRecord> records);
  }

  private final CrossWorld cross;
  private final UnaryOperator<StoreClient> detour;
  private final Judge judge;

  /** The keyspace as the node of the present cut knew it. */
  private Keyspace keyspace;

  /** The records of the present cut. */
  List<List<BackupRecord>> partitions = List.of();

  /** Tells whether it has taken enough cuts. */
  BooleanSupplier isDone;

  /**
   * @param detour may give the cut a slower way to its gateway
   */
  CutUser(CrossWorld cross, UnaryOperator<StoreClient> detour, Judge judge) {
    this.detour = detour;
    this.cross = cross;
    this.judge = judge;
    this.isDone = cross.cluster().machines()::isHealed;
  }

  void next() {
    if (!isDone.getAsBoolean()) cross.within(600, this::cut);
  }

  private void cut() {
    long invoked = cross.nowNanos();
    cross.<Cut.Result>ask(
        CrossWorld.TIMEOUT.multipliedBy(2),
        (store, result) -> {
          keyspace = cross.keyspaceAt(store);
          new Cut(detour.apply(store), keyspace, CrossWorld.TIMEOUT, result).start();
        },
        result -> {
          long returned = cross.nowNanos();
          if (result.orElse(null) instanceof Cut.Taken taken) {
            partitions = new ArrayList<>();
            taken.id().indices().forEach(any -> partitions.add(new ArrayList<>()));
            read(
                taken.id(),
                0,
                cross.rules().cut().firstPosition(),
                () ->
                    judge.judge(
                        invoked, returned, partitions.stream().flatMap(List::stream).toList()));
          } else {
            next();
          }
        });
  }

  private void read(CutId cut, int partition, String from, Runnable onWhole) {
    if (partition == cut.indices().size()) {
      cross.cluster().machines().count("cut_read");
      onWhole.run();
      close(cut);
      return;
    }
    Duration patience = Duration.ofMillis(300);
    Keyspace.Group group = keyspace.groups().get(partition);
    String node = List.copyOf(group.nodes()).get(cross.chance().nextInt(group.nodes().size()));
    cross.<Answer>ask(
        patience,
        (store, answer) ->
            store.submitAt(group.id(), node, cut.read(partition, from), patience, answer),
        answer -> {
          ExportPage page = answer.flatMap(CutId::page).orElse(null);
          if (page == null) {
            if (cross.chance().nextInt(4) == 0) close(cut);
            else read(cut, partition, from, onWhole);
            return;
          }
          partitions.get(partition).addAll(page.records());
          if (page.next().equals(ExportRequest.END))
            read(cut, partition + 1, cross.rules().cut().firstPosition(), onWhole);
          else read(cut, partition, page.next(), onWhole);
        });
  }

  private void close(CutId cut) {
    cross.<Boolean>ask(
        CrossWorld.TIMEOUT,
        (store, done) -> cut.close(store, keyspace, CrossWorld.TIMEOUT, () -> done.accept(true)),
        any -> next());
  }
}
