package folkmoot.node.simulation;

import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.once.RepetitionRule;
import folkmoot.protocol.once.SessionRule;
import folkmoot.protocol.once.Turn;

/** Sessions of gateways (thesis §6.3). */
final class SessionMutants extends MutantFamily {
  @Override
  void plant() {
    sessions();
    repetitions();
  }

  private void sessions() {
    add(
        RaftTargets.CRASHING_LEADERS,
        "thesis §6.3",
        "a repeated write is applied again",
        new BrokenSessions() {
          @Override
          public Verdict judge(boolean open, long lowest, boolean answered, Turn turn) {
            return PAPER.session().judge(open, lowest, false, turn);
          }
        });
    add(
        RaftTargets.LATE_WRITES,
        "thesis §6.3",
        "a late write that nobody awaits is applied",
        new BrokenSessions() {
          @Override
          public Verdict judge(boolean open, long lowest, boolean answered, Turn turn) {
            return PAPER.session().judge(open, 0, answered, turn);
          }
        });
    add(
        "thesis §6.3",
        "a write of no session that is known is applied",
        new BrokenSessions() {
          @Override
          public Verdict judge(boolean open, long lowest, boolean answered, Turn turn) {
            return PAPER.session().judge(true, lowest, answered, turn);
          }
        });
    add(
        RaftTargets.CRASHING_LEADERS,
        "thesis §6.3",
        "it is remembered that a write was done, and not what came of it",
        new BrokenSessions() {
          @Override
          public Outcome repeated(Outcome first, long index) {
            return Outcome.done(index, first.count());
          }
        });
    add("thesis §6.3", "the lowest result that is awaited is forgotten", needed(1));
    add("thesis §6.3", "results that are awaited are forgotten", needed(1_000_000));
  }

  private void repetitions() {
    add(
        "thesis §6.3",
        "a write is taken for one of another session that is under way",
        new RepetitionRule() {
          @Override
          public Turn.Place place(Turn turn) {
            return new Turn.Place(1, turn.sequence());
          }

          @Override
          public boolean isSame(Digest underWay, Digest asked) {
            return PAPER.repetition().isSame(underWay, asked);
          }
        });
  }

  private static SessionRule needed(long further) {
    return new BrokenSessions() {
      @Override
      public long neededFrom(long lowest) {
        return lowest + further;
      }
    };
  }

  /** The paper's rule, to break one part of. */
  private static class BrokenSessions implements SessionRule {
    @Override
    public Verdict judge(boolean open, long lowest, boolean answered, Turn turn) {
      return PAPER.session().judge(open, lowest, answered, turn);
    }

    @Override
    public long neededFrom(long lowest) {
      return PAPER.session().neededFrom(lowest);
    }

    @Override
    public Outcome repeated(Outcome first, long index) {
      return PAPER.session().repeated(first, index);
    }
  }
}
