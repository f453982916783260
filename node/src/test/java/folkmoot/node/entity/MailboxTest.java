package folkmoot.node.entity;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.entity.Asked;
import folkmoot.protocol.entity.CodeVersion;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Trace;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MailboxTest {
  private static final EntityId ANN = new EntityId("account", "ann");

  /** A and B stand for the ids of traces, and X and Y for those of spans. */
  @ParameterizedTest
  @CsvSource({
    ",,true",
    ",00-B-Y-01,true",
    "00-A-X-01,00-A-Y-01,true",
    "00-A-X-00,00-B-Y-02,true",
    "00-A-X-01,00-B-Y-01,false",
    "00-A-X-00,00-B-Y-01,false",
    "00-A-X-01,00-B-Y-00,false",
    "00-A-X-00,fe-A-Y-00-tenant=b,false"
  })
  void aSlowRunOfABundleServesNoCommandOfAnotherTrace(
      String ofRun, String ofWaiting, boolean serves) {
    Mailbox mailbox = new Mailbox(new Mailbox.Address("bank.1.0", ANN));
    mailbox.add(
        new Pending(
            new Asked(
                command(ofWaiting),
                "key",
                Asked.NO_REQUEST,
                Optional.empty(),
                0,
                0,
                Optional.empty(),
                Optional.empty(),
                false)));

    assertThat(mailbox.waitingLike(command(ofRun)).isPresent()).isEqualTo(serves);
  }

  private static Message command(String context) {
    return new Message(0, ANN, CodeVersion.of(Message.FROM_CLIENT), "Look", new byte[0])
        .with(
            Optional.ofNullable(context)
                .map(text -> text.replace("A", "a".repeat(32)).replace("B", "b".repeat(32)))
                .map(text -> text.replace("X", "1".repeat(16)).replace("Y", "2".repeat(16)))
                .map(Trace::new));
  }
}
