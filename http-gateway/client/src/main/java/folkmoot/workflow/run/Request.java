package folkmoot.workflow.run;

import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.Optional;

/** Lists what a turn of a run asks of others. The nonces of a request follow from its key alone. */
public sealed interface Request {
  /** Runs an activity until it succeeds or the deadline passes. */
  record Step(Hash key, String activity, Json input, Duration deadline, RunCommand.Answered answer)
      implements Request {}

  /** Ends the attempts at the step with this key. */
  record EndStep(Hash key) implements Request {}

  /**
   * Sends a command.
   *
   * @param answer is present if it is an ask
   */
  record Message(
      Hash key, Target to, String command, Json body, Optional<RunCommand.Answered> answer)
      implements Request {
    static Message of(
        Hash key, Target to, RunCommand command, Optional<RunCommand.Answered> answer) {
      return new Message(
          key, to, command.getClass().getSimpleName(), RunValues.plain(command), answer);
    }
  }

  /** Names an entity, and the version of its type for which a command was written. */
  record Target(String type, int version, int compatibleWith, String id) {
    static Target of(EntityType<?, ?, ?> type, String id) {
      return new Target(type.name(), type.version(), type.compatibleWith(), id);
    }

    /** Names the receiver of a command that all versions can take. */
    static Target ofAnyVersion(String type, String id) {
      return new Target(type, 1, 1, id);
    }
  }
}
