package folkmoot.deploy.client;

import folkmoot.client.transport.AttemptResult;
import folkmoot.client.transport.CallStamps;
import folkmoot.client.transport.CallState;
import folkmoot.client.transport.CallState.Next;
import folkmoot.client.transport.Repeat;
import folkmoot.client.transport.RetryRule;
import folkmoot.deploy.terminal.ExitCode;
import java.util.List;

/** What an answer means for whoever asked. */
public final class Verdict {
  private Verdict() {}

  /** The exit code of a command that got this answer, by status and {@code outcome} (API.md). */
  public static ExitCode of(HttpAnswer answer, boolean write) {
    if (answer.ok()) return ExitCode.OK;
    AttemptResult result = answer.result();
    if (write ? result.mayBeApplied() : result.outcome().equals(AttemptResult.UNKNOWN))
      return ExitCode.UNKNOWN_OUTCOME;
    return switch (answer.status()) {
      case 404 -> ExitCode.NOT_FOUND;
      case 401, 403, 409, 412 -> ExitCode.PRECONDITION;
      default -> AttemptResult.isTemporary(answer.status()) ? ExitCode.UNAVAILABLE : ExitCode.USAGE;
    };
  }

  /** True if the same request may be sent to another node without being carried out twice. */
  public static boolean mayTryElsewhere(HttpAnswer answer, boolean write) {
    // A command does not wait, so it tells its user of a limit.
    if (answer.ok() || answer.status() == 429) return false;
    CallState call = CallState.first(write ? Repeat.NEVER : Repeat.READ);
    return RetryRule.OF_MOOT.after(call, answer.result(), CallStamps.NONE).next() == Next.AGAIN;
  }

  /** Tells whether a refusal is about the key or the value, so that others may still be taken. */
  public static boolean isAboutData(HttpAnswer refusal) {
    return refusal.isOfNode() && !List.of(401, 403, 404).contains(refusal.status());
  }
}
