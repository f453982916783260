package folkmoot.node.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.pbft.OperationResult;
import folkmoot.protocol.pbft.PbftMessage.Reply;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplyTallyTest {
  private static Reply reply(long view, long sequence, int bytes, int lastByte) {
    byte[] value = new byte[bytes];
    value[bytes - 1] = (byte) lastByte;
    return new Reply(view, 1, 1, sequence, List.of(new OperationResult.Found(1, value)));
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 100_000})
  void repliesAgreeInAnyViewIfTheirBatchAndResultsDo(int bytes) {
    ReplyTally tally = new ReplyTally();

    assertThat(tally.add("a", reply(1, 5, bytes, 0))).containsExactly(1L);
    assertThat(tally.add("a", reply(2, 5, bytes, 0))).as("a repetition").containsExactly(2L);
    assertThat(tally.add("b", reply(2, 5, bytes, 1))).as("another value").hasSize(1);
    assertThat(tally.add("c", reply(2, 6, bytes, 0))).as("another batch").hasSize(1);
    assertThat(tally.add("d", reply(3, 5, bytes, 0))).containsExactly(2L, 3L);
  }
}
