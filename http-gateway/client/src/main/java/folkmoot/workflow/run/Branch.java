package folkmoot.workflow.run;

import folkmoot.entity.Activity;
import java.util.ArrayList;
import java.util.List;

/** Holds how far the code has come in one sequence of calls: a run, a branch, or a round. */
final class Branch {
  /** An activity that runs if a failure leaves the run or the round. */
  record Undo(Activity<?, ?> activity, Json input) {}

  final String prefix;
  final List<Undo> undos;
  long nowMillis;
  boolean hasSeenCancellation;
  private int position;
  private long draws;

  Branch(long nowMillis) {
    this("", new ArrayList<>(), nowMillis);
  }

  private Branch(String prefix, List<Undo> undos, long nowMillis) {
    this.prefix = prefix;
    this.undos = undos;
    this.nowMillis = nowMillis;
  }

  /** Returns a branch of this one. Its undos become those of this one. */
  Branch fork(String path, int number) {
    return inner(Paths.ofBranch(path, number), undos);
  }

  Branch roundOf(Entry loop) {
    return inner(Paths.ofRound(loop), new ArrayList<>());
  }

  private Branch inner(String innerPrefix, List<Undo> innerUndos) {
    Branch inner = new Branch(innerPrefix, innerUndos, nowMillis);
    inner.hasSeenCancellation = hasSeenCancellation;
    return inner;
  }

  String nextPath() {
    return prefix + (position + 1);
  }

  /** Returns the path of the next call, and goes past it. */
  String advance() {
    String path = nextPath();
    position++;
    draws = 0;
    return path;
  }

  void passTime(long millis) {
    nowMillis = Math.max(nowMillis, millis);
  }

  /** Each call begins new numbers, so code that draws one more changes no later ones. */
  long draw(String origin) {
    return Hash.of(origin, "random", nextPath(), Long.toString(draws++)).high();
  }
}
