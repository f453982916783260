package folkmoot.protocol.entity;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.data.Transaction.Step;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParkedTest {
  @ParameterizedTest
  @CsvSource({"@mail, call/order", "pay, in/order", "'', in/order"})
  void theRetryOfAFailedActivityNeverCallsAParticipant(String name, String stream) {
    Message failed =
        new Message(1, new EntityId("order", "7"), CodeVersion.of(1), name, new byte[] {'1'})
            .with(new Attachment.FailedActivity(2, 0, "It is down."));

    assertThat(((Step.Append) new Parked(failed, "It is down.").retry()).key()).isEqualTo(stream);
  }
}
