package folkmoot.node.simulation;

import folkmoot.node.raft.ReplicaView;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Precondition;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.pbft.SignedMessage;
import folkmoot.protocol.quorum.QuorumMessageCodec;
import folkmoot.protocol.quorum.ReplicaMessage;
import folkmoot.protocol.raft.HardState;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.Voter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** How operations, answers and messages read in a trace. */
final class TraceFormatter {
  private TraceFormatter() {}

  /** Put into words only when somebody wants to read it. */
  static Object lazily(Object thing) {
    return new Lazy(thing);
  }

  private record Lazy(Object thing) {
    @Override
    public String toString() {
      return of(thing);
    }
  }

  static String of(Object thing) {
    if (thing instanceof Operation operation) return operation(operation);
    if (thing instanceof ClientReply reply) return reply(reply);
    if (thing instanceof RaftMessage message) return message(message) + inGroup(message.group());
    if (thing instanceof ReplicaView view) return view(view);
    if (thing instanceof SignedMessage signed)
      return signed.signer() + " signs " + MessageCodec.decode(signed.group(), signed.message());
    if (thing instanceof ReplicaMessage message)
      return String.format(
          Locale.ROOT,
          "%s in epoch %s: %s",
          message.sender(),
          message.epoch(),
          QuorumMessageCodec.decode(message.message()));
    return String.valueOf(thing);
  }

  /** Returns nothing for the group of a cluster that has only one. */
  static String inGroup(String group) {
    return group.equals(RaftCluster.GROUP) ? "" : " (" + group + ")";
  }

  private static String view(ReplicaView view) {
    return String.format(
        Locale.ROOT,
        "%s in term %s, leader %s, commit %s, log up to %s",
        view.role().name().toLowerCase(Locale.ROOT),
        view.term(),
        view.leaderId().orElse("not known"),
        view.commitIndex(),
        view.lastIndex());
  }

  /** What a replica finds on its disk. */
  static Object opened(HardState state, LogTerms log) {
    return new Lazy(
        new Object() {
          @Override
          public String toString() {
            String vote = state.votedFor().map(Voter::nodeId).orElse("nobody");
            return String.format(
                Locale.ROOT,
                "term %s, vote for %s, log after %s up to %s",
                state.term(),
                vote,
                log.base().index(),
                log.lastIndex());
          }
        });
  }

  private static String operation(Operation operation) {
    return switch (operation) {
      case Operation.Read read -> {
        String from = read.notBefore() > 0 ? ", not before index " + read.notBefore() : "";
        yield String.format(Locale.ROOT, "read %s (%s%s)", read.key(), read.level().label(), from);
      }
      case Operation.Scan scan ->
          String.format(Locale.ROOT, "scan %s (%s)", scan.range(), scan.level().label());
      case Operation.Put put ->
          String.format(
              Locale.ROOT, "put %s=%s%s", put.key(), text(put.value()), concern(put.concern()));
      case Operation.PutFor put ->
          String.format(
              Locale.ROOT, "put %s=%s for %s ms", put.key(), text(put.value()), put.ttlMillis());
      case Operation.PutAll all -> {
        byte[] value = all.updates().get(all.updates().firstKey());
        yield String.format(
            Locale.ROOT,
            "put %s=%s%s",
            all.updates().keySet(),
            text(value),
            concern(all.concern()));
      }
      case Operation.Conditional when ->
          operation(when.write()) + " if " + condition(when.condition());
      case Operation.Increment add ->
          String.format(Locale.ROOT, "add %s to %s", add.by(), add.key());
      case Operation.Transact all ->
          String.format(
              Locale.ROOT,
              "transaction of %s comparisons, then %s, else %s",
              all.transaction().compare().size(),
              steps(all.transaction().then()),
              steps(all.transaction().otherwise()));
      case Operation.Delete gone ->
          String.format(Locale.ROOT, "delete %s%s", gone.key(), concern(gone.concern()));
      case Operation.ReadMany _,
          Operation.Load _,
          Operation.Loading _,
          Operation.Bundle _,
          Operation.Holding _,
          Operation.OpenSession _,
          Operation.Rebase _,
          Operation.SkipPositions _,
          Operation.Checkpoint _,
          Operation.Merge _,
          Operation.DeleteMerged _,
          Operation.ReadMerged _,
          Operation.ScanMerged _,
          Operation.Inspect _,
          Operation.EngineCall _,
          Operation.Ask _,
          Operation.Describe _ ->
          operation.toString();
    };
  }

  private static String condition(Precondition condition) {
    String match = condition.ifMatch().map(tags -> "at " + tags(tags)).orElse("");
    return match + condition.ifNoneMatch().map(tags -> "not at " + tags(tags)).orElse("");
  }

  private static String tags(Precondition.Tags tags) {
    return tags.any() ? "any" : tags.versions().toString();
  }

  private static List<String> steps(List<Transaction.Step> steps) {
    return steps.stream()
        .map(step ->
            step instanceof Transaction.Step.Put put
                ? put.key() + "=" + text(put.value())
                : step.key())
        .toList();
  }

  private static String concern(WriteConcern concern) {
    return switch (concern) {
      case WriteConcern.All _ -> " w=all";
      case WriteConcern.Copies copies -> " w=" + copies.count();
      case WriteConcern.Majority _,
          WriteConcern.UpTo _,
          WriteConcern.LocalMajority _,
          WriteConcern.ReachableMajority _ ->
          "";
    };
  }

  /** A value, if it was a read, and the index that the answer bore. */
  static String found(byte[] value, long version) {
    return (value == null ? "written" : text(value)) + " at index " + version;
  }

  private static String text(byte[] value) {
    return new String(value, StandardCharsets.UTF_8).replaceAll("\\.{2,}", "…");
  }

  private static String reply(ClientReply reply) {
    return switch (reply) {
      case ClientReply.Found found ->
          String.format(
              Locale.ROOT,
              "%s at index %s, by %s",
              text(found.value()),
              found.version(),
              found.served().nodeId());
      case ClientReply.Absent absent -> "no such key, by " + absent.served().nodeId();
      case ClientReply.Written written ->
          String.format(
              Locale.ROOT,
              "written at index %s, %s copies, by %s",
              written.version(),
              written.copies(),
              written.served().nodeId());
      case ClientReply.Counted sum ->
          String.format(
              Locale.ROOT,
              "%s at index %s, by %s",
              sum.value(),
              sum.version(),
              sum.served().nodeId());
      case ClientReply.Undone undone ->
          String.format(
              Locale.ROOT,
              "%s, version %s, by %s",
              undone.why(),
              undone.version(),
              undone.served().nodeId());
      case ClientReply.NotLeader other ->
          String.format(
              Locale.ROOT,
              "to ask %s, by %s",
              other.served().leaderId().orElse("another"),
              other.served().nodeId());
      case ClientReply.Page _,
          ClientReply.Ran _,
          ClientReply.Merged _,
          ClientReply.MergedPage _,
          ClientReply.Inspected _,
          ClientReply.EngineAnswer _,
          ClientReply.EntityAnswer _,
          ClientReply.Unavailable _,
          ClientReply.DiskFull _,
          ClientReply.Unknown _,
          ClientReply.Refused _,
          ClientReply.Overloaded _,
          ClientReply.Conflict _,
          ClientReply.SessionLost _,
          ClientReply.SeenLost _,
          NodeStatus _ ->
          reply.toString();
    };
  }

  private static String message(RaftMessage message) {
    String term = " of term " + message.term();
    return switch (message) {
      case RaftMessage.AppendEntries append ->
          String.format(
              Locale.ROOT,
              "AppendEntries%s, after %s.%s %s, commit %s, round %s",
              term,
              append.previousTerm(),
              append.previousIndex(),
              append.entries(),
              append.commitIndex(),
              append.round());
      case RaftMessage.AppendEntriesReply reply -> {
        String what =
            reply.success()
                ? "match " + reply.matchIndex()
                : String.format(
                    Locale.ROOT,
                    "refused at %s, try %s.%s",
                    reply.rejectedIndex(),
                    reply.hintTerm(),
                    reply.hintIndex());
        yield String.format(
            Locale.ROOT, "AppendEntriesReply%s, %s, round %s", term, what, reply.round());
      }
      case RaftMessage.RequestVote vote -> {
        String why = vote.transfer() ? ", asked to by the leader" : "";
        yield String.format(
            Locale.ROOT,
            "RequestVote%s, log %s.%s%s",
            term,
            vote.lastLogTerm(),
            vote.lastLogIndex(),
            why);
      }
      case RaftMessage.RequestPreVote vote ->
          String.format(
              Locale.ROOT,
              "RequestPreVote%s, log %s.%s",
              term,
              vote.lastLogTerm(),
              vote.lastLogIndex());
      case RaftMessage.VoteReply reply ->
          String.format(Locale.ROOT, "VoteReply%s: %s", term, reply.granted() ? "yes" : "no");
      case RaftMessage.PreVoteReply reply ->
          String.format(Locale.ROOT, "PreVoteReply%s: %s", term, reply.granted() ? "yes" : "no");
      case RaftMessage.ReadIndexReply reply ->
          String.format(
              Locale.ROOT, "ReadIndexReply%s, read %s: %s", term, reply.readId(), verdict(reply));
      case RaftMessage.InstallSnapshot install ->
          String.format(
              Locale.ROOT,
              "InstallSnapshot%s, from %s, at %s or later",
              term,
              install.source().nodeId(),
              install.leastIndex());
      case RaftMessage.InstallSnapshotReply reply ->
          String.format(
              Locale.ROOT,
              "InstallSnapshotReply%s, %s, %s is on its way",
              term,
              reply.failed() ? "failed" : "well",
              reply.snapshotIndex());
      case RaftMessage.AddressedVote _,
          RaftMessage.LiftThrottle _,
          RaftMessage.RequestReadIndex _,
          RaftMessage.Recovering _,
          RaftMessage.TimeoutNow _ ->
          message.getClass().getSimpleName() + term;
    };
  }

  private static String verdict(RaftMessage.ReadIndexReply reply) {
    return switch (reply.verdict()) {
      case CONFIRMED -> "index " + reply.readIndex();
      case NOT_LEADING -> "no";
      case OVERLOADED -> "too many wait";
    };
  }
}
