package folkmoot.deploy.client;

import folkmoot.client.transport.AttemptResult;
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
    if (isFailureOfProxy(answer)) return !write;
    if (answer.status() == 408) return true;
    if (answer.status() != 503) return false;
    return !write || answer.json().path("outcome").asText("").equals("not_applied");
  }

  /** A proxy does not say whether its node has got the request. */
  static boolean isFailureOfProxy(HttpAnswer answer) {
    return answer.status() >= 500 && !answer.isOfNode();
  }

  /** Tells whether a refusal is about the key or the value, so that others may still be taken. */
  public static boolean isAboutData(HttpAnswer refusal) {
    return refusal.isOfNode() && !List.of(401, 403, 404).contains(refusal.status());
  }
}
