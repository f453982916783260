package folkmoot.node.simulation;

import folkmoot.protocol.raft.CommitRule;

/** What a leader takes for committed (Raft §5.3, §5.4.2). */
final class CommitMutants extends MutantFamily {
  @Override
  void plant() {
    commit();
  }

  private void commit() {
    add(
        RaftScripts.FIGURE_8,
        "Raft §5.4.2",
        "entries of earlier terms are committed by counting",
        (CommitRule)
            (configuration, durable, log, term, committed) ->
                Math.max(committed, counted(configuration, durable, log)));
    add(
        RaftScripts.FIGURE_8,
        "Raft §5.4.2",
        "one copy of the leader's no-op is enough to commit earlier terms by counting",
        (CommitRule)
            (configuration, durable, log, term, committed) -> {
              boolean anyHasNoOp =
                  configuration.voters().stream()
                      .anyMatch(voter -> log.termAt(durable.applyAsLong(voter)) == term);
              long reached = counted(configuration, durable, log);
              return anyHasNoOp ? Math.max(committed, reached) : committed;
            });
    add(
        "Raft §5.4.2",
        "what a new leader has of earlier terms is taken for committed",
        (CommitRule)
            (configuration, durable, log, term, committed) ->
                Math.max(
                    PAPER.commit().committed(configuration, durable, log, term, committed),
                    log.firstIndexOf(term) - 1));
    add(
        "Raft §5.3",
        "one copy fewer than a majority commits",
        (CommitRule)
            (configuration, durable, log, term, committed) -> {
              long reached = Math.min(secondBest(configuration, durable), log.lastIndex());
              return reached > committed && log.termAt(reached) == term ? reached : committed;
            });
    add(
        "Raft §5.3",
        "once a majority has any of a term, all that one of them has is committed",
        (CommitRule)
            (configuration, durable, log, term, committed) -> {
              long reached = counted(configuration, durable, log);
              long furthest =
                  configuration.voters().stream().mapToLong(durable).max().orElseThrow();
              return log.termAt(reached) == term ? Math.max(committed, furthest) : committed;
            });
  }
}
