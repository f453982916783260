package folkmoot.deploy.check;

import java.util.List;

/** Runs a workload that judges by itself, without a history of keys. */
public interface JudgedClients extends Check.Clients {
  /** A promise, and whether it has held. */
  record Finding(String promise, boolean held, String text) {
    static Finding of(String promise, List<String> wrong) {
      return new Finding(
          promise,
          wrong.isEmpty(),
          wrong.isEmpty()
              ? "holds"
              : "VIOLATED " + wrong.size() + " times, first by " + wrong.get(0));
    }
  }

  @Override
  long operations();

  /** Returns the verdicts, once the check has ended. */
  List<Finding> findings();
}
