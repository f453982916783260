package folkmoot.deploy.lock;

import folkmoot.deploy.cluster.ProcessIdentity;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Remembers a process and its descendants, also those whose parent has ended since. */
final class ProcessTree {
  /** Parents come first, so that they cannot replace a child that was stopped. */
  private final Set<ProcessHandle> known = new LinkedHashSet<>();

  private final Watchdog watchdog;

  ProcessTree(Optional<ProcessHandle> root, Watchdog watchdog) {
    this.watchdog = watchdog;
    root.ifPresent(known::add);
    watchdog.guard(List.copyOf(known));
  }

  /** Looks for new descendants, and returns all processes that live. */
  List<ProcessHandle> scan() {
    known.removeIf(process -> !lives(process));
    for (ProcessHandle process : List.copyOf(known)) {
      if (process.parent().filter(known::contains).isEmpty())
        process.descendants().forEach(known::add);
    }
    watchdog.guard(List.copyOf(known));
    return List.copyOf(known);
  }

  /** Java takes a zombie for a living process. */
  private static boolean lives(ProcessHandle process) {
    return process.isAlive()
        && ProcessIdentity.of(process.pid()).filter(ProcessIdentity::lives).isPresent();
  }
}
