package folkmoot.pow;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.pow.rules.Block;
import folkmoot.pow.rules.Write;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Messages survive their encoding, and damaged ones are dropped. */
class GossipTest {
  @Test
  void onlyWholeMessagesAreDecoded() {
    List<Write> writes = List.of(new Write(new UUID(-1, 2), "schlüssel", new byte[] {'1'}));
    Block block = Block.candidate(Block.genesis("a", 16, 50).header(), 17, writes);
    List<Gossip> all =
        List.of(
            new Gossip.Writes(writes),
            new Gossip.Mined(block),
            new Gossip.Status(block.header(), List.of(block.id()), 50),
            new Gossip.Fetch(7, List.of(block.id())),
            new Gossip.Fetched(7, List.of(block)));
    for (Gossip gossip : all) {
      byte[] bytes = gossip.encode();
      assertThat(Gossip.decode(bytes).orElseThrow().encode()).isEqualTo(bytes);
      for (int length = 0; length < bytes.length; length++)
        assertThat(Gossip.decode(Arrays.copyOf(bytes, length))).isEmpty();
    }
    assertThat(Gossip.decode(new byte[] {99})).isEmpty();
  }
}
