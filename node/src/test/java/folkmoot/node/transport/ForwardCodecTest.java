package folkmoot.node.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Forwarded;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Mark;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Turn;
import folkmoot.protocol.token.Point;
import folkmoot.protocol.token.SessionToken;
import folkmoot.protocol.wire.WireMessage;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("long")
class ForwardCodecTest {
  private final WireCodec codec = new WireCodec();

  static Stream<WireMessage> messages() {
    Operation put = new Operation.Put("kö", new byte[] {'1'}, new WriteConcern.Majority());
    IdempotencyKey key = new IdempotencyKey(new Digest(1, -2), new Digest(3, 4), Optional.of(5L));
    Mark full =
        new Mark(
            Optional.of(new Turn(6, 8, 7)),
            Optional.of(key),
            SessionToken.EMPTY.and("g", new Point(2, 9)));
    ClientReply.Served served = new ClientReply.Served("a", Role.FOLLOWER, Optional.of("b"));
    return Stream.of(
        new Forwarded.Request("node-1", 1, 2, -3, "trace", full, "g", put, 4),
        new Forwarded.Request("node-1", 1, 2, 3, "", Mark.NONE, "g", put, 4),
        new Forwarded.Reply(
            1,
            new ClientReply.Written(2, 3, 4, 5, new Point(6, 7, true), served, Optional.of("c"))),
        new Forwarded.Reply(
            1,
            new ClientReply.Written(
                2, 3, 4, 5, new ClientReply.Served("a", Role.LEADER, Optional.empty()))));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void theBinaryFormIsReadAsItWasWritten(WireMessage message) {
    byte[] binary = codec.encode(message);
    assertThat(binary[1]).isIn(ForwardCodec.PUT, ForwardCodec.WRITTEN);
    assertThat(codec.decode(binary))
        .usingRecursiveComparison()
        .withStrictTypeChecking()
        .isEqualTo(message);
  }

  @ParameterizedTest
  @MethodSource("messages")
  void anotherLengthIsRefused(WireMessage message) {
    byte[] binary = codec.encode(message);
    for (int length = 0; length <= binary.length + 1; length++) {
      byte[] other = Arrays.copyOf(binary, length);
      if (length != binary.length)
        assertThatIllegalArgumentException().isThrownBy(() -> codec.decode(other));
    }
  }

  @Test
  void theMarksOfAKeyAreReadAsTheyWereWritten() {
    Operation put = new Operation.Put("k", new byte[] {'1'}, new WriteConcern.Majority());
    IdempotencyKey plain = new IdempotencyKey(new Digest(1, 2), new Digest(3, 4));
    for (IdempotencyKey key :
        List.of(
            plain.chosenByCaller(),
            plain.forItsLifetime(),
            plain.stamped(Optional.of(5L)).forItsLifetime())) {
      byte[] binary =
          codec.encode(new Forwarded.Request("a", 1, 2, 3, "", Mark.of(key), "g", put, 4));
      assertThat(((Forwarded.Request) codec.decode(binary)).mark().key()).contains(key);
    }
  }

  @Test
  void everyRoleHasACode() {
    for (Role role : Role.values()) {
      WireMessage reply =
          new Forwarded.Reply(
              1,
              new ClientReply.Written(
                  2, 3, 4, 5, new ClientReply.Served("a", role, Optional.empty())));
      assertThat(codec.decode(codec.encode(reply))).isEqualTo(reply);
    }
  }

  @Test
  void allOtherMessagesKeepTheirContent() {
    for (WireMessage sample : WireSamples.all())
      assertThat(codec.decode(codec.encode(sample))).usingRecursiveComparison().isEqualTo(sample);
  }
}
