package folkmoot.gateway.hold;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Names the snapshots of a cut.
 *
 * @param firstGroup tells a keyspace from a later one with its name
 * @param indices of the last entry in the snapshot of each partition
 */
public record CutId(String firstGroup, long snapshot, List<Long> indices) {
  /** Lies behind all records: a read from here only keeps a snapshot open. */
  private static final String PAST_RECORDS = "fe";

  public String text() {
    ByteWriter into = new ByteWriter().text(firstGroup).bits(snapshot);
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(into.list(indices, into::number).toBytes());
  }

  /** Returns nothing if the text is not that of a cut. */
  public static Optional<CutId> parse(String text) {
    try {
      return Optional.of(
          ByteReader.readAll(
              Base64.getUrlDecoder().decode(text),
              from -> new CutId(from.text(), from.bits(), from.list(from::number))));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  public boolean isOf(Keyspace keyspace) {
    return keyspace.groups().get(0).id().equals(firstGroup)
        && keyspace.groups().size() == indices.size();
  }

  /** Returns the read of a page. It waits for the entry of the cut, and opens no snapshot. */
  public Operation read(int partition, String from) {
    return read(partition, from, ExportRequest.PAGE_BYTES);
  }

  /** Does the same for a page of another size. */
  public Operation read(int partition, String from, int pageBytes) {
    long index = indices.get(partition);
    return new Operation.Scan(
        new ExportRequest(snapshot, index, from).asScan(pageBytes),
        ReadLevel.EVENTUAL,
        index,
        Optional.empty());
  }

  /**
   * Tells what a renewal has found.
   *
   * @param isOpen each partition has a copy with the snapshot
   * @param refusal is present if the cut may still be open, but its copies were busy or silent
   */
  public record Renewal(boolean isOpen, Optional<Answer> refusal) {
    /** Takes one item for each partition that has not confirmed. An empty one has lost the cut. */
    private static Renewal of(List<Optional<Answer>> refusals) {
      boolean isRefused = !refusals.isEmpty() && !refusals.contains(Optional.empty());
      return new Renewal(refusals.isEmpty(), isRefused ? refusals.get(0) : Optional.empty());
    }
  }

  /** Keeps the snapshots of all copies open. */
  public void renew(
      StoreClient store, Keyspace keyspace, Duration timeout, Consumer<Renewal> then) {
    askAllCopies(store, keyspace, PAST_RECORDS, timeout, then);
  }

  /** Closes the snapshots. A copy that does not hear of it closes its own after a while. */
  public void close(StoreClient store, Keyspace keyspace, Duration timeout, Runnable then) {
    askAllCopies(store, keyspace, ExportRequest.END, timeout, any -> then.run());
  }

  /** Goes on as soon as one copy of each partition has confirmed, so a dead node delays nothing. */
  private void askAllCopies(
      StoreClient store, Keyspace keyspace, String from, Duration timeout, Consumer<Renewal> then) {
    List<Optional<Answer>> refusals = new ArrayList<>();
    Countdown partitions =
        new Countdown(indices.size(), isOpen -> then.accept(Renewal.of(refusals)));
    for (int partition = 0; partition < indices.size(); partition++) {
      Keyspace.Group group = keyspace.groups().get(partition);
      Set<String> unanswered = new HashSet<>(group.nodes());
      CutAnswers others = new CutAnswers(store, group);
      for (String node : group.nodes())
        store.submitAt(
            group.id(),
            node,
            read(partition, from),
            timeout,
            answer -> {
              if (!unanswered.remove(node)) return;
              boolean isOpen = page(answer).isPresent();
              if (isOpen) unanswered.clear();
              else others.add(node, answer);
              if (!unanswered.isEmpty()) return;
              if (!isOpen) refusals.add(others.refusal());
              partitions.count(isOpen);
            });
    }
  }

  /** A copy that is busy may still have the cut. */
  public static boolean isBusy(Answer answer) {
    return answer instanceof Answer.TooMany
        || answer.clientReply().orElse(null) instanceof ClientReply.Overloaded;
  }

  /** Returns the page that a copy has read; nothing if it lacks the cut, or has not answered. */
  public static Optional<ExportPage> page(Answer answer) {
    return answer.clientReply().orElse(null) instanceof ClientReply.Page page
            && !page.items().isEmpty()
        ? Optional.of(ExportPage.of(page.items().get(0)))
            .filter(read -> read.status() == ExportPage.Status.READ)
        : Optional.empty();
  }
}
