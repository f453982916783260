package folkmoot.node.pbft;

import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.store.BatchEnd;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.pbft.Batch;
import folkmoot.protocol.pbft.Certificate;
import folkmoot.protocol.pbft.ClientOperation;
import folkmoot.protocol.pbft.ExchangeRule;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.pbft.OperationResult;
import folkmoot.protocol.pbft.PartialReads;
import folkmoot.protocol.pbft.PbftMessage.Commit;
import folkmoot.protocol.pbft.PbftMessage.Request;
import folkmoot.protocol.pbft.Signed;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Executes committed batches in the order of their numbers, and collects what their operations came
 * to. Nothing that belongs to this node alone reaches the state: entries have the time of their
 * batch, and their indices are counted in the state itself.
 */
final class BatchExecutor {
  /** Every entry of the state machine has this term. */
  private static final long TERM = 1;

  /** Is told what the batches came to. */
  interface Listener {
    /** A request was executed. */
    void answered(Signed<Request> request, long sequence, List<OperationResult> results);

    /** The state is that after this batch. */
    void executed(long sequence, Hash history);
  }

  /** A request whose results are not complete. */
  private static final class Run {
    private final Signed<Request> request;
    private final long sequence;
    private final OperationResult[] results;
    private int open;

    Run(Signed<Request> request, long sequence) {
      this.request = request;
      this.sequence = sequence;
      this.open = request.message().operations().size();
      this.results = new OperationResult[open];
    }
  }

  /** Where the result of an operation belongs. */
  private record Slot(Run run, int position) {
    ClientOperation operation() {
      return run.request.message().operations().get(position);
    }

    /** The mark has the first place. */
    boolean isPartialRead() {
      return position > 0
          && operation() instanceof ClientOperation.Read
          && PartialReads.areAllowedBy(run.request.message());
    }
  }

  private final Promises promises;
  private final ExchangeRule rule;
  private final ActorRef<StateMachine.Command> stateMachine;
  private final ActorRef<StateMachine.Event> replyTo;
  private final Listener listener;

  /** The writes that the state machine was sent, by their order; null ends a batch. */
  private final Deque<Optional<Slot>> writes = new ArrayDeque<>();

  private final SortedMap<Long, Slot> reads = new TreeMap<>();
  private final SortedMap<Long, List<Slot>> partialReads = new TreeMap<>();
  private final SortedMap<Long, Runnable> afterBatch = new TreeMap<>();

  /** Which batch an operation ends, of those that may not be durable in the state. */
  private final TreeMap<Long, Long> batchEnds = new TreeMap<>();

  private long flushed;
  private long readTokens;
  private long sent;
  private long sentIndex;
  private BatchEnd last;
  private boolean paused;

  /**
   * @param replyTo is where the state machine answers reads
   * @param last batch in the state
   * @param index of the last operation in the state
   */
  BatchExecutor(
      Promises promises,
      ExchangeRule rule,
      ActorRef<StateMachine.Command> stateMachine,
      ActorRef<StateMachine.Event> replyTo,
      Listener listener,
      BatchEnd last,
      long index) {
    this.promises = promises;
    this.rule = rule;
    this.stateMachine = stateMachine;
    this.replyTo = replyTo;
    this.listener = listener;
    installed(last, index);
  }

  /** The state is another one, of another member. */
  void installed(BatchEnd end, long index) {
    last = end;
    sent = end.sequence();
    flushed = sent;
    batchEnds.clear();
    sentIndex = index;
    paused = false;
    writes.clear();
    reads.clear();
    partialReads.clear();
  }

  /** The number of the last batch whose results are known. */
  long executed() {
    return last.sequence();
  }

  /** The number of the last batch that the state machine was sent. */
  long sent() {
    return sent;
  }

  /** Returns the number of the last batch that is durable in the state. */
  long flushed() {
    return flushed;
  }

  /** The state up to this operation survives a crash. */
  void flushedThrough(long index) {
    Map.Entry<Long, Long> end = batchEnds.floorEntry(index);
    if (end == null) return;
    flushed = end.getValue();
    batchEnds.headMap(index, true).clear();
  }

  /** Tells whether the next batch is the stop sign: the state is the last one of this epoch. */
  boolean isStopped() {
    return promises
        .committed(sent + 1)
        .filter(proof -> rule.stopsAt(proof.message().digest()))
        .isPresent();
  }

  BatchEnd last() {
    return last;
  }

  /** Executes nothing more until another state is installed. */
  void pause() {
    paused = true;
  }

  boolean isPaused() {
    return paused;
  }

  /** Runs it when the state machine was sent all up to this batch, and nothing after it. */
  void after(long sequence, Runnable action) {
    if (sequence == sent) action.run();
    else afterBatch.merge(sequence, action, BatchExecutor::both);
  }

  private static Runnable both(Runnable one, Runnable other) {
    return () -> {
      one.run();
      other.run();
    };
  }

  /** The batch that is committed and missing, if it is the next one to be executed. */
  Optional<Hash> missing() {
    return promises
        .committed(sent + 1)
        .map(proof -> proof.message().digest())
        .filter(digest -> bytes(sent + 1, digest).isEmpty());
  }

  /**
   * Another member has found a batch.
   *
   * @return what makes it the next one to be executed; empty if another batch is missing, or none
   */
  Optional<LogRecord.Stored> found(byte[] batch) {
    // A faulty primary can propose one batch for several numbers.
    return missing()
        .filter(Hash.of(batch)::equals)
        .map(digest -> new LogRecord.Stored(sent + 1, digest, batch));
  }

  private Optional<byte[]> bytes(long sequence, Hash digest) {
    return digest.equals(Hash.ZERO)
        ? Optional.of(MessageCodec.encode(new Batch(0, List.of())))
        : promises.batch(sequence, digest);
  }

  /** Executes all batches that are next and known. */
  void proceed() {
    while (!paused && !isStopped()) {
      Optional<Certificate<Commit>> next = promises.committed(sent + 1);
      if (next.isEmpty()) return;
      Hash digest = next.get().message().digest();
      Optional<byte[]> bytes = bytes(sent + 1, digest);
      if (bytes.isEmpty()) return;
      execute(sent + 1, digest, MessageCodec.decodeBatch(bytes.get()));
      sent++;
      Runnable action = afterBatch.remove(sent);
      afterBatch.headMap(sent).clear();
      if (action != null) action.run();
    }
  }

  private void execute(long sequence, Hash digest, Batch batch) {
    List<LogEntry> entries = new ArrayList<>();
    List<Slot> queries = new ArrayList<>();
    List<List<Slot>> laterReads = new ArrayList<>();
    for (Signed<Request> request : batch.requests()) {
      Run run = new Run(request, sequence);
      List<Slot> partial = new ArrayList<>();
      List<ClientOperation> operations = request.message().operations();
      for (int position = 0; position < operations.size(); position++) {
        Slot slot = new Slot(run, position);
        if (operations.get(position) instanceof ClientOperation.Write write) {
          entries.add(entry(batch.timeMillis(), request, write.command()));
          writes.add(Optional.of(slot));
        } else if (slot.isPartialRead()) {
          partial.add(slot);
        } else {
          queries.add(slot);
        }
      }
      if (!partial.isEmpty()) queries.add(partial.remove(0));
      if (!partial.isEmpty()) laterReads.add(partial);
    }
    byte[] end = StoreCommandCodec.encode(new StoreCommand.EndBatch(sequence, digest.bytes()));
    entries.add(
        LogEntry.of(TERM, ++sentIndex, batch.timeMillis(), LogEntry.Kind.COMMAND, "", 0, end));
    writes.add(Optional.empty());
    stateMachine.tell(new StateMachine.Apply(entries));
    queries.forEach(this::ask);
    laterReads.forEach(this::askWhileThereIsRoom);
  }

  private LogEntry entry(long timeMillis, Signed<Request> request, byte[] command) {
    return LogEntry.of(
        TERM,
        ++sentIndex,
        timeMillis,
        LogEntry.Kind.COMMAND,
        request.signer(),
        request.message().number(),
        command);
  }

  private void ask(Slot slot) {
    reads.put(++readTokens, slot);
    ClientOperation operation = slot.operation();
    switch (operation) {
      case ClientOperation.Read read ->
          stateMachine.tell(new StateMachine.ReadKey(readTokens, read.key(), replyTo));
      case ClientOperation.Scan scan ->
          stateMachine.tell(new StateMachine.ScanKeys(readTokens, scan.range(), replyTo));
      case ClientOperation.Write _ ->
          throw new IllegalArgumentException("a write is no read: " + operation);
    }
  }

  private void askWhileThereIsRoom(List<Slot> slots) {
    partialReads.put(++readTokens, slots);
    List<String> keys =
        slots.stream().map(slot -> ((ClientOperation.Read) slot.operation()).key()).toList();
    stateMachine.tell(new StateMachine.ReadKeys(readTokens, keys, PartialReads.BYTES, replyTo));
  }

  /** The state machine has applied a batch. */
  void applied(StateMachine.Applied applied) {
    for (StateMachine.Result result : applied.results())
      writes
          .remove()
          .ifPresent(slot ->
              fill(
                  slot,
                  new OperationResult.Written(result.outcome().withBase(applied.versionBase()))));
    last = applied.lastBatch();
    batchEnds.put(applied.throughIndex(), last.sequence());
    listener.executed(last.sequence(), Hash.ofDigest(last.history()));
  }

  /** The state machine has answered a read. */
  void read(StateMachine.KeyRead read) {
    Slot slot = reads.remove(read.token());
    if (slot == null) return;
    fill(
        slot,
        read.value()
            .<OperationResult>map(
                found -> new OperationResult.Found(found.version(), found.value()))
            .orElseGet(OperationResult.Absent::new));
  }

  /** The state machine has answered a scan, or partial reads. */
  void scanned(StateMachine.RangeScanned scanned) {
    List<Slot> slots = partialReads.remove(scanned.token());
    if (slots != null) fillAll(slots, scanned.page().items());
    Slot slot = reads.remove(scanned.token());
    if (slot == null) return;
    fill(
        slot,
        new OperationResult.Page(
            scanned.page().items(), scanned.page().more(), scanned.shownIndex()));
  }

  private void fillAll(List<Slot> slots, List<ScanRange.Item> items) {
    for (int i = 0; i < slots.size(); i++)
      fill(slots.get(i), i < items.size() ? resultOf(items.get(i)) : new OperationResult.Unread());
  }

  private static OperationResult resultOf(ScanRange.Item item) {
    return item.version() == 0
        ? new OperationResult.Absent()
        : new OperationResult.Found(item.version(), item.value());
  }

  private void fill(Slot slot, OperationResult result) {
    Run run = slot.run();
    run.results[slot.position()] = result;
    if (--run.open == 0) listener.answered(run.request, run.sequence, Arrays.asList(run.results));
  }
}
