package folkmoot.protocol.saga;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encodes the record and the steps of a saga: a version byte, then their fields in order, as a
 * {@link ByteWriter} writes them.
 */
public final class SagaCodec {
  private static final int VERSION = 1;

  /**
   * In this version of the steps, each call ends with its inputs, and each step with its result.
   */
  private static final int WITH_RESULTS = 2;

  /** In this version of the record, the header ends with a trace. */
  private static final int WITH_TRACE = 2;

  private SagaCodec() {}

  public static byte[] encode(Saga saga) {
    Saga.Header header = saga.header();
    ByteWriter into = new ByteWriter().code(header.trace().isPresent() ? WITH_TRACE : VERSION);
    into.text(header.id()).text(header.name());
    into.bits(header.request().high()).bits(header.request().low()).number(header.steps());
    into.number(header.createdMillis()).number(header.deadlineMillis());
    header.trace().ifPresent(into::text);
    into.code(saga.state().ordinal()).number(saga.step()).number(saga.failures());
    into.text(saga.waitsFor()).text(saga.lastError()).text(saga.cause());
    into.list(
        saga.notes(),
        note ->
            into.number(note.step()).flag(note.isDone()).text(note.text()).number(note.atMillis()));
    // The record of a saga without warnings ends here.
    if (!saga.warnings().isEmpty()) into.list(saga.warnings(), into::text);
    return into.toBytes();
  }

  public static Saga saga(byte[] bytes) {
    boolean hasTrace = bytes.length > 0 && bytes[0] == WITH_TRACE;
    return ByteReader.readAll(
        bytes, from -> saga(checked(from, hasTrace ? WITH_TRACE : VERSION), hasTrace));
  }

  private static Saga saga(ByteReader from, boolean hasTrace) {
    Saga.Header header =
        new Saga.Header(
            from.text(),
            from.text(),
            new Digest(from.bits(), from.bits()),
            from.smallNumber(),
            from.number(),
            from.number(),
            hasTrace ? Optional.of(from.text()) : Optional.empty());
    return new Saga(
        header,
        from.oneOf(Saga.State.values()),
        from.smallNumber(),
        from.smallNumber(),
        from.text(),
        from.text(),
        from.text(),
        from.list(() -> new Saga.Note(from.smallNumber(), from.flag(), from.text(), from.number())),
        from.hasMore() ? from.list(from::text) : List.of());
  }

  public static byte[] encode(List<SagaStep> steps) {
    boolean hasResults = steps.stream().anyMatch(SagaStep::keepsResult);
    ByteWriter into = new ByteWriter().code(hasResults ? WITH_RESULTS : VERSION);
    return into.list(steps, step -> write(step, hasResults, into)).toBytes();
  }

  private static void write(SagaStep step, boolean hasResults, ByteWriter into) {
    write(step.action(), hasResults, into.text(step.name()));
    into.flag(step.compensation().isPresent());
    step.compensation().ifPresent(task -> write(task, hasResults, into));
    into.number(step.timeout().toMillis()).number(step.retries());
    if (hasResults) into.flag(step.keepsResult()).text(step.result().orElse(""));
  }

  private static void write(SagaStep.Task task, boolean hasResults, ByteWriter into) {
    switch (task) {
      case SagaStep.Txn txn ->
          into.flag(true)
              .text(txn.group())
              .block(StoreCommandCodec.encode(new StoreCommand.Transact(txn.transaction())));
      case SagaStep.Call call ->
          into.flag(false)
              .text(call.participant())
              .text(call.method())
              .text(call.path())
              .block(call.body());
    }
    if (task instanceof SagaStep.Call call && hasResults)
      into.list(
          List.copyOf(call.inputs().entrySet()),
          input -> into.text(input.getKey()).text(input.getValue()));
  }

  public static List<SagaStep> steps(byte[] bytes) {
    boolean hasResults = bytes.length > 0 && bytes[0] == WITH_RESULTS;
    return ByteReader.readAll(
        bytes,
        from ->
            checked(from, hasResults ? WITH_RESULTS : VERSION).list(() -> step(from, hasResults)));
  }

  private static SagaStep step(ByteReader from, boolean hasResults) {
    return new SagaStep(
        from.text(),
        task(from, hasResults),
        from.flag() ? Optional.of(task(from, hasResults)) : Optional.empty(),
        Duration.ofMillis(from.number()),
        from.smallNumber(),
        hasResults && from.flag(),
        Optional.of(hasResults ? from.text() : "").filter(json -> !json.isEmpty()));
  }

  private static SortedMap<String, String> inputs(ByteReader from) {
    SortedMap<String, String> inputs = new TreeMap<>();
    from.list(() -> Map.entry(from.text(), from.text()))
        .forEach(input -> inputs.put(input.getKey(), input.getValue()));
    return inputs;
  }

  private static SagaStep.Task task(ByteReader from, boolean hasResults) {
    if (!from.flag())
      return new SagaStep.Call(
          from.text(),
          from.text(),
          from.text(),
          from.block(),
          hasResults ? inputs(from) : new TreeMap<>());
    String group = from.text();
    if (StoreCommandCodec.decode(from.block()) instanceof StoreCommand.Transact command)
      return new SagaStep.Txn(group, command.transaction());
    throw new IllegalArgumentException("a step has a command that is no transaction");
  }

  private static ByteReader checked(ByteReader from, int expected) {
    int version = from.code();
    if (version != expected) throw new IllegalArgumentException("a saga of version " + version);
    return from;
  }
}
