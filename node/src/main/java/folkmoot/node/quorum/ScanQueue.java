package folkmoot.node.quorum;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Runs the scans of a partition, and lets the other messages of its replica pass after each one
 * that has read much. A scan that finds only deleted keys goes on in a later turn, until its
 * deadline.
 */
final class ScanQueue {
  private record Pending(ClientRequest request, ScanRange rest, long deadlineNanos) {}

  private final ReplicaDependencies dependencies;
  private final PartitionReader reader;
  private final Answers answers;
  private final Runnable resumeLater;
  private final Deque<Pending> waiting = new ArrayDeque<>();
  private boolean isPaused;

  /**
   * Creates an empty queue.
   *
   * @param resumeLater calls {@link #resume} after the messages that wait now
   */
  ScanQueue(
      ReplicaDependencies dependencies,
      PartitionReader reader,
      Answers answers,
      Runnable resumeLater) {
    this.dependencies = dependencies;
    this.reader = reader;
    this.answers = answers;
    this.resumeLater = resumeLater;
  }

  void add(ClientRequest request, ScanRange range) {
    waiting.add(
        new Pending(request, range, dependencies.clock().nanos() + request.timeLeft().toNanos()));
    if (!isPaused) resume();
  }

  void resume() {
    isPaused = false;
    while (!isPaused && !waiting.isEmpty()) {
      Pending scan = waiting.remove();
      if (dependencies.clock().nanos() - scan.deadlineNanos() <= 0) isPaused = read(scan);
    }
    if (isPaused) resumeLater.run();
  }

  /** Returns true if it has read much. */
  private boolean read(Pending scan) {
    PartitionReader.Found found = reader.scan(scan.rest(), answers.wallMicros());
    ClientRequest request = scan.request();
    if (found.rest().isPresent())
      waiting.add(new Pending(request, found.rest().get(), scan.deadlineNanos()));
    else
      dependencies
          .budget()
          .answer(
              request,
              new ClientReply.Page(
                  request.requestId(),
                  found.items(),
                  found.hasMore(),
                  0,
                  ReadLevel.EVENTUAL,
                  answers.served()));
    return found.hasReadMuch();
  }

  /** Sends all scans that wait to another copy. */
  void redirectAll() {
    while (!waiting.isEmpty()) dependencies.redirect().accept(waiting.remove().request());
  }
}
