package folkmoot.protocol.entity;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class RelayRuleTest {
  private static final RelayRule RULE = RelayRule.STANDARD;

  /** Holds the messages 1 to 3 of an outbox, whose nonces are 0x11, 0x22 and 0x33. */
  private static List<Due> page(long storedMillis) {
    return List.of(message(1, storedMillis), message(2, storedMillis), message(3, storedMillis));
  }

  private static Due message(long number, long storedMillis) {
    Message message =
        new Message(0x11 * number, new EntityId("t", "1"), CodeVersion.of(1), "Go", new byte[0]);
    byte[] stored =
        StreamEvent.stored(number, storedMillis, StreamEvent.proposed("", message.encode()));
    return Due.ofEvent(
        new ScanRange.Item(StreamKeys.event(EntityKeys.outbox(1), number), number, stored),
        Message::decode);
  }

  @Test
  void a_stored_watermark_without_a_time_keeps_its_messages_from_being_copied_again() {
    List<Due> page = page(1000);
    byte[] ofSecondMessage = HexFormat.of().parseHex("02" + "0000000000000022");

    assertThat(RULE.copied(ofSecondMessage, page)).isEqualTo(page.subList(0, 2));
  }

  @Test
  void a_new_watermark_tells_its_messages_from_their_replay() {
    List<Due> page = page(1000);
    byte[] watermark = ((Step.Put) RULE.copy(0, 0, page).then().getFirst()).value();

    assertThat(RULE.copied(watermark, page)).isEqualTo(page);
    assertThat(RULE.copied(watermark, page(2000))).isEmpty();
  }
}
