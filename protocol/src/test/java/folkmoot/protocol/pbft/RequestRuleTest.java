package folkmoot.protocol.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.load.LoadStep;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.once.Turn;
import folkmoot.protocol.pbft.PbftMessage.Request;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommand.After;
import folkmoot.protocol.store.StoreCommand.Delete;
import folkmoot.protocol.store.StoreCommand.Once;
import folkmoot.protocol.store.StoreCommand.OpenSession;
import folkmoot.protocol.store.StoreCommandCodec;
import folkmoot.protocol.stream.StreamRule;
import folkmoot.protocol.token.Point;
import folkmoot.protocol.token.SessionToken;
import folkmoot.protocol.watch.HistoryBounds;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RequestRuleTest {
  private static final ClientOperation READ = new ClientOperation.Read("k");
  private static final Delete DELETE = new Delete("k");
  private static final Optional<Turn> TURN = Optional.of(new Turn(1, 1, 1));

  private static Optional<String> objection(List<ClientOperation> operations) {
    return RequestRule.strict().objection("client", new Request(1, 1, operations));
  }

  /** The write is not the first operation: the rule must look at all of them. */
  private static Optional<String> objection(StoreCommand command) {
    return objection(List.of(READ, new ClientOperation.Write(StoreCommandCodec.encode(command))));
  }

  private static Once withKey(Keeping keeping, Optional<Turn> turn) {
    Keyed key =
        new Keyed(
            new Digest(1, 2),
            new Digest(3, 4),
            1,
            "n0",
            keeping,
            Optional.empty(),
            Optional.empty(),
            false);
    return new Once(turn, Optional.of(key), DELETE);
  }

  @Test
  void aRequestHasOneTo256Operations() {
    assertThat(objection(List.of())).contains("it has no operation");
    assertThat(objection(List.of(READ))).isEmpty();
    assertThat(objection(writes(256, DELETE))).isEmpty();
    assertThat(objection(writes(257, DELETE))).contains("it has too many operations");
  }

  @Test
  void aClientMayEndTheHistoryButNotChooseItsSize() {
    assertThat(objection(EndOfHistory.operations())).isEmpty();
    for (HistoryBounds bounds :
        List.of(HistoryBounds.DEFAULT, new HistoryBounds(1, 1).withReferences())) {
      byte[] command = StoreCommandCodec.encode(new StoreCommand.KeepHistory(bounds));
      assertThat(objection(List.of(new ClientOperation.Write(command)))).isPresent();
    }
    assertThat(objection(Collections.nCopies(2, EndOfHistory.operations().get(0)))).isPresent();
  }

  @Test
  void noClientOrdersAllMembersToDiscardTheirState() {
    ExportRequest discard =
        new ExportRequest(1, 1, ExportRequest.START, ExportRequest.Purpose.DISCARD);

    assertThat(objection(List.of(new ClientOperation.Scan(discard.asScan())))).isPresent();
    assertThat(objection(List.of(new ClientOperation.Scan(ExportRequest.first(1).asScan()))))
        .isEmpty();
  }

  private static List<ClientOperation> writes(int count, StoreCommand.Change change) {
    byte[] command = StoreCommandCodec.encode(new Once(TURN, Optional.empty(), change));
    return Collections.nCopies(count, new ClientOperation.Write(command));
  }

  /** One request must not make every member build a huge answer. */
  @Test
  void theResultsOfARequestHaveAtMost16MiB() {
    String refused = "its results may be too large";
    assertThat(objection(Collections.nCopies(64, READ))).isEmpty();
    assertThat(objection(Collections.nCopies(65, READ))).contains(refused);
    int most = 16 << 20;
    assertThat(objection(List.of(scan(most)))).isEmpty();
    assertThat(objection(List.of(scan(most + 1)))).contains(refused);
    assertThat(objection(writes(1, transaction(most)))).isEmpty();
    assertThat(objection(writes(1, transaction(most + 1)))).contains(refused);
  }

  private static ClientOperation scan(int mostBytes) {
    return new ClientOperation.Scan(new ScanRange("", Optional.empty(), 1, mostBytes));
  }

  private static StoreCommand.Transact transaction(int mostResultBytes) {
    return new StoreCommand.Transact(
        new Transaction(List.of(), List.of(), List.of(), mostResultBytes));
  }

  @Test
  void theWritesOfARequestHaveAtMost1MiB() {
    StoreCommand.Put put = new StoreCommand.Put("k", new byte[300_000]);
    assertThat(objection(writes(3, put))).isEmpty();
    assertThat(objection(writes(4, put))).contains("its writes are too large");
  }

  /** A faulty client could repeat a write that has no place, or write in the name of others. */
  @Test
  void aWriteHasAPlaceInASession() {
    assertThat(objection(new Once(TURN, Optional.empty(), DELETE))).isEmpty();
    String refused = "a write has no place in a session";
    assertThat(objection(DELETE)).contains(refused);
    assertThat(objection(withKey(PbftLimits.IDEMPOTENCY_KEYS, Optional.empty()))).contains(refused);
    assertThat(objection(new StoreCommand.EndBatch(1, new byte[32]))).contains(refused);
  }

  @Test
  void aClientAwaitsAtMost4096WritesOfASession() {
    Once last = new Once(Optional.of(new Turn(1, 4100, 5)), Optional.empty(), DELETE);
    Once tooFar = new Once(Optional.of(new Turn(1, 4101, 5)), Optional.empty(), DELETE);
    assertThat(objection(last)).isEmpty();
    assertThat(objection(tooFar)).contains("too many writes of the session are awaited");
  }

  @Test
  void aClientOpensOnlySessionsOfItsOwn() {
    String refused = "it opens a session that is not its own, or for another time";
    Keeping keeping = PbftLimits.SESSIONS;
    assertThat(objection(new OpenSession(keeping, Optional.of("client")))).isEmpty();
    assertThat(objection(new OpenSession(keeping, Optional.of("other")))).contains(refused);
    assertThat(objection(new OpenSession(keeping))).contains(refused);
    Keeping longer = new Keeping(keeping.most(), keeping.millis() + 1);
    assertThat(objection(new OpenSession(longer, Optional.of("client")))).contains(refused);
  }

  @Test
  void allIdempotencyKeysAreRememberedForTheSameTime() {
    Keeping keeping = PbftLimits.IDEMPOTENCY_KEYS;
    Keeping shorter = new Keeping(keeping.most(), keeping.millis() - 1);
    assertThat(objection(withKey(keeping, TURN))).isEmpty();
    assertThat(objection(withKey(shorter, TURN)))
        .contains("an idempotency key is to be remembered for another time");
  }

  @Test
  void theKeysOfEarlierFormatsStayValid() {
    assertThat(objection(withKey(new Keeping(100_000, 600_000), TURN))).isEmpty();
    assertThat(objection(withKey(new Keeping(100_000, 600_000, 32 << 20, false, 0), TURN)))
        .isEmpty();
    assertThat(objection(withKey(Keeping.ofKeys(100_000, 600_000, 32 << 20), TURN))).isEmpty();
    assertThat(objection(withKey(Keeping.ofKeys(100_000, 600_000, 1), TURN))).isPresent();
  }

  @Test
  void noClientMaySkipPositions() {
    byte[] command =
        StoreCommandCodec.encode(
            new StoreCommand.Once(TURN, Optional.empty(), new StoreCommand.SkipPositions(1)));
    Request request = new Request(1, 1, List.of(new ClientOperation.Write(command)));
    assertThat(RequestRule.ofEntities().objection("n1", request))
        .contains("a write skips positions of streams");
  }

  private static Request requestWith(Keeping keeping) {
    return new Request(
        1, 1, List.of(new ClientOperation.Write(StoreCommandCodec.encode(withKey(keeping, TURN)))));
  }

  @Test
  void aWriteDoesNotWaitForAnotherGroup() {
    After after = new After(SessionToken.EMPTY.and("other", new Point(1, 1)), DELETE);
    assertThat(objection(new Once(TURN, Optional.empty(), after)))
        .contains("a write depends on another group");
  }

  @Test
  void aWriteDoesNotBypassTheHistory() {
    StoreCommand.Load load = new StoreCommand.Load(new StoreCommand.PutAll(new TreeMap<>()));
    assertThat(objection(new Once(TURN, Optional.empty(), load)))
        .contains("a write bypasses the history");
    assertThat(
            objection(new Once(TURN, Optional.empty(), new StoreCommand.Loading(LoadStep.open(1)))))
        .contains("a write bypasses the history");
  }

  /** The limits on results and appends do not look into one. */
  @Test
  void aWriteIsNoBundle() {
    StoreCommand.Bundle bundle = new StoreCommand.Bundle(List.of(DELETE));
    assertThat(objection(new Once(TURN, Optional.empty(), bundle))).contains("a write is a bundle");
  }

  @Test
  void aWriteFreezesNothing() {
    StoreCommand.Holding freeze = new StoreCommand.Holding(new HoldCommand.Freeze(1, 1000));
    assertThat(objection(new Once(TURN, Optional.empty(), freeze))).contains("a write holds keys");
  }

  /** A faulty client can sign any bytes as a write. The rule must not fail by them. */
  @Test
  void aDamagedWriteIsJudged() {
    byte[] write = StoreCommandCodec.encode(withKey(PbftLimits.IDEMPOTENCY_KEYS, TURN));
    Damage.flipEachBit(write, RequestRuleTest::assertJudged);
    Damage.changeLength(write, RequestRuleTest::assertJudged);
    assertThat(objection(List.of(new ClientOperation.Write(new byte[] {1, 127})))).isPresent();
  }

  private static void assertJudged(byte[] write) {
    assertThat(Damage.read(write, bytes -> objection(List.of(new ClientOperation.Write(bytes)))))
        .isPresent();
  }

  @Test
  void noRequestAppendsToAStream() {
    assertThat(
            objection(
                writes(
                    1,
                    new StoreCommand.Transact(
                        StreamRule.STANDARD.append("s", Optional.empty(), List.of())))))
        .contains("it appends to a stream");
  }
}
