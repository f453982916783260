package folkmoot.workflow.run;

import folkmoot.entity.Activity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Holds how far the code has come in one sequence of calls: a run, a branch, or a round. */
final class Branch {
  /** An activity that runs if a failure leaves the run or the round. */
  record Undo(Activity<?, ?> activity, Json input) {}

  final String prefix;
  final List<Undo> undos;
  long nowMillis;
  boolean hasSeenCancellation;

  /** Names this sequence among those of all runs. Unlike the prefix, it has no positions. */
  private final String lineage;

  private final Map<List<String>, Integer> equalCalls = new HashMap<>();
  private int position;
  private long draws;

  Branch(String origin, long nowMillis) {
    this("", origin, new ArrayList<>(), nowMillis);
  }

  private Branch(String prefix, String lineage, List<Undo> undos, long nowMillis) {
    this.prefix = prefix;
    this.lineage = lineage;
    this.undos = undos;
    this.nowMillis = nowMillis;
  }

  /** Returns a branch of this one. Its undos become those of this one. */
  Branch fork(Entry parallel, int number) {
    return inner(Paths.ofBranch(parallel.path(), number), parallel.ticket() + "." + number, undos);
  }

  Branch roundOf(Entry loop) {
    return inner(Paths.ofRound(loop), loop.ticket() + "#" + loop.round(), new ArrayList<>());
  }

  private Branch inner(String innerPrefix, String innerLineage, List<Undo> innerUndos) {
    Branch inner = new Branch(innerPrefix, innerLineage, innerUndos, nowMillis);
    inner.hasSeenCancellation = hasSeenCancellation;
    return inner;
  }

  String nextPath() {
    return prefix + (position + 1);
  }

  /** Returns the entry of the next call, and goes past it. */
  Entry advance(Entry.Kind kind, String name, long hash, int version) {
    // After a restore, a loop may begin with another state, and a parallel may have more branches.
    long ticket =
        switch (kind) {
          case SLEEP, RECEIVE, END -> 0;
          case PARALLEL -> ticket(kind.name());
          case LOOP -> ticket(kind.name(), name);
          case RUN, UNDO, ASK, SEND, CHILD, START -> ticket(kind.name(), name, Long.toString(hash));
        };
    Entry call = Entry.open(nextPath(), kind, name, hash, ticket, version);
    position++;
    draws = 0;
    return call;
  }

  /**
   * Only equal calls count. After a restore, newer code may make further calls before a step that
   * has already had its effect, and that step must keep its idempotency key.
   */
  private long ticket(String... call) {
    int number = equalCalls.merge(List.of(call), 1, Integer::sum);
    return Hash.of(lineage, Hash.of(call).toString(), Integer.toString(number)).high();
  }

  void passTime(long millis) {
    nowMillis = Math.max(nowMillis, millis);
  }

  /** Each call begins new numbers, so code that draws one more changes no later ones. */
  long draw(String origin) {
    return Hash.of(origin, "random", nextPath(), Long.toString(draws++)).high();
  }
}
