package folkmoot.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.backup.ExportRequest.Purpose;
import folkmoot.protocol.client.ClientReply.Absent;
import folkmoot.protocol.client.Forward;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Reads the copy of one node, as verifications, backups and recoveries do. A node that has just
 * started drops the requests of a gateway that has not heard of this start yet.
 */
class GatewayOneCopyTest extends GatewayFixture {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private CompletableFuture<Answer> readAt(String node, Purpose purpose) {
    ExportRequest page = new ExportRequest(1, 7, ExportRequest.START, purpose);
    Operation scan = new Operation.Scan(page.asScan(), ReadLevel.EVENTUAL);
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    gateway.run(new Gateway.SubmitAt(GROUP, node, scan, TIMEOUT, answer::complete));
    return answer;
  }

  private void answer(Forward attempt) {
    reply(
        attempt.request(),
        new Absent(attempt.request().requestId(), served(attempt.toNode(), "node-2"), false));
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"CHECK", "DISCARD"})
  void aLostRequestIsSentAgainToTheSameNode(Purpose purpose) {
    CompletableFuture<Answer> answer = readAt("node-3", purpose);
    Forward lost = forwarder.receiveMessage();
    pass(Duration.ofMillis(600));
    assertThat(forwarder.hasMessages()).as("a second attempt").isTrue();
    Forward second = forwarder.receiveMessage();
    assertThat(second.toNode()).isEqualTo("node-3");
    assertThat(second.request().operation()).isEqualTo(lost.request().operation());
    answer(second);
    assertThat(answer.getNow(null)).isInstanceOf(Answer.Replied.class);
    pass(TIMEOUT);
    nothingMoreLeaves();
  }

  @Test
  void theLateAnswerOfASlowNodeStillCounts() {
    CompletableFuture<Answer> answer = readAt("node-3", Purpose.HASH);
    Forward first = forwarder.receiveMessage();
    pass(TIMEOUT.minusMillis(100));
    answer(first);
    assertThat(answer.getNow(null)).isInstanceOf(Answer.Replied.class);
  }

  @Test
  void aSilentNodeIsAskedLessAndLessOftenUntilTheDeadline() {
    CompletableFuture<Answer> answer = readAt("node-3", Purpose.HASH);
    pass(TIMEOUT);
    assertThat(answer.getNow(null)).isInstanceOf(Answer.Timeout.class);
    assertThat(forwarder.getAllReceived())
        .map(attempt -> attempt.request().timeLeft().toMillis())
        .isEqualTo(List.of(5000L, 4500L, 3500L, 1500L));
    nothingMoreLeaves();
  }

  @ParameterizedTest
  @EnumSource(names = {"CHECK", "DISCARD"})
  void aRequestThatChangesSomethingIsSentOnce(Purpose purpose) {
    var _ = readAt("node-3", purpose);
    forwarder.receiveMessage();
    pass(TIMEOUT);
    nothingMoreLeaves();
  }

  @Test
  void theCopyOfThisNodeIsAskedOnce() {
    var _ = readAt("node-1", Purpose.HASH);
    asked();
    pass(TIMEOUT);
    nothingMoreLeaves();
  }
}
