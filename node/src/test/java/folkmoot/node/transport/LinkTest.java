package folkmoot.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.CountedHeap;
import folkmoot.protocol.Release;
import folkmoot.protocol.faults.Impairment;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.NodeHeartbeat;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.membership.Start;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.wire.LinkMessage;
import folkmoot.protocol.wire.WireMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.testkit.typed.CapturedLogEvent;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.event.Level;

/** One link, message by message: {@link #node1} speaks, {@link #node2} listens. */
@Tag("long")
class LinkTest {
  private static final String CLUSTER = "c0ffee";
  private static final String ADDRESS = "127.0.0.1:14001";
  private static final Hello HELLO = WireSamples.hello(false);
  private static final WireMessage BEAT = new NodeHeartbeat(1, 0);
  private static final WireMessage VOTE =
      new RaftMessage.RequestPreVote("default", 2, WireSamples.N1, 1, 1);
  private static final WireMessage HEARTBEAT =
      new RaftMessage.AppendEntries("default", 1, WireSamples.N1, 1, 1, List.of(), 1, 1, true);
  private static final WireMessage ANSWER =
      new RaftMessage.AppendEntriesReply("default", 1, WireSamples.N1, true, 1, 0, 0, 0, 1);

  private final SendBudget budget =
      new SendBudget(CountedHeap.smallest().account(Share.LINKS).limitTo(4 << 20));
  private final List<Frame> frames = new ArrayList<>();
  private final List<Frame> expressFrames = new ArrayList<>();
  private final TestInbox<Transport.Command> transport = TestInbox.create();
  private final TestInbox<Transport.Received> raft = TestInbox.create();
  private final TestInbox<Transport.Received> hello = TestInbox.create();
  private final BehaviorTestKit<PeerConnection.Command> node1 = link(WireSamples.N1, 3, CLUSTER);
  private final BehaviorTestKit<PeerConnection.Command> node2 = link(WireSamples.N2, 1, CLUSTER);

  private final class TwoLanes implements FrameSender {
    @Override
    public void send(String toAddress, Frame frame) {
      frames.add(frame);
    }

    @Override
    public Optional<FrameSender> express() {
      return Optional.of((toAddress, frame) -> expressFrames.add(frame));
    }
  }

  private BehaviorTestKit<PeerConnection.Command> link(
      Voter self, long incarnation, String cluster) {
    TransportSettings settings = new TransportSettings(self, ADDRESS, incarnation, 400, 5000, 9);
    PeerConnection.Shared shared =
        new PeerConnection.Shared(
            settings,
            new TwoLanes(),
            new WireCodec(),
            Meters.NONE,
            transport.getRef(),
            new Transport.Resources(budget, () -> 0, Optional.empty()));
    return BehaviorTestKit.create(PeerConnection.create(ADDRESS, shared, wiring(cluster)));
  }

  private PeerConnection.Subscriptions wiring(String cluster) {
    TreeMap<String, Transport.Register> recipients = new TreeMap<>();
    recipients.put("raft/default", new Transport.Register("raft/default", raft.getRef()));
    recipients.put(Hello.CHANNEL, new Transport.Register(Hello.CHANNEL, hello.getRef()));
    return new PeerConnection.Subscriptions(cluster, recipients);
  }

  /** All wait in the mailbox together; then the link works it off. */
  private List<Frame> say(
      BehaviorTestKit<PeerConnection.Command> connection, WireMessage... messages) {
    frames.clear();
    expressFrames.clear();
    for (WireMessage message : messages)
      connection.run(new PeerConnection.Send(message, Delivery.PLAIN));
    while (connection.selfInbox().hasMessages()) connection.runOne();
    return List.copyOf(frames);
  }

  private void arrive(Frame frame) {
    node2.run(new PeerConnection.Receive(frame, true));
  }

  private List<WireMessage> heard(TestInbox<Transport.Received> inbox) {
    return inbox.getAllReceived().stream().map(Transport.Received::message).toList();
  }

  private int failures() {
    return transport.getAllReceived().stream()
        .mapToInt(it -> ((Transport.Failed) it).count())
        .sum();
  }

  @Test
  void messagesThatWaitShareAFrameInTheirOrder() {
    List<Frame> sent =
        say(node1, WireSamples.timeoutNow(1), WireSamples.timeoutNow(2), WireSamples.timeoutNow(3));
    assertThat(sent).hasSize(1);
    arrive(sent.get(0));
    assertThat(heard(raft))
        .containsExactly(
            WireSamples.timeoutNow(1), WireSamples.timeoutNow(2), WireSamples.timeoutNow(3));
  }

  private void tellNode1(WireMessage... messages) {
    List<Frame> both = new ArrayList<>(say(node2, messages));
    both.addAll(expressFrames);
    for (Frame frame : both) node1.run(new PeerConnection.Receive(frame, true));
  }

  private boolean goesExpress(WireMessage message) {
    return say(node1, message).isEmpty() && expressFrames.size() == 1;
  }

  private void beat(int times) {
    for (int beat = 0; beat < times; beat++) say(node1, BEAT);
  }

  @Test
  void aVotePassesAMessageInChunksAndBothArrive() {
    tellNode1(HELLO);
    List<Frame> chunks = say(node1, WireSamples.appendOf(2000), VOTE);
    assertThat(expressFrames).hasSize(1);
    arrive(chunks.get(0));
    arrive(expressFrames.get(0));
    chunks.subList(1, chunks.size()).forEach(this::arrive);
    assertThat(heard(raft)).hasSize(2).startsWith(VOTE);
    assertThat(failures()).isZero();
  }

  @Test
  void heartbeatsOfAGroupPassOnlyWhileItIsIdle() {
    tellNode1(HELLO);
    assertThat(goesExpress(BEAT)).isTrue();
    assertThat(goesExpress(HEARTBEAT)).isTrue();
    assertThat(goesExpress(WireSamples.appendOf(10))).isFalse();
    beat(ExpressLane.QUIET_BEATS);
    assertThat(goesExpress(HEARTBEAT)).isFalse();
    beat(ExpressLane.QUIET_BEATS);
    assertThat(goesExpress(HEARTBEAT)).isTrue();
    assertThat(goesExpress(ANSWER)).isTrue();
    tellNode1(WireSamples.appendOf(10));
    assertThat(goesExpress(ANSWER)).isFalse();
  }

  @Test
  void aGroupThatConfirmsManyReadsIsNotIdle() {
    tellNode1(HELLO);
    for (int round = 0; round < 3; round++) {
      beat(1);
      for (int sent = 0; sent < ExpressLane.MOST_PER_BEAT; sent++)
        assertThat(goesExpress(HEARTBEAT)).isTrue();
    }
    assertThat(goesExpress(HEARTBEAT)).isFalse();
    beat(1);
    assertThat(goesExpress(HEARTBEAT)).isFalse();
  }

  @Test
  void anInjectedCutStopsVotesToo() {
    tellNode1(HELLO);
    node1.run(new PeerConnection.Impaired(new Impairment(true, false, 0, 0, 0, 0), 1));
    assertThat(say(node1, VOTE, BEAT)).isEmpty();
    assertThat(expressFrames).isEmpty();
  }

  @Test
  void aSilentPeerGetsOnlyALimitedBacklogUntilItSpeaks() {
    WireMessage data = WireSamples.appendOf(4000);
    Backlog backlog = new Backlog();
    backlog.admits(data, Backlog.MOST_BYTES);
    assertThat(backlog.admits(data, 4000)).as("a burst is no silence").isTrue();
    for (int beat = 0; beat < Backlog.SILENT_BEATS; beat++) backlog.admits(BEAT, 10);
    assertThat(backlog.admits(data, 4000)).isFalse();
    assertThat(backlog.admits(BEAT, 10)).isTrue();
    assertThat(backlog.admits(HELLO, 100)).isTrue();
    backlog.heard();
    assertThat(backlog.admits(data, 4000)).isTrue();
  }

  /** Sends data until the window is full, and returns the frames that have left. */
  private List<Frame> fillTheWindow() {
    List<Frame> sent = new ArrayList<>();
    for (int bytes = 0; bytes <= SendWindow.LEAST_BYTES + 8000; bytes += 4000)
      sent.addAll(say(node1, WireSamples.appendOf(4000)));
    return sent;
  }

  @Test
  void aFullWindowLetsUrgentMessagesPassAndOpensByAConfirmation() {
    tellNode1(HELLO);
    List<Frame> sent = fillTheWindow();
    assertThat(say(node1, WireSamples.appendOf(10))).isEmpty();
    assertThat(goesExpress(VOTE)).isTrue();
    assertThat(say(node1, HELLO)).isNotEmpty();
    beat(2 * ExpressLane.QUIET_BEATS);
    assertThat(say(node1, HEARTBEAT)).as("it would pass the entries of its group").isEmpty();
    assertThat(expressFrames).isEmpty();

    sent.forEach(this::arrive);
    tellNode1();
    while (node1.selfInbox().hasMessages()) node1.runOne();
    frames.stream()
        .filter(frame -> frame.from().equals(WireSamples.N1))
        .toList()
        .forEach(this::arrive);

    assertThat(heard(raft)).endsWith(WireSamples.appendOf(10), HEARTBEAT);
  }

  @Test
  void aConfirmationPassesAFullWindowOnALinkWithAnInjectedFault() {
    tellNode1(HELLO);
    node1.run(new PeerConnection.Impaired(new Impairment(false, false, 0, 1e-9, 0, 0), 1));
    fillTheWindow();
    Frame any = say(node2, HELLO).get(0);
    byte[] position = Payloads.whole(new WireCodec().encode(new LinkMessage.Position(9)));

    node1.run(new PeerConnection.Receive(withPayload(any, position), true));

    Payload.Whole answer = (Payload.Whole) Payload.read(say(node1).get(0).payload()).get(0);
    assertThat(new WireCodec().decode(answer.message())).isEqualTo(new LinkMessage.Confirmation(9));
  }

  @Test
  void aSenderLearnsWhyItsMessageWasNotSent() {
    tellNode1(HELLO);
    fillTheWindow();
    List<Delivery.Refusal> refusals = new ArrayList<>();
    for (int subject : new int[] {1, 1})
      node1.run(new PeerConnection.Send(ANSWER, Delivery.once(subject).whenRefused(refusals::add)));
    for (int mebibytes = 1; mebibytes < 4; mebibytes++) fillTheWindow();
    node1.run(
        new PeerConnection.Send(
            WireSamples.appendOf(4000), Delivery.PLAIN.whenRefused(refusals::add)));
    assertThat(refusals).containsExactly(Delivery.Refusal.ON_ITS_WAY, Delivery.Refusal.NO_ROOM);
  }

  @Test
  void aPeerBehindACutGetsNoBacklogAtAll() {
    WireMessage data = WireSamples.appendOf(100);
    node1.run(new PeerConnection.Cut());
    beat(Backlog.SILENT_BEATS);
    assertThat(say(node1, data)).as("the peer was heard, so the alarm was false").isNotEmpty();
    node1.run(new PeerConnection.Cut());
    assertThat(say(node1, data)).isEmpty();
    tellNode1(BEAT);
    assertThat(say(node1, data)).isNotEmpty();
  }

  @Test
  void aFullFrameLeavesBeforeTheMailboxIsEmpty() {
    frames.clear();
    for (int i = 0; i < 20; i++)
      node1.run(new PeerConnection.Send(WireSamples.timeoutNow(i), Delivery.PLAIN));
    assertThat(frames).isNotEmpty().allMatch(it -> it.payload().length <= 400);
    assertThat(node1.selfInbox().getAllReceived()).hasSize(1);
  }

  @Test
  void aMessageLargerThanAFrameArrivesAmongSmallOnes() {
    RaftMessage.AppendEntries large = WireSamples.appendOf(3000);
    say(node1, WireSamples.timeoutNow(1), large, WireSamples.timeoutNow(2)).forEach(this::arrive);
    assertThat(frames).hasSizeGreaterThan(7);
    assertThat(heard(raft))
        .containsExactly(WireSamples.timeoutNow(1), large, WireSamples.timeoutNow(2));
    assertThat(failures()).isZero();
  }

  @Test
  void aLostChunkDropsAndCountsThatMessageOnly() {
    List<Frame> sent =
        new ArrayList<>(say(node1, WireSamples.appendOf(3000), WireSamples.timeoutNow(2)));
    sent.remove(3);
    sent.forEach(this::arrive);
    assertThat(heard(raft)).containsExactly(WireSamples.timeoutNow(2));
    assertThat(failures()).isEqualTo(1);
  }

  @Test
  void aMessageBeyondTheLimitIsNotSent() {
    List<Frame> sent = say(node1, WireSamples.appendOf(5000), WireSamples.timeoutNow(2));
    assertThat(sent).hasSize(1);
    assertThat(failures()).isEqualTo(1);
  }

  @Test
  void aFrameOfAFormerIncarnationIsDropped() {
    BehaviorTestKit<PeerConnection.Command> earlier = link(WireSamples.N1, 2, CLUSTER);
    Frame former = say(earlier, WireSamples.timeoutNow(1)).get(0);
    arrive(former);
    say(node1, WireSamples.timeoutNow(2)).forEach(this::arrive);
    arrive(former);
    assertThat(heard(raft)).containsExactly(WireSamples.timeoutNow(1), WireSamples.timeoutNow(2));
    assertThat(failures()).isZero();
  }

  @Test
  void aNewIncarnationEndsWhatWasBeingPutTogether() {
    List<Frame> former = say(node1, WireSamples.appendOf(3000));
    former.subList(0, 4).forEach(this::arrive);
    RaftMessage.AppendEntries next = WireSamples.appendOf(2999);
    say(link(WireSamples.N1, 4, CLUSTER), next).forEach(this::arrive);
    former.subList(4, former.size()).forEach(this::arrive);
    assertThat(heard(raft)).containsExactly(next);
    assertThat(failures()).isEqualTo(1);
  }

  @Test
  void ofAnotherClusterOrNoneOnlyHelloIsHeard() {
    for (String theirs : List.of("", "decaf")) {
      BehaviorTestKit<PeerConnection.Command> stranger =
          link(new Voter("x", theirs + "x"), 1, theirs);
      WireMessage first = WireSamples.timeoutNow(1);
      say(stranger, HELLO, first, WireSamples.timeoutNow(2)).forEach(this::arrive);
      assertThat(heard(hello))
          .as("the bootstrap learns once that another cluster sends to this address")
          .isEqualTo(theirs.isEmpty() ? List.of(HELLO) : List.of(HELLO, first));
      assertThat(heard(raft)).isEmpty();
    }
  }

  @Test
  void twoNodesWithoutAClusterHearOnlyHello() {
    node1.run(wiring(""));
    node2.run(wiring(""));
    say(node1, HELLO, WireSamples.timeoutNow(1)).forEach(this::arrive);
    assertThat(heard(hello)).containsExactly(HELLO);
    assertThat(heard(raft)).isEmpty();
    node1.run(wiring(CLUSTER));
    node2.run(wiring(CLUSTER));
    say(node1, WireSamples.timeoutNow(2)).forEach(this::arrive);
    assertThat(heard(raft)).containsExactly(WireSamples.timeoutNow(2));
  }

  @Test
  void anUnregisteredChannelIsDroppedAlone() {
    RaftMessage.TimeoutNow elsewhere =
        new RaftMessage.TimeoutNow("other", 1, WireSamples.N1, Optional.empty());
    say(node1, elsewhere, WireSamples.timeoutNow(1)).forEach(this::arrive);
    assertThat(heard(raft)).containsExactly(WireSamples.timeoutNow(1));
    assertThat(failures()).isZero();
  }

  @Test
  void whatCannotBeEncodedIsCountedAndWarnedOfOnce() {
    WireMessage unknown = () -> "strange";
    List<Frame> sent = say(node1, unknown, WireSamples.timeoutNow(1), unknown);
    sent.forEach(this::arrive);
    assertThat(heard(raft)).containsExactly(WireSamples.timeoutNow(1));
    assertThat(failures()).isEqualTo(2);
    List<CapturedLogEvent> warnings =
        node1.getAllLogEntries().stream().filter(it -> it.level() == Level.WARN).toList();
    assertThat(warnings).hasSize(1);
    assertThat(warnings.get(0).message()).contains("strange");
  }

  @Test
  void whatCannotBeReadIsCountedAndTheRestIsHeard() {
    Frame good = say(node1, WireSamples.timeoutNow(1)).get(0);
    arrive(withPayload(good, new byte[] {9, 9, 9}));
    arrive(withPayload(good, Payloads.whole(new byte[] {1, 99, 0})));
    arrive(good);
    assertThat(heard(raft)).containsExactly(WireSamples.timeoutNow(1));
    assertThat(failures()).isEqualTo(2);
  }

  @Test
  void aRepeatedFrameMayDeliverAgainButNeverAnythingElse() {
    RaftMessage.AppendEntries large = WireSamples.appendOf(3000);
    for (Frame frame : say(node1, large, WireSamples.timeoutNow(2))) {
      arrive(frame);
      arrive(frame);
    }
    assertThat(heard(raft))
        .containsExactly(large, WireSamples.timeoutNow(2), WireSamples.timeoutNow(2));
  }

  private static Frame withPayload(Frame frame, byte[] payload) {
    return new Frame(
        frame.from(), frame.fromAddress(), frame.incarnation(), frame.clusterId(), payload);
  }

  @ParameterizedTest
  @CsvSource({"2, 8, true", "3, 8, true", "3, 7, false", "4, 8, false"})
  void aPeerOnAnOldCopyIsNotHeardAndLearnsWhy(long incarnation, long startId, boolean isOld) {
    say(node1, speaks(3, 7)).forEach(this::arrive);
    Speaks next = speaks(incarnation, startId);
    say(link(WireSamples.N1, incarnation, CLUSTER), next, WireSamples.timeoutNow(1))
        .forEach(this::arrive);
    assertThat(heard(raft)).hasSize(isOld ? 0 : 1);

    Payload.Whole sent =
        (Payload.Whole) Payload.read(say(node2, speaks(1, 1)).get(0).payload()).get(0);
    Start heard = ((Speaks) new WireCodec().decode(sent.message())).heard().orElseThrow();
    assertThat(next.start().isOutdatedBy(heard)).isEqualTo(isOld);
    assertThat(new Start("new disk", 1, Optional.of(9L)).isOutdatedBy(heard)).isFalse();
  }

  private static Speaks speaks(long incarnation, long startId) {
    return SpeaksSamples.withStartId("disk-a", incarnation, Release.LEVEL, "now", startId);
  }
}
