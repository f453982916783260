package folkmoot.protocol.entity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class TraceTest {
  private static final Optional<Trace> TRACE = Optional.of(new Trace("00-a-b-01 vendor=x"));
  private static final Message PLAIN =
      new Message(1, new EntityId("order", "1"), CodeVersion.of(1), "Pay", new byte[] {'{', '}'});

  @Test
  void a_parked_message_keeps_its_trace_beside_its_attachment() {
    Attachment timer = new Attachment.ParkedTimer("soon", false);

    Message read = Parked.decode(new Parked(PLAIN.with(timer).with(TRACE), "").encode()).message();

    assertThat(read.trace()).isEqualTo(TRACE);
    assertThat(read.attachment()).contains(timer);
  }

  @Test
  void a_call_without_a_deadline_gives_its_trace_to_both_answers() {
    Call read =
        Call.decode(new Call("bank", "/", new byte[0], PLAIN, PLAIN, 0).with(TRACE).encode());

    assertThat(read.hasDeadline()).isFalse();
    assertThat(read.onSuccess().trace()).isEqualTo(TRACE);
    assertThat(read.onFailure().trace()).isEqualTo(TRACE);
  }
}
