package folkmoot.gateway.client;

import folkmoot.gateway.Answer;
import folkmoot.gateway.Gateway;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.protocol.Internal;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.ScanQuorum;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.split.Ancestor;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Reads and writes keyspaces through the gateway actor of this node. It chooses the group, confirms
 * session tokens, fits the write concern, and merges the scans of partitions.
 *
 * <p>Any thread may call it. Each call ends with exactly one answer, within its timeout, unless the
 * node ends. The callback runs on the thread of the gateway and must not block. It needs no threads
 * of its own, so the simulator runs it, too.
 *
 * @param self the id of this node
 */
public record StoreClient(
    String self,
    ActorRef<Gateway.Command> gateway,
    KeyspaceCache keyspaces,
    FanOutBudget fanOut,
    Coordination coordinator) {
  /** Waits until a replica has applied what the token names; the key does not matter. */
  private static final Operation.Query BARRIER = new Operation.Read("-", ReadLevel.SESSION, 0);

  /**
   * Does an operation in the partition of its keys. Keys of several partitions are refused, unless
   * its engine has holds and the request may be forwarded. The answer is then a {@link
   * ClientReply.Ran} with the version 0. A scan of several partitions is answered with {@link
   * Answer.Merged}.
   */
  public void execute(
      Keyspace keyspace, Operation operation, RequestOptions options, Consumer<Answer> answer) {
    List<Keyspace.Group> groups = GroupLookup.groups(keyspace, operation);
    if (operation instanceof Operation.Scan scan && groups.size() > 1) {
      scan(groups, scan, options, answer);
      return;
    }

    if (groups.size() == 1)
      submit(groups.get(0).id(), fitted(operation, groups.get(0)), options, answer);
    else if (mayCross(keyspace, options.mayForward()))
      coordinator.transact(
          this,
          keyspace,
          asTransaction(operation),
          OptionalInt.empty(),
          options.withTimeout(left(options)),
          answer);
    else answer.accept(new Answer.Replied(GroupLookup.refusal(keyspace, groups)));
  }

  /** Returns the time for a step that begins now. */
  public Duration left(RequestOptions options) {
    return options.deadline().isPresent()
        ? options.deadline().get().left(options.timeout(), coordinator.nanos())
        : options.timeout();
  }

  /**
   * Returns the timeout for a request of this node itself, which has {@code usual} on a fast
   * network. It allows for two attempts, since a write may first have to open a session.
   */
  public Duration timeout(Duration usual) {
    return coordinator.roundTrips().forAttempts(usual, 2);
  }

  private boolean mayCross(Keyspace keyspace, boolean mayForward) {
    return mayForward && keyspaces.types().of(keyspace).filter(EngineType::hasHolds).isPresent();
  }

  private static Operation.Transact asTransaction(Operation operation) {
    if (!(operation instanceof Operation.PutAll all)) return (Operation.Transact) operation;
    List<Transaction.Step> puts = new ArrayList<>(all.updates().size());
    all.updates().forEach((key, value) -> puts.add(new Transaction.Step.Put(key, value)));
    return new Operation.Transact(new Transaction(List.of(), puts, List.of(), 0), all.concern());
  }

  public void submit(
      String group, HoldCommand command, RequestOptions options, Consumer<Answer> answer) {
    submit(group, new Operation.Holding(command, new WriteConcern.Majority()), options, answer);
  }

  /** Scans these groups. A success is always {@link Answer.Merged}. */
  void scan(
      List<Keyspace.Group> groups,
      Operation.Scan scan,
      RequestOptions options,
      Consumer<Answer> answer) {
    scan(
        groups, scan, (group, share, onPage) -> submit(group.id(), share, options, onPage), answer);
  }

  /** Does the same in a quorum keyspace, as {@link QuorumScan} says. */
  @Internal
  public void scanReplicas(
      Keyspace keyspace,
      Operation.Scan scan,
      ScanQuorum quorum,
      QuorumScan.Reader reader,
      RequestOptions options,
      Consumer<Answer> answer) {
    RequestOptions shared = options.forSeveralSteps();
    scan(
        GroupLookup.groups(keyspace, scan),
        scan,
        (group, share, onPage) ->
            new QuorumScan(this, group, quorum, reader, shared, onPage).start(share.range()),
        answer);
  }

  private interface PageReader {
    void read(Keyspace.Group group, Operation.Scan share, Consumer<Answer> onPage);
  }

  private void scan(
      List<Keyspace.Group> groups,
      Operation.Scan scan,
      PageReader reader,
      Consumer<Answer> answer) {
    String keyspace = Keyspace.nameOf(groups.get(0).id());
    Optional<Answer> refusal = fanOut.enterScan(keyspace, groups.size());
    if (refusal.isPresent()) {
      answer.accept(refusal.get());
      return;
    }
    PartitionedScan merging = new PartitionedScan(scan, keyspace, groups.size(), fanOut, answer);
    Consumer<Answer> onPage =
        page -> {
          fanOut.leave();
          merging.add(page);
        };
    for (Keyspace.Group group : groups) reader.read(group, merging.share(), onPage);
  }

  /** A number of copies below a majority lets the leader answer before the commit. */
  public static Operation fitted(Operation operation, Keyspace.Group group) {
    int members = Math.max(group.members().size(), group.settled().size());
    return operation instanceof Operation.Write write
            && write.concern() instanceof WriteConcern.Copies some
            && some.count() <= members / 2
        ? write.awaiting(new WriteConcern.UpTo(some.count()))
        : operation;
  }

  /**
   * Does an operation in one group. A write first confirms what its token names of other groups
   * below a majority: it must not depend on a write that may yet be lost.
   */
  public void submit(
      String group, Operation operation, RequestOptions options, Consumer<Answer> answer) {
    if (options.token().isEmpty()) {
      send(group, operation, options, answer);
      return;
    }
    Inheritance inheritance = inheritance();
    if (inheritance.isOutdated(group, options.token().seen().keySet())) {
      gateway.tell(new Gateway.Run(() -> answer.accept(Answer.CannotServe.splitting(self))));
      return;
    }
    SortedSet<String> open =
        operation instanceof Operation.Write || operation instanceof Operation.Ask
            ? options.token().without(group).provisional()
            : new TreeSet<>();
    for (Ancestor ancestor : inheritance.ancestors(group))
      if (options.token().of(ancestor.group()).provisional()) open.add(ancestor.group());
    confirm(
        List.copyOf(open),
        options.forSeveralSteps(),
        answer,
        confirmed ->
            sendInSession(
                group,
                operation,
                confirmed.withToken(inheritance.token(confirmed.token(), group)),
                answer));
  }

  /** Only a strong read is sure to see what a token has forgotten. */
  private void sendInSession(
      String group, Operation operation, RequestOptions options, Consumer<Answer> answer) {
    if (!(operation instanceof Operation.Query query)
        || !query.level().awaitsToken()
        || !keyspaces.hasSessions(group)
        || !inheritance().mayHaveForgotten(options.token(), group))
      send(group, operation, options, answer);
    else if (inheritance().rule().isCoveredByStrongRead(query.level() == ReadLevel.CAUSAL))
      send(group, strong(query), options, answer);
    else
      send(
          group,
          strong(BARRIER),
          options,
          told -> {
            ClientReply reply = told.clientReply().orElse(null);
            if (reply instanceof ClientReply.Found || reply instanceof ClientReply.Absent)
              send(group, query.notBefore(reply.seen().index()), options, answer);
            else answer.accept(told);
          });
  }

  private static Operation strong(Operation.Query query) {
    return switch (query) {
      case Operation.Read read -> new Operation.Read(read.key(), ReadLevel.STRONG, 0);
      case Operation.Scan scan -> new Operation.Scan(scan.range(), ReadLevel.STRONG);
      case Operation.ReadMany many -> new Operation.ReadMany(many.keys(), many.mostBytes());
    };
  }

  public Inheritance inheritance() {
    return new Inheritance(
        keyspaces.catalog().orElse(Catalog.EMPTY), coordinator.splits().ancestors());
  }

  private void confirm(
      List<String> groups,
      RequestOptions options,
      Consumer<Answer> failure,
      Consumer<RequestOptions> then) {
    if (groups.isEmpty()) {
      then.accept(options);
      return;
    }
    String named = groups.get(0);
    // Any child of a group that was split can judge its entries.
    Inheritance inheritance = inheritance();
    String group = inheritance.catalog().heirOf(named).orElse(named);
    SessionToken others = options.token().without(named);
    SessionToken judged =
        inheritance.token(SessionToken.EMPTY.and(named, options.token().of(named)), group);
    send(
        group,
        BARRIER,
        RequestOptions.of(options.timeout(), true, options.trace())
            .withDeadline(options.deadline().orElseThrow())
            .withToken(others.instead(group, judged.of(group))),
        answer -> {
          ClientReply reply = answer.clientReply().orElse(null);
          if (reply instanceof ClientReply.Found || reply instanceof ClientReply.Absent)
            confirm(
                groups.subList(1, groups.size()),
                options.withToken(
                    others.of(group).provisional() ? others : others.and(group, reply.seen())),
                failure,
                then);
          else
            failure.accept(
                answer instanceof Answer.Timeout ? new Answer.SessionUnconfirmed() : answer);
        });
  }

  private void send(
      String group, Operation operation, RequestOptions options, Consumer<Answer> answer) {
    Duration left = left(options);
    if (left.isZero() && options.timeout().isPositive()) {
      gateway.tell(new Gateway.Run(() -> answer.accept(new Answer.Timeout())));
      return;
    }
    boolean isInSession =
        operation instanceof Operation.Query
            || operation instanceof Operation.Write
            || operation instanceof Operation.Ask;
    gateway.tell(
        new Gateway.Submit(
            group,
            operation,
            options.isDefaultConcern(),
            options.mayForward(),
            left,
            options.key(),
            options.token(),
            options.trace(),
            options
                .region()
                .filter(region -> !needsOwnClient(group, operation))
                .flatMap(region -> keeperIn(region, group, options.trace())),
            isInSession ? told -> answer.accept(withToken(told, options.token(), group)) : answer));
  }

  /**
   * Where members sign what they say, a strong read must not rest on the word of one other node.
   */
  private boolean needsOwnClient(String group, Operation operation) {
    return operation instanceof Operation.Query query
        && query.level() == ReadLevel.STRONG
        && keyspaces
            .strategy(group)
            .flatMap(keyspaces.types()::find)
            .filter(EngineType::needsKeys)
            .isPresent();
  }

  /** Spreads reads over the replicas of a region. Returns none if this node is one of them. */
  private Optional<String> keeperIn(String region, String group, String trace) {
    SortedSet<String> keepers = keyspaces.keepers(group, region);
    if (keepers.isEmpty() || keepers.contains(self)) return Optional.empty();
    return keepers.stream().skip(Math.floorMod(trace.hashCode(), keepers.size())).findFirst();
  }

  private Answer withToken(Answer answer, SessionToken before, String group) {
    if (!(answer instanceof Answer.Replied replied)) return answer;
    return keyspaces.hasSessions(group)
        ? replied.toOneWhoHasSeen(before, group)
        : new Answer.Replied(replied.reply(), before);
  }

  /** Asks the replica on one node. If that node cannot serve, this one may answer instead. */
  public void submitAt(
      String group, String nodeId, Operation operation, Duration timeout, Consumer<Answer> answer) {
    gateway.tell(new Gateway.SubmitAt(group, nodeId, operation, timeout, answer));
  }
}
