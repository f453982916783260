package folkmoot.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A write with an idempotency key grows older by the time that it spends at a node. */
@SuppressWarnings("FutureReturnValueIgnored") // Most tests look at the request instead.
class GatewayAgesTest extends GatewayFixture {
  private CompletableFuture<Answer> put(Optional<Long> ageMillis) {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    IdempotencyKey key = new IdempotencyKey(new Digest(1, 1), new Digest(2, 2), ageMillis);
    gateway.run(
        new Gateway.Submit(
            GROUP,
            PUT,
            false,
            true,
            Duration.ofSeconds(5),
            Optional.of(key),
            SessionToken.EMPTY,
            "",
            Optional.empty(),
            answer::complete));
    return answer;
  }

  private static Optional<Long> ageOf(ClientRequest request) {
    return request.mark().key().orElseThrow().ageMillis();
  }

  @Test
  void aFirstAttemptGetsAnAgeOnlyWhenItHasWaited() {
    put(Optional.empty());
    ClientRequest first = asked();
    assertThat(ageOf(first)).isEmpty();
    pass(Duration.ofMillis(300));
    reply(first, notLeader(first, "node-1", "node-2"));
    assertThat(ageOf(forwarder.receiveMessage().request())).hasValue(300L);
  }

  @Test
  void aRepetitionGrowsByTheTimeThatTheNodeStoodStill() {
    heldNanos.set(Duration.ofSeconds(7).toNanos());
    put(Optional.of(1000L));
    assertThat(ageOf(asked())).hasValue(8000L);
  }

  @Test
  void aCommandToAnEntityWasSentBeforeTheNodeStoodStill() {
    heldNanos.set(Duration.ofSeconds(70).toNanos());
    IdempotencyKey key = new IdempotencyKey(new Digest(1, 1), new Digest(2, 2));

    submit(new Operation.Ask("account", "ann", "Deposit", new byte[0], key, 60_000, 100_000));
    assertThat(((Operation.Ask) asked().operation()).firstSentMillis()).isEqualTo(30_000);
  }
}
