package folkmoot.protocol.client;

import folkmoot.protocol.Internal;
import folkmoot.protocol.load.LoadPage;
import folkmoot.protocol.load.StagedContent;
import java.util.Arrays;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Asks one copy of a Raft partition to stage records. It makes no entry, travels as a call to the
 * engine, and can be repeated.
 */
@Internal
public sealed interface LoadCall {
  String PAGE = "load-page";
  String SEAL = "load-seal";

  /** Returns the index of the entry that has opened the load. */
  long load();

  Operation.EngineCall toCall();

  /**
   * Brings the next records.
   *
   * @param number counts from 0
   * @param records as {@link LoadPage} has them, in the order of their keys
   */
  @SuppressWarnings("ArrayRecordComponent") // Nobody changes or compares it.
  record Page(long load, long number, byte[] records) implements LoadCall {
    @Override
    public Operation.EngineCall toCall() {
      return new Operation.EngineCall(PAGE, load + "/" + number, new TreeMap<>(), records, false);
    }
  }

  /** Ends the pages. The copy checks its files, and keeps them until the log ends the load. */
  record Seal(StagedContent content) implements LoadCall {
    @Override
    public long load() {
      return content.load();
    }

    @Override
    public Operation.EngineCall toCall() {
      String key = content.load() + "/" + content.records() + "/" + content.hash();
      return new Operation.EngineCall(SEAL, key, new TreeMap<>(), new byte[0], false);
    }
  }

  /** Returns nothing for another call. */
  static Optional<LoadCall> of(Operation.EngineCall call) {
    if (!call.verb().equals(PAGE) && !call.verb().equals(SEAL)) return Optional.empty();
    long[] numbers = Arrays.stream(call.key().split("/", -1)).mapToLong(Long::parseLong).toArray();
    return Optional.of(
        call.verb().equals(PAGE)
            ? new Page(numbers[0], numbers[1], call.body())
            : new Seal(new StagedContent(numbers[0], numbers[1], numbers[2])));
  }
}
