package folkmoot.protocol.entity;

import folkmoot.protocol.client.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A {@link CommandBundle} as its host sees it.
 *
 * @param whole has the key, the digest and the times of its receipt
 */
public record AskedBundle(Asked whole, List<Entry> commands) {
  /** One command. Its key is never stored. */
  public record Entry(int position, Asked input) {
    public EntityId entity() {
      return input.message().to();
    }
  }

  /**
   * Reads the commands of a request.
   *
   * @throws IllegalArgumentException if they are malformed
   */
  public static AskedBundle of(Operation.Ask ask) {
    Asked whole = Asked.of(ask);
    List<Entry> commands = new ArrayList<>();
    for (CommandBundle.Command each : CommandBundle.commands(ask)) {
      if (!EntityLimits.isName(each.id())) throw new IllegalArgumentException("a malformed id");
      EntityId entity = new EntityId(ask.type(), each.id());
      Asked input =
          new Asked(
              new Message(
                  0,
                  entity,
                  CodeVersion.of(Message.FROM_CLIENT),
                  each.name(),
                  each.body(),
                  Optional.empty(),
                  Trace.of(ask, each.position()),
                  Optional.empty()),
              whole.key() + '\1' + each.position(),
              Asked.NO_REQUEST,
              Optional.empty(),
              whole.rememberMillis(),
              whole.lastRunMillis(),
              whole.stamp(),
              whole.caller(),
              /* hasKeyOfCaller= */ false);
      commands.add(new Entry(each.position(), input));
    }
    return new AskedBundle(whole, commands);
  }
}
