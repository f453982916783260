package folkmoot.node.raft;

import folkmoot.protocol.archive.LogRequest;
import folkmoot.protocol.archive.LogRequest.Page;
import folkmoot.protocol.archive.LogRequest.Status;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.SeenRule;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Gives the archiver committed entries, if they continue what it has. */
record LogRequestHandler(Replica replica, ClientRequest request) {
  void answer(LogRequest asked) {
    replica.replicatedLog().applyNow();
    AppliedTermIndex applied = replica.appliedTerms();
    List<SeenRule.Verdict> verdicts =
        Stream.concat(Stream.of(asked.after()), asked.expected().stream())
            .map(applied::judge)
            .toList();
    LogTerms log = replica.log().terms();
    long after = asked.after().index();
    if (verdicts.stream().anyMatch(replica.facts().archiveRule()::hasDiverged)
        || after > asked.through()) reply(Page.of(Status.BROKEN));
    // The archiver must not wait for a copy that is behind, if that will never have the entries.
    else if (after < Math.min(asked.through(), log.base().index()))
      reply(Page.of(Status.COMPACTED));
    else if (verdicts.contains(SeenRule.Verdict.AHEAD)) reply(Page.of(Status.BEHIND));
    else if (after == asked.through()) reply(new Page(Status.READ, asked.after(), new byte[0]));

    // A damaged log may end before its state.
    else if (log.termAt(asked.through()) != applied.at(asked.through()).term())
      reply(Page.of(Status.BEHIND));
    else
      replica
          .log()
          .read(
              after + 1,
              asked.through(),
              LogRequest.PAGE_BYTES,
              entries -> reply(Page.of(entries, replica.facts().archiveRule())));
  }

  private void reply(Page page) {
    request
        .replyTo()
        .tell(
            new ClientReply.EngineAnswer(
                request.requestId(),
                200,
                new TreeMap<>(),
                page.encode(),
                replica.clients().served()));
  }
}
