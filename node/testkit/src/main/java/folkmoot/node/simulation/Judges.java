package folkmoot.node.simulation;

import folkmoot.node.store.StateStore.Versioned;
import folkmoot.protocol.checker.Action;
import folkmoot.protocol.checker.Budget;
import folkmoot.protocol.checker.Checker;
import folkmoot.protocol.checker.Operation;
import folkmoot.protocol.checker.Outcome;
import folkmoot.protocol.checker.Served;
import folkmoot.protocol.checker.Target;
import folkmoot.protocol.checker.Verdict;
import folkmoot.protocol.checker.check.Linearizability;
import folkmoot.protocol.checker.check.Model;
import folkmoot.protocol.checker.check.SessionGuarantee;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Operation.Conditional;
import folkmoot.protocol.client.Operation.Delete;
import folkmoot.protocol.client.Operation.Increment;
import folkmoot.protocol.client.Operation.Put;
import folkmoot.protocol.client.Operation.PutAll;
import folkmoot.protocol.client.Operation.PutFor;
import folkmoot.protocol.client.Operation.Read;
import folkmoot.protocol.client.Operation.Scan;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Judges what clients were told without knowing anything of logs: strong operations by
 * linearizability, and what sessions are promised by the session guarantees. What the stores have
 * in the end counts as one more read of each key, after all others.
 */
final class Judges {
  /** What a client asked, and what it was told; empty if it gave up. */
  record Ended(
      String client,
      folkmoot.protocol.client.Operation operation,
      long invoked,
      long returned,
      Optional<ClientReply> reply) {}

  /**
   * @param violations what is wrong
   * @param undecided what could not be decided within the budget
   */
  record Judgement(List<String> violations, List<String> undecided) {}

  /** About one for each operation tried: far more than any history of a minute needs. */
  private static final long STEPS = 20_000_000;

  private static final List<Checker> CHECKERS =
      List.of(
          Linearizability.of(Model.store()),
          SessionGuarantee.READ_YOUR_WRITES,
          SessionGuarantee.MONOTONIC_READS,
          SessionGuarantee.MONOTONIC_WRITES,
          SessionGuarantee.WRITES_FOLLOW_READS);

  private Judges() {}

  /**
   * @param ended all that clients asked
   * @param content what is there in the end, by key
   * @param endNanos when that was
   */
  static Judgement judge(List<Ended> ended, SortedMap<String, Versioned> content, long endNanos) {
    return judge(ended, Optional.of(content), endNanos);
  }

  /**
   * The same.
   *
   * @param content empty if nobody can say any more
   */
  static Judgement judge(
      List<Ended> ended, Optional<SortedMap<String, Versioned>> content, long endNanos) {
    List<Operation> operations = new ArrayList<>();
    SortedSet<String> keys = new TreeSet<>();
    SeenValues seen = new SeenValues(ended);
    try {
      for (Ended each : ended) operations.addAll(operations(each, seen));
    } catch (IllegalArgumentException unfitting) {
      return new Judgement(List.of("answers: " + unfitting.getMessage()), List.of());
    }
    for (Operation operation : operations) keys.add(operation.target().key());
    if (content.isPresent()) {
      for (String key : keys) {
        Optional<Versioned> found = Optional.ofNullable(content.get().get(key));
        operations.add(last(key, found, endNanos + operations.size()));
      }
    }
    Judgement judgement = judge(folkmoot.protocol.checker.History.of(operations, List.of()));
    List<String> violations = new ArrayList<>(judgement.violations());
    RealTimeOrderJudge.judge(ended).ifPresent(violations::add);
    return new Judgement(violations, judgement.undecided());
  }

  private static Operation last(String key, Optional<Versioned> found, long atNanos) {
    Outcome outcome = found.map(each -> Outcome.saw(text(each.value()))).orElse(Outcome.ABSENT);
    long version = found.map(Versioned::version).orElse(0L);
    Served by = new Served(Optional.of("strong"), version, Optional.empty());
    return operation("the end", key, Action.READ, atNanos, atNanos, outcome, by);
  }

  private static Judgement judge(folkmoot.protocol.checker.History history) {
    List<String> violations = new ArrayList<>();
    List<String> undecided = new ArrayList<>();
    for (Checker checker : CHECKERS) {
      Verdict verdict = checker.check(history, Budget.ofSteps(STEPS));
      switch (verdict) {
        case Verdict.Violation broken ->
            violations.add(broken.promise() + ": " + broken.explanation());
        case Verdict.Unknown unknown -> undecided.add(unknown.promise() + ": " + unknown.reason());
        case Verdict.Pass _ -> {}
      }
    }
    return new Judgement(violations, undecided);
  }

  /**
   * Of what is about several keys there is no model here: of transactions the bank is counted, and
   * scans are held against the log. So are keys that expire, which go by nobody's doing.
   */
  private static List<Operation> operations(Ended ended, SeenValues seen) {
    folkmoot.protocol.client.Operation asked = ended.operation();
    if (asked instanceof Scan || asked instanceof PutFor) return List.of();
    if (asked instanceof Read read && Tasks.isTimed(read.key())) return List.of();
    if (asked instanceof Read read) {
      Served by = new Served(Optional.of(read.level().label()), version(ended), Optional.empty());
      return List.of(operation(ended, ended.client(), read.key(), Action.READ, by));
    }
    Served by = new Served(Optional.of("strong"), version(ended), Optional.empty());
    if (asked instanceof Put put) {
      return List.of(operation(ended, ended.client(), put.key(), write(put.value()), by));
    }
    if (asked instanceof Delete delete) {
      return List.of(operation(ended, ended.client(), delete.key(), Action.DELETE, by));
    }
    if (asked instanceof Increment add) {
      Action action = new Action.Increment(add.by());
      return List.of(operation(ended, ended.client(), add.key(), action, by));
    }
    if (asked instanceof Conditional when) {
      String key = when.write().key();
      return List.of(operation(ended, ended.client(), key, swap(when, seen), by));
    }
    return asked instanceof PutAll all ? writes(ended, all, by) : List.of();
  }

  /** A client asks one thing at a time: each key of several is asked for by a part of it. */
  private static List<Operation> writes(Ended ended, PutAll all, Served by) {
    List<Operation> operations = new ArrayList<>();
    for (Map.Entry<String, byte[]> update : all.updates().entrySet()) {
      String part = operations.isEmpty() ? "" : "/" + operations.size();
      operations.add(
          operation(ended, ended.client() + part, update.getKey(), write(update.getValue()), by));
    }
    return operations;
  }

  /** By the value of the version that is demanded: no two writes have one value. */
  private static Action swap(Conditional when, SeenValues seen) {
    String value = text(((Put) when.write()).value());
    Optional<String> expected =
        when.condition()
            .ifMatch()
            .map(tags -> seen.at(when.write().key(), tags.versions().first()));
    return new Action.CompareAndSet(expected, value);
  }

  private static Action write(byte[] value) {
    return new Action.Write(text(value));
  }

  static String text(byte[] value) {
    return new String(value, StandardCharsets.UTF_8);
  }

  private static long version(Ended ended) {
    ClientReply reply = ended.reply().orElse(null);
    if (reply instanceof ClientReply.Found found) return found.version();
    return reply == null ? 0 : reply.writtenAt();
  }

  private static Outcome outcome(Ended ended) {
    ClientReply reply = ended.reply().orElse(null);
    if (reply == null) return new Outcome.Unknown("given up");
    return switch (reply) {
      case ClientReply.Found found -> Outcome.saw(text(found.value()));
      case ClientReply.Written _ -> Outcome.DONE;
      case ClientReply.Counted sum -> Outcome.saw(Long.toString(sum.value()));
      case ClientReply.Undone undone ->
          undone.why() == ClientReply.Undone.Why.NOT_MATCHED
              ? Outcome.NO_EFFECT
              : new Outcome.Failed(undone.why().toString());
      case ClientReply.Absent _ ->
          ended.operation() instanceof Read ? Outcome.ABSENT : Outcome.NO_EFFECT;
      case ClientReply.Page _,
          ClientReply.Ran _,
          ClientReply.Merged _,
          ClientReply.MergedPage _,
          ClientReply.Inspected _,
          ClientReply.EngineAnswer _,
          ClientReply.EntityAnswer _,
          ClientReply.NotLeader _,
          ClientReply.Unavailable _,
          ClientReply.DiskFull _,
          ClientReply.Unknown _,
          ClientReply.Refused _,
          ClientReply.Overloaded _,
          ClientReply.Conflict _,
          ClientReply.SessionLost _,
          ClientReply.SeenLost _,
          NodeStatus _ ->
          reply.nothingApplied()
              ? new Outcome.Failed(TraceFormatter.of(reply))
              : new Outcome.Unknown(TraceFormatter.of(reply));
    };
  }

  private static Operation operation(
      Ended ended, String client, String key, Action action, Served by) {
    return operation(client, key, action, ended.invoked(), ended.returned(), outcome(ended), by);
  }

  private static Operation operation(
      String client, String key, Action action, long from, long to, Outcome outcome, Served by) {
    return new Operation(0, client, Target.of(key), action, from, to, outcome, by);
  }
}
